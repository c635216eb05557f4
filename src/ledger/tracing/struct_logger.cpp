// geth's struct logger, the default tracer, which writes one entry for every executed opcode.
#include <common/base/hex.hpp>
#include <common/jsonrpc/decode.hpp>
#include <ledger/evm/opcodes.hpp>
#include <ledger/tracing/step_text.hpp>
#include <ledger/tracing/tracers.hpp>

#include <map>

namespace otento::tracing {
namespace {

constexpr size_t WORD_SIZE = 32;
/// Approximate size of a word in the JSON response. SLOT_TEXT_SIZE is that of a storage slot.
constexpr size_t WORD_TEXT_SIZE = 70;
constexpr size_t SLOT_TEXT_SIZE = 140;

struct StructSettings {
    bool memory = false;
    bool stack = true;
    bool storage = true;
    bool return_data = false;
    /// Maximum number of opcode steps that the trace records; 0 for no limit.
    uint64_t steps_max = 0;
};

class StructLogger final : public Tracer {
  public:
    StructLogger(const TraceContext& trace, const StructSettings& settings)
        : trace_(trace), settings_(settings) {}

    void on_step(const evm::TraceStep& step) override {
        close_entry();
        if (settings_.steps_max != 0 && steps_ == settings_.steps_max) {
            return;
        }
        const Slots* const slots = note_storage(step);
        const size_t bulk = bulk_of(step, slots);
        if (!trace_.guard.take(bulk)) {
            return;
        }
        ++steps_;
        const size_t before = entries_.size();
        write_head(step);
        write_bulk(step, slots);
        is_open_ = true;
        // geth's entries for SSTORE and SELFDESTRUCT already include their refund. Otento adds it
        // only when they execute, so their entries stay open until then.
        if (step.fault != evm::Status::success ||
            (step.op != evm::OP_SSTORE && step.op != evm::OP_SELFDESTRUCT)) {
            close_entry();
        }
        const size_t written = entries_.size() - before;
        (void)trace_.guard.take(written - std::min(written, bulk));
    }

    void on_exit(const evm::TraceExit& /*frame*/) override { close_entry(); }

    void end(const TxResult& result) override {
        gas_used_ = result.gas_used;
        status_ = result.status;
        if (status_ == evm::Status::success || status_ == evm::Status::revert) {
            output_ = result.output;
        }
    }

    void write(Writer& out) override {
        out.begin_object();
        out.key("gas").number(gas_used_);
        out.key("failed").boolean(status_ != evm::Status::success);
        out.member("returnValue", output_);
        out.key("structLogs").begin_array();
        if (steps_ != 0) {
            out.raw(entries_.view());
        }
        out.end_array().end_object();
    }

  private:
    using Slots = std::map<Hash, Hash>;

    /// Records the slot of an SLOAD or SSTORE, and returns all slots seen so far for that account.
    /// Returns null for any other step.
    const Slots* note_storage(const evm::TraceStep& step) {
        const bool reads = step.op == evm::OP_SLOAD;
        if (!settings_.storage || step.fault != evm::Status::success ||
            (!reads && step.op != evm::OP_SSTORE) || !trace_.guard.take(SLOT_TEXT_SIZE)) {
            return nullptr;
        }
        const auto& stack = step.stack;
        const Hash key = stack.back().to_be();
        Slots& slots = storage_[step.address];
        slots[key] =
            reads ? trace_.state.storage(step.address, key) : stack[stack.size() - 2].to_be();
        return &slots;
    }

    /// Estimates the JSON size in bytes of an entry's large fields: storage, memory and return
    /// data.
    [[nodiscard]] size_t bulk_of(const evm::TraceStep& step, const Slots* slots) const {
        size_t out = slots != nullptr ? slots->size() * SLOT_TEXT_SIZE : 0;
        if (settings_.memory) {
            out += step.memory.size() / WORD_SIZE * WORD_TEXT_SIZE;
        }
        if (settings_.return_data) {
            out += 2 * step.return_data.size();
        }
        return out;
    }

    void write_head(const evm::TraceStep& step) {
        entries_.begin_object();
        entries_.key("pc").number(step.pc);
        entries_.key("op").string(opcode_text(step.op));
        entries_.key("gas").number(step.gas);
        entries_.key("gasCost").number(step.gas_cost);
        entries_.key("depth").number(static_cast<uint64_t>(step.depth) + 1);
        if (step.fault != evm::Status::success) {
            entries_.key("error").string(fault_text(step, step.fault, trace_.rules.fork()));
        }
    }

    void write_bulk(const evm::TraceStep& step, const Slots* slots) {
        if (settings_.stack) {
            entries_.key("stack").begin_array();
            for (const uint256& word : step.stack) {
                entries_.quantity(word);
            }
            entries_.end_array();
        }
        if (settings_.return_data && !step.return_data.empty()) {
            entries_.member("returnData", step.return_data);
        }
        if (settings_.memory && !step.memory.empty()) {
            entries_.key("memory").begin_array();
            for (size_t at = 0; at < step.memory.size(); at += WORD_SIZE) {
                entries_.data(step.memory.subspan(at, WORD_SIZE));
            }
            entries_.end_array();
        }
        if (slots != nullptr) {
            entries_.key("storage").begin_object();
            for (const auto& [key, value] : *slots) {
                entries_.member(to_hex0x(key), value);
            }
            entries_.end_object();
        }
    }

    void close_entry() {
        if (!std::exchange(is_open_, false)) {
            return;
        }
        const int64_t refund = trace_.state.refund();
        if (refund > 0) {
            entries_.key("refund").number(static_cast<uint64_t>(refund));
        }
        entries_.end_object();
    }

    const TraceContext& trace_;
    const StructSettings settings_;
    std::map<Address, Slots> storage_;
    Writer entries_;  ///< The JSON objects of the opcode steps recorded so far.
    uint64_t steps_ = 0;
    /// True if the JSON object of the last opcode step still lacks its closing brace.
    bool is_open_ = false;
    uint64_t gas_used_ = 0;
    evm::Status status_ = evm::Status::success;
    Bytes output_;
};

}  // namespace

MadeFactory struct_logger(const Options& options) {
    StructSettings settings;
    TRY(settings.memory, read_switch(options, "enableMemory"));
    TRY(const bool no_stack, read_switch(options, "disableStack"));
    TRY(const bool no_storage, read_switch(options, "disableStorage"));
    TRY(settings.return_data, read_switch(options, "enableReturnData"));
    TRY(const bool no_memory, read_switch(options, "disableMemory"));
    // GoQuorum and geth up to 1.10 record memory by default, so a client that sends disableMemory:
    // false expects memory.
    settings.memory |= options && jsonrpc::find_field(*options, "disableMemory") && !no_memory;
    settings.stack = !no_stack;
    settings.storage = !no_storage;
    if (const auto limit = options ? jsonrpc::find_field(*options, "limit") : std::nullopt;
        limit && !limit->is_null()) {
        TRY(settings.steps_max, jsonrpc::decode_number64(*limit, "limit: expected a number"));
    }
    return Factory([settings](const TraceContext& trace) -> std::unique_ptr<Tracer> {
        return std::make_unique<StructLogger>(trace, settings);
    });
}

}  // namespace otento::tracing
