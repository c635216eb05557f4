#include <wallet/sql/pool.hpp>

#include <wallet/sql/postgres.hpp>

namespace otento::sql {

DbResult<Pool::Lease> Pool::acquire() {
    auto database = idle_.with([](auto& idle) {
        std::unique_ptr<Database> out;
        if (!idle.empty()) {
            out = std::move(idle.back());
            idle.pop_back();
        }
        return out;
    });
    if (database) {
        return Lease(*this, std::move(database));
    }
    auto opened =
        is_postgres(location_) ? open_postgres(location_) : open_sqlite(location_, writer_);
    if (!opened) {
        return Err(Failure{.text = opened.error()});
    }
    return Lease(*this, *std::move(opened));
}

void Pool::release(std::unique_ptr<Database> database) {
    idle_.with([&](auto& idle) { idle.push_back(std::move(database)); });
}

}  // namespace otento::sql
