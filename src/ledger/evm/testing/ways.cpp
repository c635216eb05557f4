#include <ledger/evm/testing/ways.hpp>

#include <ledger/evm/code_cache.hpp>
#include <ledger/evm/fork_rules.hpp>
#include <ledger/evm/testing/memory_host.hpp>
#include <ledger/evm/tracer.hpp>

#include <common/base/hex.hpp>

#include <optional>

namespace otento::evm::testing {
namespace {

constexpr uint64_t NEVER = UINT64_MAX >> 20;

/// Hashes a sequence of events into one number, so that sequences can be compared.
class EventHash {
  public:
    void add(uint64_t word) noexcept {
        value_ = (std::rotl(value_, 5) ^ word) * 0x9e3779b97f4a7c15;
    }
    void add(BytesView bytes) noexcept {
        add(bytes.size());
        for (const uint8_t byte : bytes) {
            add(uint64_t{byte});
        }
    }
    template <typename... Parts>
    void note(char event, const Parts&... parts) noexcept {
        add(static_cast<uint64_t>(event));
        (add(parts), ...);
    }
    [[nodiscard]] uint64_t value() const noexcept { return value_; }

  private:
    uint64_t value_ = 0;
};

/// A host that records the EVM's calls in order, including checkpoints, rollbacks and the accesses
/// that EIP-2929 prices.
class RecordingHost final : public MemoryHost {
  public:
    EventHash events;

    [[nodiscard]] CodeRef code(const Address& address) override {
        events.note('c', address);
        return MemoryHost::code(address);
    }
    void touch(const Address& address) override {
        events.note('t', address);
        MemoryHost::touch(address);
    }
    void create_contract(const Address& address) override {
        events.note('n', address);
        MemoryHost::create_contract(address);
    }
    bool access_account(const Address& address) override {
        events.note('a', address);
        return MemoryHost::access_account(address);
    }
    [[nodiscard]] StorageAccess touch_storage(const Address& address, const Hash& key) override {
        events.note('s', address, key);
        return MemoryHost::touch_storage(address, key);
    }
    void set_storage(const Address& address, const Hash& key, const Hash& value) override {
        events.note('w', address, key, value);
        MemoryHost::set_storage(address, key, value);
    }
    [[nodiscard]] size_t checkpoint() override {
        events.note('(');
        return MemoryHost::checkpoint();
    }
    void rollback(size_t checkpoint) override {
        events.note(')', uint64_t{checkpoint});
        MemoryHost::rollback(checkpoint);
    }
};

/// A tracer that records each call frame's arguments and results, and which opcodes ran.
class FrameRecorder final : public Tracer {
  public:
    FrameRecorder(bool wants_steps, std::bitset<256>& opcodes_run)
        : wants_steps_(wants_steps), opcodes_run_(opcodes_run) {}
    EventHash events;

    void on_step(const TraceStep& step) override { opcodes_run_.set(step.op); }

    void on_enter(const TraceEnter& frame) override {
        events.note('(', static_cast<uint64_t>(frame.kind), static_cast<uint64_t>(frame.depth),
                    frame.from, frame.to, frame.value.to_be(), frame.input, frame.gas);
    }
    void on_exit(const TraceExit& frame) override {
        events.note(')', static_cast<uint64_t>(frame.status), frame.output, frame.gas_used);
    }
    [[nodiscard]] bool wants_steps() const override { return wants_steps_; }

  private:
    bool wants_steps_;
    std::bitset<256>& opcodes_run_;
};

/// Everything observable about the execution of one transaction.
struct Observed {
    CallResult result;
    int64_t refund = 0;
    Hash logs;
    Hash state;
    uint64_t host_calls = 0;  ///< Hash of the calls made to the host.
    uint64_t frames = 0;      ///< Hash of the traced call frames; 0 if there was no tracer.
};

/// Describes a scenario in enough detail to reproduce it.
std::string describe(const Scenario& scenario, uint64_t gas) {
    return std::string{to_string(scenario.rules.fork)} + ", gas " + std::to_string(gas) +
           (scenario.creates ? ", init code " : ", code ") + to_hex(scenario.first) +
           ", second contract " + to_hex(scenario.second) + ", input " + to_hex(scenario.input);
}

std::string difference_of(const Observed& a, const Observed& b) {
    if (a.result.status != b.result.status) {
        return "status: " + std::string{to_string(a.result.status)} + ", " +
               std::string{to_string(b.result.status)};
    }
    if (a.result.gas_left != b.result.gas_left) {
        return "gas left: " + std::to_string(a.result.gas_left) + ", " +
               std::to_string(b.result.gas_left);
    }
    if (a.refund != b.refund) {
        return "refund: " + std::to_string(a.refund) + ", " + std::to_string(b.refund);
    }
    if (a.result.output != b.result.output) {
        return "output";
    }
    if (a.result.created != b.result.created) {
        return "created address";
    }
    if (a.logs != b.logs) {
        return "logs";
    }
    if (a.state != b.state) {
        return "state";
    }
    if (a.host_calls != b.host_calls) {
        return "what the host was asked";
    }
    return a.frames != 0 && b.frames != 0 && a.frames != b.frames ? "frames" : "";
}

}  // namespace

/// One execution mode with its own EVM. The host and code cache are reconstructed in place for each
/// scenario, because the EVM keeps references to them.
class Ways::Way {
  public:
    Way(const char* name_in, uint64_t translate_after, std::optional<bool> wants_steps)
        : name(name_in),
          translate_after_(translate_after),
          wants_steps_(wants_steps),
          evm_(host_.emplace(), Rules{}, nullptr, renewed_cache()) {}

    const char* const name;

    void begin(const Scenario& scenario) {
        MemoryHost& host = host_.emplace();
        renewed_cache();
        host.context.number = 300;
        host.context.chain_id = 7;
        host.make_account(SENDER, 1'000'000, 1);
        host.make_account(uint256{3}.to_address());
        host.make_contract(FIRST, scenario.first, 1000);
        host.make_contract(SECOND, scenario.second, 10);
        host.put_storage(FIRST, Hash{}, uint256{7}.to_be());
        evm_.set_rules(scenario.rules);
    }

    [[nodiscard]] Observed run(const Scenario& scenario, uint64_t gas,
                               std::bitset<256>& opcodes_run) {
        Message message;
        message.gas = gas;
        message.sender = SENDER;
        message.value = scenario.value;
        if (scenario.creates) {
            message.kind = CallKind::create;
            message.input = scenario.first;
        } else {
            message.recipient = message.code_address = FIRST;
            message.input = scenario.input;
        }
        std::optional<FrameRecorder> recorder;
        if (wants_steps_) {
            recorder.emplace(*wants_steps_, opcodes_run);
        }
        evm_.set_tracer(recorder ? &*recorder : nullptr);
        Observed out;
        out.result = evm_.execute(message);
        evm_.set_tracer(nullptr);
        out.refund = host_->refund();
        out.logs = host_->logs_hash();
        out.state = host_->digest();
        out.host_calls = host_->events.value();
        out.frames = recorder ? recorder->events.value() : 0;
        host_->end_transaction(fork_rules(scenario.rules.fork).state_clearing);
        return out;
    }

  private:
    CodeCache* renewed_cache() {
        return &cache_.emplace(CodeCache::DEFAULT_CAPACITY, translate_after_);
    }

    uint64_t translate_after_;
    /// Whether the tracer receives steps; empty if there is no tracer.
    std::optional<bool> wants_steps_;
    std::optional<RecordingHost> host_;
    std::optional<CodeCache> cache_;
    Evm evm_;
};

Ways::Ways() {
    ways_.push_back(std::make_unique<Way>("plain", NEVER, std::nullopt));
    ways_.push_back(std::make_unique<Way>("registers", 0, std::nullopt));
    ways_.push_back(std::make_unique<Way>("traced", NEVER, true));
    ways_.push_back(std::make_unique<Way>("hot on the way", 2, false));
}
Ways::~Ways() = default;

std::string Ways::difference(const Scenario& scenario) {
    for (const auto& way : ways_) {
        way->begin(scenario);
    }
    uint64_t gas = scenario.gas;
    for (const char* const transaction : {"first", "second"}) {
        std::vector<Observed> seen;
        for (const auto& way : ways_) {
            seen.push_back(way->run(scenario, gas, opcodes_run_));
            for (size_t i = 0; i + 1 < seen.size(); ++i) {
                const std::string found = difference_of(seen[i], seen.back());
                if (!found.empty()) {
                    return std::string{ways_[i]->name} + " and " + way->name + ", " + transaction +
                           " transaction: " + found + "; " + describe(scenario, gas);
                }
            }
        }
        successes_ += seen[0].result.status == Status::success ? 1 : 0;
        const uint64_t used = gas - seen[0].result.gas_left;
        gas = std::max<uint64_t>(used, 1) - 1;
    }
    return {};
}

}  // namespace otento::evm::testing
