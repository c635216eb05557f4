#include <wallet/sql/pool.hpp>

namespace otento::sql {

Answer<Pool::Lease> Pool::take() {
    auto database = free_.with([](auto& free) {
        std::unique_ptr<Database> out;
        if (!free.empty()) {
            out = std::move(free.back());
            free.pop_back();
        }
        return out;
    });
    if (database) {
        return Lease(*this, std::move(database));
    }
    auto opened = open_database(place_);
    if (!opened) {
        return Err(Failure{.text = opened.error()});
    }
    return Lease(*this, *std::move(opened));
}

void Pool::give_back(std::unique_ptr<Database> database) {
    free_.with([&](auto& free) { free.push_back(std::move(database)); });
}

}  // namespace otento::sql
