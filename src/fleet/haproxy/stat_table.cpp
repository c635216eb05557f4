// Parses the CSV output of HAProxy's `show stat`. Columns are located by name, because new releases
// add columns.
#include <fleet/haproxy/haproxy.hpp>

#include <algorithm>
#include <array>
#include <charconv>

namespace otento::haproxy {
namespace {

using State = reconcile::Target::State;

std::string_view take_until(std::string_view& rest, char end) {
    const size_t at = rest.find(end);
    const std::string_view part = rest.substr(0, at);
    rest.remove_prefix(at == std::string_view::npos ? rest.size() : at + 1);
    return part;
}

std::vector<std::string_view> split(std::string_view line) {
    std::vector<std::string_view> out;
    while (!line.empty()) {
        out.push_back(take_until(line, ','));
    }
    return out;
}

/// Converts HAProxy's status column to a target state. "UP 1/2" means that checks have begun to
/// fail but the server still receives requests.
State state_of(std::string_view status) {
    return status.starts_with("UP")                           ? State::serving
           : status.starts_with("DRAIN") || status == "MAINT" ? State::leaving
                                                              : State::starting;
}

uint64_t number(std::string_view text) {
    uint64_t out = 0;
    std::from_chars(text.data(), text.data() + text.size(), out);
    return out;
}

}  // namespace

Result<std::vector<Server>, std::string> read_stat(std::string_view csv) {
    std::string_view head = take_until(csv, '\n');
    if (!head.starts_with("# ")) {
        return Err(std::string("HAProxy's 'show stat' output has no header line"));
    }
    head.remove_prefix(2);
    const auto names = split(head);
    std::array<size_t, 4> columns{};
    constexpr std::array<std::string_view, 4> WANTED{"svname", "status", "scur", "lastchg"};
    for (size_t i = 0; i < WANTED.size(); ++i) {
        const auto found = std::ranges::find(names, WANTED[i]);
        if (found == names.end()) {
            return Err("HAProxy's 'show stat' output has no column " + std::string(WANTED[i]));
        }
        columns[i] = static_cast<size_t>(found - names.begin());
    }
    std::vector<Server> out;
    while (!csv.empty()) {
        const auto cells = split(take_until(csv, '\n'));
        if (cells.size() <= *std::ranges::max_element(columns)) {
            continue;
        }
        out.push_back({.address = std::string(cells[columns[0]]),
                       .state = state_of(cells[columns[1]]),
                       .sessions = number(cells[columns[2]]),
                       .unchanged_s = number(cells[columns[3]])});
    }
    return out;
}

}  // namespace otento::haproxy
