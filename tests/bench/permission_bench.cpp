// Measures the cost of checking a sender's permission on a chain with 1,000 organisations and
// 10,000 accounts: on first use, after a block that changed the contracts, and when cached.
#include <ledger/chain/testing/fixture.hpp>
#include <ledger/permission_genesis/testing/test_chain.hpp>

#include <fmt/core.h>

#include <chrono>

namespace {

using namespace otento;
using permission_genesis::testing::account;

constexpr uint64_t ORGANISATIONS = 1'000;
constexpr uint64_t ACCOUNTS = 10'000;

std::string name_of(uint64_t organisation) {
    return fmt::format("ORG{}", organisation);
}

void fill(permission_genesis::testing::TestChain& office) {
    const auto must = [](const std::string& refusal) {
        if (!refusal.empty()) {
            fmt::print(stderr, "{}\n", refusal);
            std::exit(1);
        }
    };
    for (uint64_t i = 0; i < ORGANISATIONS; ++i) {
        const Address admin = account(100 + i);
        const std::vector<permission_genesis::testing::Argument> words{
            name_of(i), fmt::format("{:0128}", i), "10.0.0.1", uint256{1},
            uint256{2}, uint256::from(admin)};
        must(office.send(account(1), "addOrg(string,string,string,uint16,uint16,address)", words));
        must(office.send(account(1), "approveOrg(string,string,string,uint16,uint16,address)",
                         words));
        must(office.send(admin, "addNewRole(string,string,uint256,bool,bool)",
                         {"CLERK", name_of(i), uint256{1}, uint256{0}, uint256{0}}));
    }
    for (uint64_t i = 0; i < ACCOUNTS; ++i) {
        const uint64_t organisation = i % ORGANISATIONS;
        must(office.send(account(100 + organisation), "assignAccountRole(address,string,string)",
                         {uint256::from(account(10'000 + i)), name_of(organisation), "CLERK"}));
    }
}

double ask_all(permission::Rights& rights, const state::StateView& state) {
    types::Transaction tx;
    tx.to = account(1);
    const auto began = std::chrono::steady_clock::now();
    uint64_t allowed = 0;
    for (uint64_t i = 0; i < ACCOUNTS; ++i) {
        allowed += rights.may(tx, account(10'000 + i), state) ? 1 : 0;
    }
    const std::chrono::duration<double, std::micro> took = std::chrono::steady_clock::now() - began;
    if (allowed != ACCOUNTS) {
        fmt::print(stderr, "error: only {} accounts are allowed to send\n", allowed);
        std::exit(1);
    }
    return took.count() / ACCOUNTS;
}

}  // namespace

int main() {
    permission_genesis::testing::TestChain office({account(1)});
    fill(office);
    types::Genesis genesis = chain::testing::genesis();
    office.add_to(genesis);
    genesis.config.permissions = office.rules;
    const chain::testing::TempFolder folder;
    const auto chain = chain::testing::open_chain(folder.path("chain"), genesis);
    const auto state = chain->state(nullptr);
    permission::Rights rights(office.rules);
    const double first = ask_all(rights, *state);
    const double later = ask_all(rights, *state);
    permission::Rights others(office.rules);
    const double warm = ask_all(others, *state);
    fmt::print("µs per transaction: {:.2f} first use, {:.2f} after a change, {:.2f} cached\n",
               first, warm, later);
    return 0;
}
