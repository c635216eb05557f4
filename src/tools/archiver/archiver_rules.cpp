// How the archiver keeps the current chain rules in rules.json, so that a restore knows
// the forks that were scheduled after the archive was created.
#include <tools/archiver/archiver.hpp>

#include <common/base/logger.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/config/genesis.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/rules_file.hpp>
#include <tools/archiver/genesis_document.hpp>
#include <tools/archiver/snapshot.hpp>

namespace otento::archiver {
namespace {

/// How often the genesis document is fetched from a source that reports no digest of its rules.
constexpr uint64_t RULES_POLL_INTERVAL_NS = 600 * NS_PER_SECOND;

/// Returns the fork that the archive's newest block has under the rules `stored` but not `wanted`.
ToolResult<std::optional<evm::Fork>> dropped_fork(archive::ObjectStore& store,
                                                  const archive::Catalog& catalog,
                                                  std::string_view stored,
                                                  std::string_view wanted) {
    const auto before = config::parse_genesis(stored, nullptr, archive::RULES_FILE);
    const auto after = config::parse_genesis(wanted, nullptr, archive::RULES_FILE);
    if (!before || !after || catalog.head().value_or(0) == 0) {
        return std::optional<evm::Fork>();
    }
    TRY(const auto newest, read_snapshot_block(store, catalog, *catalog.head()));
    const auto passed = chain::fork_of_block(before->config, newest.header);
    return chain::fork_of_block(after->config, newest.header) < passed ? passed : std::nullopt;
}

}  // namespace

bool Archiver::update_rules() {
    const uint64_t now_ns = clock_.monotonic_ns();
    if (checked_rules_ == source_rules_ &&
        (!source_rules_.empty() || now_ns - rules_checked_ns_ < RULES_POLL_INTERVAL_NS)) {
        return true;
    }
    follow::Source& source = sources_.current();
    if (const auto& tip = writer_->tip()) {
        const auto header = source.header(tip->number);
        if (!header) {
            handle_source_failure(header.error());
            return false;
        }
        if (!*header || (*header)->hash != tip->hash) {
            return true;  // The source may have halted because its rules are out of date.
        }
    }
    const auto served = source.genesis_document();
    if (!served && served.error().error == follow::SourceError::unreachable) {
        handle_source_failure(served.error());
        return false;
    }
    const bool serves_none =
        served ? !*served : served.error().error == follow::SourceError::refused;
    bool recorded = true;
    if (served && *served) {
        recorded = record_rules(**served, "the genesis document of " + source.endpoint());
    } else if (serves_none && !options_.genesis.empty()) {
        recorded = record_rules(options_.genesis, "the --genesis file");
    } else if (checked_rules_ != source_rules_) {
        logger::warn(
            "archive",
            "the chain rules are not recorded in the archive, because {} does not serve its "
            "genesis document; add otento to its --http.api, or pass the file with --genesis",
            source.endpoint());
    }
    if (!recorded) {
        return false;
    }
    checked_rules_ = source_rules_;
    rules_checked_ns_ = now_ns;
    return true;
}

bool Archiver::record_rules(std::string_view text, const std::string& name) {
    const auto document = read_genesis_document(text, name);
    const std::string problem = document
                                    ? sources::check_source({name, document->identity.ledger()},
                                                            writer_->catalog().identity.ledger())
                                          .problem
                                    : document.error();
    if (!problem.empty()) {
        logger::warn("archive", "the chain rules are not recorded in the archive: {}", problem);
        return true;
    }
    const auto stored = archive::read_rules_file(store_);
    if (!stored && !archive::is_damage(stored.error())) {
        fail(stored.error());
        return false;
    }
    if (stored && *stored == document->rules) {
        return true;
    }
    if (stored && *stored) {
        const auto dropped = dropped_fork(store_, writer_->catalog(), **stored, document->rules);
        if (!dropped) {
            fail(dropped.error());
            return false;
        }
        if (*dropped) {
            logger::warn("archive",
                         "the archive keeps its chain rules, because {} lacks the fork {}, which "
                         "archived blocks have passed. Give that node the current genesis file",
                         name, to_string(**dropped));
            return true;
        }
    }
    const auto written =
        store_.replace(archive::RULES_FILE, bytes_of(archive::print_rules_file(document->rules)));
    if (!written) {
        fail(written.error());
        return false;
    }
    logger::info("archive", "recorded the chain rules from {} in the archive", name);
    return true;
}

}  // namespace otento::archiver
