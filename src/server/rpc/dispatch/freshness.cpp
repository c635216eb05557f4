#include <server/rpc/dispatch/freshness.hpp>

#include <fmt/core.h>

#include <charconv>

namespace otento::rpc {
namespace {

constexpr uint64_t CATCH_UP_TIMEOUT_MS = 5'000;

Result<void, std::string> take(Freshness& out, std::string_view name, std::string_view value) {
    if (name == "min-block" || name == "minBlock") {
        const char* const end = value.data() + value.size();
        const auto [rest, problem] = std::from_chars(value.data(), end, out.min_block);
        if (problem != std::errc() || rest != end) {
            return Err(fmt::format("the request option {} must be a block number\n", name));
        }
    } else if (name == "fresh") {
        if (value != "true" && value != "false" && value != "1" && value != "0") {
            return Err(std::string("the request option 'fresh' must be true or false\n"));
        }
        out.linearizable = value == "true" || value == "1";
        out.accepts_stale = !out.linearizable;
    }
    return {};
}

/// Reads the options in the query of the request target `query`.
Result<void, std::string> take_query(Freshness& out, std::string_view query) {
    query.remove_prefix(std::min(query.find('?'), query.size() - 1) + 1);
    while (!query.empty()) {
        const std::string_view pair = query.substr(0, query.find('&'));
        const size_t equals = std::min(pair.find('='), pair.size());
        TRY_VOID(take(out, pair.substr(0, equals),
                      equals < pair.size() ? pair.substr(equals + 1) : std::string_view()));
        query.remove_prefix(std::min(pair.size() + 1, query.size()));
    }
    return {};
}

}  // namespace

Result<Freshness, std::string> freshness_of(const net::HttpRequest& request) {
    Freshness out;
    for (const auto& [name, value] : request.own_headers) {
        TRY_VOID(take(out, name, value));
    }
    TRY_VOID(take_query(out, request.target));
    return out;
}

bool accepts_stale(std::string_view target) {
    Freshness out;
    return take_query(out, target) && out.accepts_stale;
}

void await_freshness(Backend& backend, const Freshness& wanted,
                     std::function<void(std::string problem)> done) {
    if (!wanted.linearizable && backend.view()->head_number() >= wanted.min_block) {
        done({});
        return;
    }
    // Any block that a client has seen on another member is committed, so catching up with the
    // commit index is enough to get it.
    backend.catch_up(CATCH_UP_TIMEOUT_MS, [&backend, wanted, done = std::move(done)](bool fresh) {
        const uint64_t head = backend.view()->head_number();
        if (!fresh) {
            done(
                fmt::format("this node could not catch up with the cluster within {} s and is at "
                            "block {}: send the request to another node",
                            CATCH_UP_TIMEOUT_MS / 1000, head));
        } else if (head < wanted.min_block) {
            done(fmt::format("block {} does not exist yet; the newest block is {}",
                             wanted.min_block, head));
        } else {
            done({});
        }
    });
}

}  // namespace otento::rpc
