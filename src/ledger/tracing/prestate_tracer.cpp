// geth's prestateTracer, which returns the accounts that a transaction uses, as they were before
// it. In diff mode it returns the changed values, before and after.
#include <ledger/evm/opcodes.hpp>
#include <ledger/tracing/tracers.hpp>

#include <common/base/hex.hpp>

#include <map>

namespace otento::tracing {
namespace {

/// Approximate size of an account in the JSON response, excluding its code and storage. SLOT_BYTES
/// is the size of one storage slot.
constexpr size_t ACCOUNT_BYTES = 250;
constexpr size_t SLOT_BYTES = 140;

/// An account, or those of its fields that a transaction has changed.
struct Account {
    std::optional<uint256> balance;
    std::shared_ptr<const Bytes> code;
    std::optional<Hash> code_hash;
    uint64_t nonce = 0;
    std::map<Hash, Hash> storage;
    bool empty = false;  ///< True if the account did not exist or was empty.
};
using Accounts = std::map<Address, Account>;

struct PrestateSettings {
    bool diff = false;
    bool code = true;
    bool storage = true;
    bool empty = false;
};

void write_accounts(Writer& out, const Accounts& accounts) {
    out.begin_object();
    for (const auto& [address, account] : accounts) {
        out.key(to_hex0x(address)).begin_object();
        if (account.balance) {
            out.member("balance", *account.balance);
        }
        if (account.code != nullptr) {
            out.member("code", *account.code);
        }
        if (account.code_hash) {
            out.member("codeHash", *account.code_hash);
        }
        if (account.nonce != 0) {
            out.key("nonce").number(account.nonce);
        }
        if (!account.storage.empty()) {
            out.key("storage").begin_object();
            for (const auto& [key, value] : account.storage) {
                out.member(to_hex0x(key), value);
            }
            out.end_object();
        }
        out.end_object();
    }
    out.end_object();
}

class PrestateTracer final : public Tracer {
  public:
    PrestateTracer(const TraceContext& trace, const PrestateSettings& settings)
        : trace_(trace), settings_(settings) {}

    void begin() override {
        look_up(trace_.from);
        look_up(trace_.block.coinbase);
        if (trace_.tx.to) {
            look_up_callee(*trace_.tx.to);
        }
        for (const auto& authorization : trace_.tx.authorization_list) {
            if (const auto authority = types::recover_authority(authorization)) {
                look_up(*authority);
            }
        }
    }

    /// Records the called account in the prestate. For the transaction's top-level call, it does
    /// not follow an EIP-7702 delegation, because one set by this transaction is not part of the
    /// prestate.
    void on_enter(const evm::TraceEnter& frame) override {
        if (frame.depth != 0) {
            look_up_callee(frame.to);
        } else {
            look_up(frame.to);
        }
    }

    void on_self_destruct(const Address& /*account*/, const Address& beneficiary,
                          const uint256& /*balance*/, int /*depth*/) override {
        look_up(beneficiary);
    }

    void on_step(const evm::TraceStep& step) override {
        if (step.fault != evm::Status::success) {
            return;
        }
        switch (step.op) {
            case evm::OP_SLOAD:
            case evm::OP_SSTORE:
                look_up_slot(step.address, step.stack.back().to_be());
                break;
            case evm::OP_BALANCE:
            case evm::OP_EXTCODESIZE:
            case evm::OP_EXTCODECOPY:
            case evm::OP_EXTCODEHASH:
                look_up(step.stack.back().to_address());
                break;
            default:
                break;
        }
    }

    void end(const TxResult& /*result*/) override {
        if (settings_.diff) {
            compare();
        }
        if (!settings_.empty) {
            std::erase_if(before_, [](const auto& entry) { return entry.second.empty; });
        }
    }

    void write(Writer& out) override {
        if (!settings_.diff) {
            write_accounts(out, before_);
            return;
        }
        out.begin_object();
        write_accounts(out.key("post"), after_);
        write_accounts(out.key("pre"), before_);
        out.end_object();
    }

  private:
    [[nodiscard]] Account read(const Address& address) const {
        state::State& state = trace_.state;
        Account out;
        out.balance = state.balance(address);
        out.nonce = state.nonce(address);
        const state::Code code = state.code(address);
        if (!code.bytes->empty()) {
            out.code = code.bytes;
            out.code_hash = code.hash;
        }
        return out;
    }

    void look_up(const Address& address) {
        if (before_.contains(address)) {
            return;
        }
        Account account = read(address);
        account.empty = account.balance->is_zero() && account.nonce == 0 && account.code == nullptr;
        if (!settings_.code) {
            account.code = nullptr;
        }
        const size_t code_size = account.code != nullptr ? account.code->size() : 0;
        if (trace_.guard.take(ACCOUNT_BYTES + 2 * code_size)) {
            before_.emplace(address, std::move(account));
        }
    }

    /// Records the account at `address`, and the account that it delegates to under EIP-7702.
    void look_up_callee(const Address& address) {
        look_up(address);
        if (trace_.rules.at_least(evm::Fork::prague)) {
            const state::Code code = trace_.state.code(address);
            if (const auto target = crypto::delegation_target(*code.bytes)) {
                look_up(*target);
            }
        }
    }

    void look_up_slot(const Address& address, const Hash& key) {
        look_up(address);
        const auto account = before_.find(address);
        if (settings_.storage && account != before_.end() &&
            !account->second.storage.contains(key) && trace_.guard.take(SLOT_BYTES)) {
            account->second.storage.emplace(key, trace_.state.storage(address, key));
        }
    }

    /// Compares the recorded accounts with their state after the transaction, and keeps only those
    /// that changed. A deleted account appears only in `before_`, with all its recorded fields.
    void compare() {
        for (auto at = before_.begin(); at != before_.end();) {
            auto& [address, before] = *at;
            if (!trace_.state.exists(address)) {
                ++at;
                continue;
            }
            Account changes = changes_of(address, before);
            const bool changed = changes.balance || changes.code_hash || changes.nonce != 0 ||
                                 !changes.storage.empty() || !before.storage.empty();
            if (changed) {
                after_.emplace(address, std::move(changes));
            }
            at = changed ? std::next(at) : before_.erase(at);
        }
    }

    /// Returns the account's fields that the transaction changed. It also removes from `before`,
    /// the account's prior state, the storage slots that are unchanged or were zero.
    [[nodiscard]] Account changes_of(const Address& address, Account& before) const {
        const Account now = read(address);
        Account out;
        if (now.balance != before.balance) {
            out.balance = now.balance;
        }
        if (now.nonce != before.nonce) {
            out.nonce = now.nonce;
        }
        if (now.code_hash != before.code_hash) {
            const state::Code code = trace_.state.code(address);
            out.code_hash = code.hash;
            out.code = settings_.code ? code.bytes : nullptr;
        }
        std::erase_if(before.storage, [&](const auto& slot) {
            const auto& [key, value] = slot;
            const Hash current = trace_.state.storage(address, key);
            if (current != value && !current.is_zero()) {
                out.storage.emplace(key, current);
            }
            return value.is_zero() || value == current;
        });
        return out;
    }

    const TraceContext& trace_;
    const PrestateSettings settings_;
    Accounts before_;
    Accounts after_;
};

}  // namespace

MadeFactory prestate_tracer(const Options& options) {
    PrestateSettings settings;
    TRY(settings.diff, read_switch(options, "diffMode"));
    TRY(const bool no_code, read_switch(options, "disableCode"));
    TRY(const bool no_storage, read_switch(options, "disableStorage"));
    TRY(settings.empty, read_switch(options, "includeEmpty"));
    if (settings.diff && settings.empty) {
        return Err(jsonrpc::Cause{"cannot use diffMode with includeEmpty"});
    }
    settings.code = !no_code;
    settings.storage = !no_storage;
    return Factory([settings](const TraceContext& trace) -> std::unique_ptr<Tracer> {
        return std::make_unique<PrestateTracer>(trace, settings);
    });
}

}  // namespace otento::tracing
