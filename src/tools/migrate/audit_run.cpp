#include <tools/migrate/audit_run.hpp>

#include <tools/migrate/block_file.hpp>
#include <tools/migrate/chain_audit.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::migrate {

Result<void, std::string> walk_files(const std::vector<std::string>& files,
                                     const BlockCallback& visit) {
    for (const std::string& path : files) {
        const auto named = [&](const std::string& why) {
            return Err(fmt::format("{}: {}", path, why));
        };
        const auto file = BlockFile::open(path);
        if (!file) {
            return named(file.error());
        }
        while (true) {
            const auto encoded = (*file)->next();
            if (!encoded) {
                return named(encoded.error());
            }
            if (!*encoded) {
                break;
            }
            const auto block = types::decode_block(**encoded, {.quorum_private = true});
            if (!block) {
                return named(fmt::format("entry {} in the file: {}", (*file)->blocks(),
                                         to_string(block.error())));
            }
            visit(*block);
        }
    }
    return {};
}

Result<void, std::string> walk_chain(const chain::ChainView& view, const BlockCallback& visit) {
    for (uint64_t number = 0; number <= view.head_number(); ++number) {
        const auto block = view.block(number);
        if (!block) {
            return Err(block.error().text);
        }
        visit(*(*block)->block);
    }
    return {};
}

MinterTotals AuditReport::totals() const {
    MinterTotals out;
    for (const auto& [id, minter] : minters) {
        out.blocks += minter.blocks;
        out.verified += minter.verified;
        out.unverifiable += minter.unverifiable;
        out.forged += minter.forged;
        out.unlisted += minter.unlisted;
    }
    return out;
}

std::optional<std::string> AuditReport::failure() const {
    if (read_error) {
        return read_error;
    }
    const MinterTotals sum = totals();
    std::string out;
    const auto add = [&out](const std::string& text) { out += (out.empty() ? "" : "; ") + text; };
    if (!chain_errors.empty()) {
        add(fmt::format("the blocks do not form one chain (block {}: {})",
                        chain_errors.front().number, chain_errors.front().text));
    }
    if (sum.forged != 0) {
        add(
            fmt::format("found {} forged seals; if a Raft ID has passed to another node key, as it "
                        "can after a restore, give --static-nodes one list for each period",
                        sum.forged));
    }
    if (sum.unlisted != 0) {
        add(fmt::format(
            "{} blocks were signed by nodes outside --static-nodes; if those nodes were members, "
            "add them to the list",
            sum.unlisted));
    }
    return out.empty() ? std::nullopt : std::optional(out);
}

AuditReport audit_blocks(const BlockWalk& walk, const types::ChainConfig& config,
                         const MemberList& members,
                         const std::function<void(const BlockAudit&)>& on_verdict) {
    SealAudit seals(config, members);
    ChainAudit chain_audit;
    AuditReport out;
    std::vector<bool> repeated;  // One flag per block, in input order.
    const auto first_pass = walk([&](const types::Block& block) {
        const uint64_t number = block.header.number;
        const BlockFindings findings = chain_audit.check(block);
        out.first = std::min(out.first.value_or(number), number);
        out.last = std::max(out.last, number);
        repeated.push_back(findings.repeated);
        for (const std::string& text : findings.errors) {
            out.chain_errors.push_back({.number = number, .text = text});
        }
        if (!findings.repeated) {
            seals.learn(block.header);
        }
    });
    size_t position = 0;
    const auto second_pass = walk([&](const types::Block& block) {
        const bool is_repeated = position < repeated.size() && repeated[position];
        ++position;
        if (block.header.number != 0 && !is_repeated) {
            on_verdict(seals.judge(block.header, has_private_transaction(block)));
        }
    });
    out.minters = seals.minters();
    if (!first_pass || !second_pass) {
        out.read_error = first_pass ? second_pass.error() : first_pass.error();
    } else if (position != repeated.size()) {
        out.read_error = "the input changed between the audit's two passes; pass files, not a pipe";
    }
    return out;
}

}  // namespace otento::migrate
