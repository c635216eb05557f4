#include <ledger/chain/chain_rules.hpp>

#include <common/base/rlp.hpp>
#include <common/crypto/keccak.hpp>

namespace otento::chain {
namespace {

void write_optional(rlp::Writer& out, const std::optional<uint64_t>& value) {
    out.begin_list();
    if (value) {
        out.uint(*value);
    }
    out.end_list();
}

void write_forks(rlp::Writer& out, const types::ForkSchedule& forks) {
    for (const auto& activation :
         {forks.homestead_block, forks.eip150_block, forks.eip155_block, forks.eip158_block,
          forks.byzantium_block, forks.constantinople_block, forks.petersburg_block,
          forks.istanbul_block, forks.berlin_block, forks.london_block, forks.paris_block,
          forks.shanghai_time, forks.cancun_time, forks.prague_time, forks.osaka_time}) {
        write_optional(out, activation);
    }
}

}  // namespace

Hash rules_digest(const types::ChainConfig& config) {
    rlp::Writer out;
    out.begin_list()
        .uint(config.chain_id)
        .uint(static_cast<uint64_t>(config.rule_set))
        .uint(uint64_t{config.fee_market})
        .uint(uint64_t{config.free_gas})
        .uint(config.code_size_max);
    write_forks(out, config.forks);
    write_forks(out, config.classic.switch_forks);
    for (const auto& value : {config.tx_gas_max, config.classic.upgrade_block,
                              config.classic.gas_price_block, config.classic.switch_block}) {
        write_optional(out, value);
    }
    out.begin_list();
    for (const types::CodeSizeStep& step : config.code_size_steps) {
        out.uint(step.block).uint(step.bytes_max);
    }
    out.end_list().begin_list();
    for (const types::BlobParams& blobs : config.blob_schedule) {
        out.uint(blobs.time).uint(blobs.target).uint(blobs.max).uint(blobs.update_fraction);
    }
    out.end_list().begin_list();
    if (const auto& rules = config.permissions) {
        out.uint(static_cast<uint64_t>(rules->model))
            .uint(rules->from_block)
            .string(rules->organisations)
            .string(rules->roles)
            .string(rules->accounts)
            .string(bytes_of(rules->admin_role))
            .string(bytes_of(rules->organisation_role));
    }
    out.end_list();
    if (config.classic.keeps_nanoseconds) {
        out.uint(1);
    }
    return crypto::keccak256(out.end_list().take());
}

}  // namespace otento::chain
