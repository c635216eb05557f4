#include <server/backend/http_modules.hpp>

#include <gtest/gtest.h>

namespace otento::backend {
namespace {

using Names = std::vector<std::string>;

const Names EXISTING{"eth", "net", "raft", "web3"};

TEST(HttpModules, accepts_any_case_and_separator) {
    const Names wanted{"eth", "net", "raft"};
    for (const Names& named :
         {Names{"eth", "net", "raft"}, Names{"ETH", "Net", "RAFT"}, Names{"eth", " net", "raft\r"},
          Names{"eth，net，raft"}, Names{"eth、net、raft"}, Names{"\"eth", "net", "raft\""},
          Names{"“eth", "net", "raft”"}, Names{"eth net raft"}, Names{"eth", "eth", "net", "raft"},
          Names{"rpc", "eth", "net", "raft"}}) {
        const ModuleChoice choice = choose_modules(named, EXISTING);
        EXPECT_EQ(choice.served, wanted) << named[0];
        EXPECT_EQ(choice.notice, "") << named[0];
    }
}

TEST(HttpModules, warns_of_unknown_modules) {
    const ModuleChoice some = choose_modules(Names{"eth", "rfat", "shh", "*", "ｎｅｔ"}, EXISTING);
    EXPECT_EQ(some.served, Names{"eth"});
    EXPECT_EQ(some.notice,
              "ignoring unknown RPC modules: rfat, shh, *, ｎｅｔ; the available modules are eth, "
              "net, raft, web3");
    EXPECT_EQ(choose_modules(Names{"e\x1b[2J"}, EXISTING).notice.find('\x1b'), std::string::npos);
    for (const Names& none : {Names{}, Names{""}, Names{" , "}}) {
        EXPECT_EQ(choose_modules(none, EXISTING).notice,
                  "the flag's value names no RPC module, so none is served; the available modules "
                  "are eth, "
                  "net, raft, web3");
    }
}

}  // namespace
}  // namespace otento::backend
