#include <fleet/cloud/stack.hpp>

#include <fmt/core.h>
#include <pugixml.hpp>

namespace otento::cloud {

Result<Stack, std::string> read_stack(BytesView xml) {
    pugi::xml_document document;
    const bool read = static_cast<bool>(
        document.load_buffer(xml.data(), xml.size(), pugi::parse_default, pugi::encoding_utf8));
    const pugi::xml_node stack = document.child("DescribeStacksResponse")
                                     .child("DescribeStacksResult")
                                     .child("Stacks")
                                     .child("member");
    if (!read || !stack) {
        return Err(std::string("the DescribeStacks response has no stack"));
    }
    Stack out{.status = stack.child_value("StackStatus")};
    for (const pugi::xml_node output : stack.child("Outputs").children("member")) {
        const std::string_view key = output.child_value("OutputKey");
        const char* const value = output.child_value("OutputValue");
        if (key == "Cluster") {
            out.cluster = value;
        } else if (key == "Service") {
            out.service = value;
        } else if (key == "ArchiveBucket") {
            out.bucket = value;
        } else if (key.starts_with("Warning")) {
            out.warnings.emplace_back(value);
        }
    }
    if (out.cluster.empty() || out.service.empty() || out.bucket.empty()) {
        return Err(fmt::format(
            "the stack (status {}) lacks the outputs Cluster, Service and ArchiveBucket: {}",
            out.status,
            out.status == "ROLLBACK_COMPLETE"
                ? "its creation has failed, so delete it and deploy it again"
                : "wait until it is created, or update it to this release's "
                  "deploy/aws/template.yaml"));
    }
    return out;
}

}  // namespace otento::cloud
