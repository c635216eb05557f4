#include <fleet/cloud/target_group.hpp>

#include <fmt/format.h>

namespace otento::cloud {

Result<std::vector<reconcile::Target>, aws::Failure> TargetGroup::list() {
    TRY(const Bytes xml, balancers_.call_form("DescribeTargetHealth", {{"TargetGroupArn", arn_}}));
    auto targets = read_target_health(xml);
    if (!targets) {
        return Err(aws::Failure{.text = fmt::format("{}: {}", arn_, targets.error())});
    }
    return *std::move(targets);
}

Result<void, aws::Failure> TargetGroup::change(std::string_view operation,
                                               const std::string& address) {
    const size_t colon = address.rfind(':');
    TRY_VOID(
        balancers_.call_form(operation, {{"TargetGroupArn", arn_},
                                         {"Targets.member.1.Id", address.substr(0, colon)},
                                         {"Targets.member.1.Port", address.substr(colon + 1)}}));
    return {};
}

Result<void, aws::Failure> TargetGroup::add(const std::string& address) {
    return change("RegisterTargets", address);
}

Result<void, aws::Failure> TargetGroup::remove(const std::string& address) {
    return change("DeregisterTargets", address);
}

}  // namespace otento::cloud
