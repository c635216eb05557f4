#include <fleet/cloud/stack.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

Result<Stack, std::string> stack_with(const aws::Pairs& outputs) {
    std::string xml =
        "<DescribeStacksResponse><DescribeStacksResult><Stacks><member>"
        "<StackStatus>UPDATE_COMPLETE</StackStatus><Outputs>";
    for (const auto& [key, value] : outputs) {
        xml.append("<member><OutputKey>").append(key).append("</OutputKey><OutputValue>");
        xml.append(value).append("</OutputValue></member>");
    }
    xml += "</Outputs></member></Stacks></DescribeStacksResult></DescribeStacksResponse>";
    return read_stack(bytes_of(xml));
}

TEST(Stack, reads_outputs_and_warnings) {
    const auto stack = stack_with(
        {{"Cluster", "c"}, {"Service", "s"}, {"ArchiveBucket", "b"}, {"WarningNodes", "a &lt; b"}});
    ASSERT_TRUE(stack.has_value()) << stack.error();
    EXPECT_EQ(stack->bucket, "b");
    EXPECT_EQ(stack->warnings, std::vector<std::string>{"a < b"});
}

TEST(Stack, rejects_an_older_template_and_other_documents) {
    EXPECT_NE(stack_with({{"ArchiveBucket", "b"}}).error().find("update it"), std::string::npos);
    EXPECT_FALSE(read_stack(bytes_of("<a>")).has_value());
}

}  // namespace
}  // namespace otento::cloud
