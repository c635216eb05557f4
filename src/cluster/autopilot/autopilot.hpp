// Who becomes a voter and who is forgotten, decided from what is seen of the members. Pure: no
// threads, clock or sockets. Every member watches, so that a new leader knows for how long the
// others have been in sync; the leader acts. Source: src/cluster/autopilot/README.md#rules.
#pragma once

#include <cluster/autopilot/settings.hpp>

#include <deque>
#include <map>
#include <string>
#include <vector>

namespace otento::autopilot {

/// A member as its record in the log and its last words describe it.
struct Member {
    uint64_t id = 0;
    bool voter = false;
    bool wants_vote = false;  ///< A learner that is to vote, at once or, as a spare, when needed.
    bool spare = false;
    /// Its task has ended for good, or is about to: somebody who knows has said so.
    bool gone = false;
    bool answers = false;
    bool in_sync = false;  ///< Has the newest blocks, and the same ones as we.
    friend bool operator==(const Member&, const Member&) = default;
};

struct Decision {
    enum class Action : uint8_t {
        none,
        promote,
        remove,
        keep,  ///< Was said to be gone, and is back: the mark goes.
    };
    Action action = Action::none;
    uint64_t id = 0;
    /// For people: why so, or what stands against doing anything; empty if nothing is wanted.
    std::string why{};
    friend bool operator==(const Decision&, const Decision&) = default;
};
[[nodiscard]] std::string_view to_string(Decision::Action action) noexcept;

/// A member as it has been for a while.
struct Record {
    Member member{};
    uint64_t in_sync_since_ms = 0;  ///< 0: is not.
    uint64_t silent_since_ms = 0;   ///< 0: answers.
    bool was_silent = false;        ///< Since it has been marked as gone.
    uint64_t answers_since_ms = 0;
};

class Autopilot {
  public:
    /// What is seen now; about once a second. `self` is one of the members.
    void look(uint64_t self, const std::vector<Member>& members, uint64_t now_ms);
    /// The one next step, from the last look.
    [[nodiscard]] Decision decide(const Settings& settings, uint64_t now_ms) const;
    /// A decision was carried out.
    void done(const Decision& decision, uint64_t now_ms);

    [[nodiscard]] const std::map<uint64_t, Record>& records() const noexcept { return records_; }

  private:
    [[nodiscard]] bool is_ready(const Record& record, const Settings& settings,
                                uint64_t now_ms) const;
    [[nodiscard]] size_t voters() const;
    [[nodiscard]] size_t answering_voters() const;
    /// A learner that may vote now; null: none.
    [[nodiscard]] const Record* ready_spare(const Settings& settings, uint64_t now_ms) const;
    [[nodiscard]] Decision lose(const Record& lost, const Settings& settings,
                                uint64_t now_ms) const;
    [[nodiscard]] Decision fill(const Settings& settings, uint64_t now_ms) const;
    [[nodiscard]] std::string too_many_forgotten(uint64_t now_ms) const;

    uint64_t self_ = 0;
    std::map<uint64_t, Record> records_;
    std::deque<uint64_t> forgotten_at_ms_;  // Of those that silence alone made dead.
};

}  // namespace otento::autopilot
