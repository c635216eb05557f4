#include <server/rpc/testing/json_difference.hpp>

namespace otento::rpc::testing {

using jsonrpc::Value;

std::string difference(Value ours, Value theirs, const Leniency& leniency,
                       const std::string& path) {
    if (ours.kind() != theirs.kind()) {
        return path + ": another kind of value";
    }
    if (ours.is_array()) {
        if (ours.size() != theirs.size()) {
            return path + ": another number of elements";
        }
        auto i = ours.begin();
        size_t index = 0;
        for (const Value element : theirs) {
            const auto found =
                difference(*i, element, leniency, path + "[" + std::to_string(index++) + "]");
            if (!found.empty()) {
                return found;
            }
            ++i;
        }
        return "";
    }
    if (!ours.is_object()) {
        return ours.text() == theirs.text()
                   ? ""
                   : path + ": " + std::string(ours.text()).substr(0, 200) + " instead of " +
                         std::string(theirs.text()).substr(0, 200);
    }
    std::set<std::string_view> keys;
    for (const auto& side : {ours, theirs}) {
        const auto last = side.end();
        for (auto i = side.begin(); i != last; ++i) {
            keys.insert(i.key());
        }
    }
    for (const auto key : keys) {
        if (leniency.ignored.contains(key)) {
            continue;
        }
        const auto mine = ours.find(key);
        const auto other = theirs.find(key);
        const std::string below = path + "." + std::string(key);
        if (!mine || !other) {
            if (leniency.may_be_missing && leniency.may_be_missing(key, mine ? *mine : *other)) {
                continue;
            }
            return below + (mine ? ": not expected" : ": missing");
        }
        if (key == "message" && path.ends_with(".error")) {
            continue;
        }
        const auto found = difference(*mine, *other, leniency, below);
        if (!found.empty()) {
            return found;
        }
    }
    return "";
}

}  // namespace otento::rpc::testing
