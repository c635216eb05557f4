// The sums over the indexed bonuses, from which all statistics are read. A sum has a scope, a
// subject and a name. Reversed bonuses count nowhere, and reactions only under REACTION_TOTALS.
#pragma once

#include <wallet/social/types.hpp>

#include <map>
#include <span>

namespace otento::social {

/// The subject is a post, and the name is an emoji.
inline constexpr std::string_view REACTION_TOTALS = "reaction";
/// The subject is a recipient's address, and the name is a company value.
inline constexpr std::string_view RECEIVED_TOTALS = "received";
/// The subject is a recipient's address, and the name is a month.
inline constexpr std::string_view RECEIVER_TOTALS = "receiver";
/// The subject is a giver's address, and the name is a month followed by the giver's department.
inline constexpr std::string_view GIVER_TOTALS = "giver";
/// The subject is a month, and the name is a company value.
inline constexpr std::string_view VALUE_TOTALS = "value";
/// The subject is a month, and the name is the givers' department.
inline constexpr std::string_view DEPARTMENT_TOTALS = "department";
/// Counts people. The subject is a month, and the name is GIVER_TOTALS or RECEIVER_TOTALS.
inline constexpr std::string_view PARTICIPANT_TOTALS = "participants";
/// Counts the people who last gave a bonus in the month that is the subject. The name is their
/// department. The sum over the latest months is therefore the number of distinct givers in them.
inline constexpr std::string_view LATEST_GIVER_TOTALS = "latest givers";

struct Total {
    int64_t count = 0;
    uint256 amount{};

    Total& operator+=(const Total& other) noexcept {
        count += other.count;
        amount = amount + other.amount;
        return *this;
    }
};
/// The sums of one scope and subject, by name.
using Totals = std::map<std::string, Total>;

/// Returns the sums of each subject, in the order of `subjects`.
[[nodiscard]] Outcome<std::vector<Totals>> read_totals(sql::Database& database,
                                                       std::string_view scope,
                                                       std::span<const std::string> subjects);

/// A row of the table `post_bonuses`, whose migration describes the columns.
struct IndexedBonus {
    int64_t entry = 0;
    std::string transaction{};
    int64_t at_ms = 0;
    uint256 amount{};
    std::string category{};
    std::string post{};
    std::string emoji{};
    int64_t post_entry = 0;
    std::string giver{};
    std::string receiver{};
    std::string giver_department{};
    std::string receiver_department{};
    std::string month{};
    bool reversed = false;

    bool operator==(const IndexedBonus&) const = default;
};

/// Collects what added and removed bonuses change, so that each sum is written once.
class TotalChanges {
  public:
    void add(const IndexedBonus& bonus) { change(bonus, {.count = 1, .amount = bonus.amount}); }
    void remove(const IndexedBonus& bonus) {
        change(bonus, {.count = -1, .amount = uint256{} - bonus.amount});
    }
    /// Writes the changes. Call it once, in the transaction that holds the lock of the post index.
    [[nodiscard]] Outcome<void> store(sql::Database& database);

  private:
    void change(const IndexedBonus& bonus, const Total& by);
    /// Adds the changes to the counts of people that follow from the changes in `scope`.
    [[nodiscard]] Outcome<void> recount_people(sql::Database& database, std::string_view scope);
    /// Counts a person with these sums `by` times.
    void count_person(std::string_view scope, const Totals& totals, int64_t by);

    std::map<std::string_view, std::map<std::string, Totals>> changes_;  ///< By scope and subject.
};

}  // namespace otento::social
