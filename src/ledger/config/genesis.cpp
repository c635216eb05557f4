#include <ledger/config/genesis.hpp>

#include <common/base/ascii.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/genesis_alloc.hpp>
#include <ledger/config/genesis_config.hpp>
#include <ledger/config/genesis_split.hpp>
#include <ledger/config/genesis_unapplied.hpp>

#include <fmt/core.h>

#include <filesystem>
#include <functional>

namespace otento::config {
namespace {

using types::Genesis;

enum class Accounts { read, pass_over };

/// One document being read.
class Reader {
  public:
    Reader(const std::string& name, Accounts accounts, std::vector<std::string>* notices)
        : notices_(notices),
          splitter_(
              name, accounts == Accounts::pass_over
                        ? GenesisSplitter::TakeAccounts{}
                        : [this](std::string object, JsonOrigin origin) {
                              if (so_far_) {
                                  so_far_ = take(std::move(object), std::move(origin));
                              }
                          }) {}
    Reader(const Reader&) = delete;
    Reader& operator=(const Reader&) = delete;

    void feed(std::string_view text) { splitter_.feed(text); }

    Result<Genesis, Error> finish() {
        TRY_VOID(std::move(so_far_));
        TRY(const JsonDocument document,
            parse_json(splitter_.take_rest(), splitter_.rest_origin()));
        const JsonInput root = document.root();
        TRY_VOID(root.want(JsonKind::object));
        for (const JsonInput member : root) {
            TRY_VOID(read(member));
        }
        TRY(genesis_.config, chain_config(root));
        TRY_VOID(check_header(root));
        genesis_.alloc = alloc_.take();
        return std::move(genesis_);
    }

  private:
    Result<void, Error> take(std::string object, JsonOrigin origin) {
        TRY(const JsonDocument accounts, parse_json(std::move(object), std::move(origin)));
        return alloc_.read(accounts.root());
    }

    Result<void, Error> read(const JsonInput& field) {
        const auto is = [&](std::string_view key) { return equal_ignoring_case(field.key(), key); };
        const bool null = field.is_null();
        if (is("config")) {
            have_config_ = !null;
            return null ? Result<void, Error>{} : config_.read(field);
        }
        if (is("alloc")) {
            have_alloc_ = true;
            return null ? Result<void, Error>{} : alloc_.read(field);
        }
        if (is("difficulty")) {
            have_difficulty_ = true;
            genesis_.difficulty = DEFAULT_DIFFICULTY;
            if (!null) {
                TRY(genesis_.difficulty, number_of(field));
            }
            return {};
        }
        return null ? Result<void, Error>{} : read_header_field(field);
    }

    Result<void, Error> read_header_field(const JsonInput& field) {
        const auto is = [&](std::string_view key) { return equal_ignoring_case(field.key(), key); };
        if (is("gasLimit")) {
            have_gas_limit_ = true;
            TRY(genesis_.gas_limit, number64_of(field));
        } else if (is("nonce")) {
            TRY(const auto nonce, number64_of(field));
            store_be(genesis_.nonce.data(), nonce);
        } else if (is("timestamp")) {
            TRY(genesis_.timestamp, number64_of(field));
        } else if (is("extraData")) {
            TRY(genesis_.extra_data, data_of(field));
        } else if (is("mixHash")) {
            TRY(genesis_.prev_randao, hash_of(field));
        } else if (is("coinbase")) {
            TRY(genesis_.coinbase, address_of(field));
        } else if (is("baseFeePerGas")) {
            TRY(genesis_.base_fee_per_gas, number_of(field));
        } else if (is("parentHash")) {
            TRY(const auto parent, hash_of(field));
            return parent.is_zero() ? Result<void, Error>{} : Err(field.error("must be zero"));
        } else if (is("number") || is("gasUsed") || is("excessBlobGas") || is("blobGasUsed")) {
            TRY(const auto value, number_of(field));
            return value.is_zero() ? Result<void, Error>{} : Err(field.error("must be 0"));
        } else {
            if (field.kind() == JsonKind::object) {
                unknown_objects_.emplace_back(field.key());
            }
            notices_.add(field, "unknown key, ignored");
        }
        return {};
    }

    Result<types::ChainConfig, Error> chain_config(const JsonInput& root) {
        const auto config = root.find("config");
        if (!have_config_ || !config) {
            return Err(root.error(fmt::format(
                "genesis has no chain configuration: \"config\" is missing{}",
                unknown_objects_.size() == 1
                    ? fmt::format(
                          "; the genesis file has the unknown key \"{}\" instead. If that is "
                          "the chain configuration, rename it to \"config\"",
                          unknown_objects_.front())
                    : "")));
        }
        TRY(auto rules, config_.finish(*config));
        report_unapplied(*config, rules, notices_);
        return rules;
    }

    /// Required fields and replacements.
    Result<void, Error> check_header(const JsonInput& root) {
        const auto missing = [&](std::string_view field) {
            return Err(root.error(fmt::format("missing required field '{}' for Genesis", field)));
        };
        if (!have_gas_limit_) {
            return missing("gasLimit");
        }
        if (!have_alloc_) {
            return missing("alloc");
        }
        if (!have_difficulty_ && !config_.has_otento()) {
            return missing("difficulty");
        }
        if (genesis_.gas_limit == 0) {
            genesis_.gas_limit = DEFAULT_GAS_LIMIT;
        }
        return {};
    }

    GenesisNotices notices_;
    GenesisConfigReader config_{notices_};
    GenesisAllocReader alloc_{notices_};
    GenesisSplitter splitter_;
    Result<void, Error> so_far_;  ///< Of the accounts.
    Genesis genesis_;
    std::vector<std::string> unknown_objects_;  ///< Keys; one may be a misspelt `config`.
    bool have_config_ = false;
    bool have_gas_limit_ = false;
    bool have_alloc_ = false;
    bool have_difficulty_ = false;
};

/// A fault of the text itself can make other parts look wrong: it is what must be told.
Error first_cause(std::string_view text, const std::string& name, Error found) {
    auto fault = json_fault(text, {.name = name});
    return fault ? *std::move(fault) : std::move(found);
}

Result<Genesis, Error> load(const std::string& path, Accounts accounts,
                            std::vector<std::string>* notices) {
    std::error_code error;
    if (!std::filesystem::exists(path, error)) {
        return Err(Error{fmt::format(
            "genesis file {} does not exist; 'otento genesis' prints one to start from", path)});
    }
    Reader reader(path, accounts, notices);
    const size_t bytes_max = accounts == Accounts::read ? GENESIS_BYTES_MAX : SIZE_MAX;
    TRY_VOID(text::read_text_chunks(path, bytes_max,
                                    [&](std::string_view piece) { reader.feed(piece); }));
    auto genesis = reader.finish();
    if (!genesis && std::filesystem::is_regular_file(path, error)) {  // A pipe is read only once.
        const auto text = text::read_text_file(path, GENESIS_BYTES_MAX);
        return Err(text ? first_cause(*text, path, genesis.error()) : genesis.error());
    }
    return genesis;
}

}  // namespace

Result<Genesis, Error> parse_genesis(std::string_view json, std::vector<std::string>* notices,
                                     const std::string& name) {
    Reader reader(name, Accounts::read, notices);
    reader.feed(json);
    auto genesis = reader.finish();
    if (!genesis) {
        return Err(first_cause(json, name, genesis.error()));
    }
    return genesis;
}

Result<Genesis, Error> load_genesis(const std::string& path, std::vector<std::string>* notices) {
    return load(path, Accounts::read, notices);
}

Result<Genesis, Error> load_genesis_config(const std::string& path) {
    return load(path, Accounts::pass_over, nullptr);
}

}  // namespace otento::config
