// Reads the `config` section of a genesis file, which defines the chain's rules. It accepts the
// keys of geth, of every GoQuorum version and of Otento.
#pragma once

#include <ledger/config/genesis_values.hpp>
#include <ledger/types/genesis.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace otento::config {

class GenesisConfigReader {
  public:
    explicit GenesisConfigReader(GenesisNotices& notices) : notices_(notices) {}

    /// Reads the members of one `config` object. If the file has a second one, its members are
    /// merged into the first, as in Go's JSON decoder.
    [[nodiscard]] Result<void, Error> read(const JsonInput& config);

    /// Checks that the genesis settings read so far are consistent, and returns the chain
    /// configuration. The JSON object `config` is used only to give errors a position in the file.
    [[nodiscard]] Result<types::ChainConfig, Error> finish(const JsonInput& config);

    /// Returns true if the file has a `config.otento` section.
    [[nodiscard]] bool has_otento() const noexcept { return have_otento_; }

  private:
    Result<void, Error> read_field(const JsonInput& field);
    Result<bool, Error> read_schedule(const JsonInput& field);
    void read_ethereum_field(const JsonInput& field);
    Result<bool, Error> read_quorum_field(const JsonInput& field);
    Result<void, Error> read_code_sizes(const JsonInput& list);
    Result<void, Error> read_transitions(const JsonInput& list);
    Result<void, Error> read_blob_schedule(const JsonInput& schedule);
    Result<void, Error> read_otento(const JsonInput& otento);

    [[nodiscard]] types::RuleSet rule_set() const;
    [[nodiscard]] std::vector<types::BlobParams> blob_schedule() const;
    void settle_code_sizes();
    void settle_upgrade();
    void drop_later_forks(const JsonInput& config);
    Result<void, Error> settle_classic(const JsonInput& config);

    GenesisNotices& notices_;
    types::ChainConfig config_;
    std::string newest_fork_;
    bool have_chain_id_ = false;
    bool have_otento_ = false;
    /// True if config.otento describes a chain migrated from GoQuorum.
    bool have_classic_ = false;
    bool have_is_quorum_ = false;
    bool have_tx_size_ = false;
    bool have_total_difficulty_ = false;
    bool merged_at_genesis_ = false;
    bool dao_fork_supported_ = false;
    std::optional<uint64_t> dao_fork_;
    std::optional<uint64_t> code_size_change_;
    std::vector<types::CodeSizeStep> code_sizes_;
    std::vector<types::CodeSizeStep> transition_sizes_;
    /// The transaction size limits of `transitions` in bytes, by block.
    std::map<uint64_t, uint64_t> tx_sizes_;
    /// Activation times from the `<name>Time` keys, by lower-case fork name.
    std::map<std::string, uint64_t> times_;
    std::map<std::string, types::BlobParams> blobs_;
};

}  // namespace otento::config
