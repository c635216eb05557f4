#include <common/sources/source_check.hpp>

#include <gtest/gtest.h>

namespace otento::sources {
namespace {

Hash hash_with(uint8_t first) {
    Hash out;
    out.data()[0] = first;
    return out;
}

TEST(SourceCheck, compares_what_both_sides_know) {
    const LedgerIdentity own{.genesis = hash_with(1), .chain_id = 7, .genesis_fields = "a"};
    const std::pair<LedgerIdentity, std::string> cases[] = {
        {own, ""},
        {{}, ""},
        {{.genesis = hash_with(1)}, ""},
        {{.chain_id = 7}, ""},
        {{.genesis = hash_with(2), .chain_id = 7}, "another genesis block (0x02"},
        {{.genesis = hash_with(1), .chain_id = 8}, "the chain ID 8 instead of 7"},
        {{.chain_id = 7, .genesis_fields = "b"}, "another genesis block"},
    };
    for (const auto& [ledger, cause] : cases) {
        const SourceCheck check = check_source({"the archive", ledger}, own);
        EXPECT_EQ(check.verdict, cause.empty() ? Verdict::current : Verdict::foreign) << cause;
        EXPECT_TRUE(cause.empty() ? check.problem.empty()
                                  : check.problem.starts_with(
                                        "the archive belongs to another ledger: it has " + cause))
            << check.problem;
        EXPECT_EQ(check_source({"the archive", ledger}, {}).verdict, Verdict::current);
    }
}

TEST(SourceCheck, decides_whether_a_node_can_catch_up) {
    const std::pair<std::string, Verdict> cases[] = {
        {"NOT_A_MEMBER", Verdict::excluded}, {"HALTED", Verdict::excluded},
        {"SUPERSEDED", Verdict::excluded},   {"CHAIN_DIVERGED", Verdict::diverged},
        {"NO_LEADER", Verdict::lagging},     {"A_LATER_CODE", Verdict::lagging}};
    for (const auto& [code, verdict] : cases) {
        const SourceCheck check = check_source({"node", {}, code, "why"}, {});
        EXPECT_EQ(check.verdict, verdict) << code;
        EXPECT_EQ(check.is_permanent(), verdict != Verdict::lagging) << code;
        EXPECT_EQ(check.problem, "node is not ready (why)");
    }
    EXPECT_TRUE(check_source({"node", {.chain_id = 1}, "HALTED"}, {.chain_id = 2}).is_foreign());
}

}  // namespace
}  // namespace otento::sources
