// Parses the load balancer's XML responses.
#include <fleet/cloud/target_group.hpp>

#include <pugixml.hpp>

namespace otento::cloud {
namespace {

using State = reconcile::Target::State;

State state_of(std::string_view state) {
    // Other states, such as "unused" and "unavailable", are registered but receive no requests.
    return state == "healthy"            ? State::serving
           : state.ends_with("draining") ? State::leaving
                                         : State::starting;
}

}  // namespace

Result<std::vector<reconcile::Target>, std::string> read_target_health(BytesView xml) {
    pugi::xml_document document;
    const bool read = static_cast<bool>(
        document.load_buffer(xml.data(), xml.size(), pugi::parse_default, pugi::encoding_utf8));
    const pugi::xml_node list = document.child("DescribeTargetHealthResponse")
                                    .child("DescribeTargetHealthResult")
                                    .child("TargetHealthDescriptions");
    if (!read || !list) {
        return Err(std::string("the DescribeTargetHealth response has no target list"));
    }
    std::vector<reconcile::Target> out;
    for (const pugi::xml_node& entry : list.children("member")) {
        const pugi::xml_node health = entry.child("TargetHealth");
        // AWS still describes a deregistered target if a request names it.
        if (std::string_view(health.child_value("Reason")) == "Target.NotRegistered") {
            continue;
        }
        const pugi::xml_node target = entry.child("Target");
        out.push_back(
            {.address = std::string(target.child_value("Id")) + ":" + target.child_value("Port"),
             .state = state_of(health.child_value("State"))});
    }
    return out;
}

}  // namespace otento::cloud
