#include <fleet/cloud/diagnosis.hpp>

#include <gtest/gtest.h>

namespace otento::cloud {
namespace {

TaskReport voter_report(Phase phase, uint64_t head = 10, uint64_t voters = 3) {
    return {.phase = phase, .raft_id = 1, .voter = true, .voters = voters, .head = head};
}
const TaskReport WAITING_REPORT{.phase = Phase::waiting};
const ArchiveHead BLOCK_10{.number = 10, .hash = "0xa"};

/// Returns a stack with the tasks t0, t1 and so on, each in its own zone.
StackFacts facts_of(const std::vector<std::optional<TaskReport>>& reports) {
    StackFacts out{.name = "s", .cluster = "c", .desired = 3, .archive = BLOCK_10};
    for (const auto& report : reports) {
        const std::string id = "t" + std::to_string(out.tasks.size());
        out.tasks.push_back({.task = {.id = id, .zone = id}, .report = report});
    }
    return out;
}

TEST(Diagnosis, is_healthy_only_if_all_desired_tasks_and_voters_serve) {
    const TaskReport ready = voter_report(Phase::in_sync);
    StackFacts facts = facts_of({ready, ready, ready});
    EXPECT_EQ(diagnose(facts).state, StackState::healthy);
    EXPECT_TRUE(diagnose(facts).warnings.empty());
    facts.tasks[1].task.zone = "t0";
    EXPECT_EQ(diagnose(facts).warnings.size(), 1u);
    facts.tasks[2].report->voter = false;
    EXPECT_EQ(diagnose(facts).state, StackState::degraded) << "a lost voter is not replaced yet";
    EXPECT_EQ(diagnose(facts_of({ready, ready})).state, StackState::degraded);
    EXPECT_EQ(diagnose(facts_of({ready, ready, ready, std::nullopt})).state, StackState::degraded);
}

TEST(Diagnosis, warns_if_no_task_has_all_old_blocks) {
    TaskReport fetching = voter_report(Phase::in_sync);
    fetching.missing_blocks = 5;
    EXPECT_EQ(diagnose(facts_of({fetching, fetching, WAITING_REPORT})).warnings.size(), 1u);
    EXPECT_TRUE(diagnose(facts_of({fetching, voter_report(Phase::in_sync)})).warnings.empty());
}

TEST(Diagnosis, offers_no_command_while_a_majority_may_still_run) {
    const TaskReport cut_off = voter_report(Phase::no_leader);
    const std::pair<StackFacts, StackState> cases[] = {
        {facts_of({cut_off, cut_off, WAITING_REPORT}), StackState::no_leader},
        {facts_of({cut_off, std::nullopt, WAITING_REPORT}), StackState::unknown},
        {facts_of({WAITING_REPORT, std::nullopt}), StackState::unknown},
        {facts_of({cut_off, voter_report(Phase::syncing)}), StackState::starting},
        {facts_of({voter_report(Phase::no_leader, 10, 0), WAITING_REPORT}), StackState::starting},
        {facts_of({}), StackState::starting}};
    for (const auto& [facts, state] : cases) {
        EXPECT_EQ(diagnose(facts).state, state);
        EXPECT_TRUE(diagnose(facts).commands.empty());
    }
}

TEST(Diagnosis, recovers_from_the_survivor_with_the_most_blocks) {
    StackFacts facts = facts_of({voter_report(Phase::no_leader, 8, 5),
                                 voter_report(Phase::no_leader, 9, 5), WAITING_REPORT});
    EXPECT_EQ(diagnose(facts).state, StackState::majority_lost);
    EXPECT_EQ(diagnose(facts).survivor, "t1");
    facts.request = OperatorRequest{.id = "r", .survivor = "t1"};
    EXPECT_EQ(diagnose(facts).state, StackState::restoring);
    facts.tasks[1].report->request = "r";
    facts.tasks[1].report->problem = "the archive is ahead";
    const std::vector<std::string> expected{"aws ecs stop-task --cluster c --task t0",
                                            "aws ecs stop-task --cluster c --task t1",
                                            "otento-fleet restore s --wait"};
    EXPECT_EQ(diagnose(facts).commands, expected);
}

TEST(Diagnosis, restores_only_an_existing_archive_and_ignores_a_void_request) {
    StackFacts facts = facts_of({WAITING_REPORT, WAITING_REPORT, WAITING_REPORT});
    EXPECT_EQ(diagnose(facts).state, StackState::all_lost);
    facts.request = OperatorRequest{.id = "r", .archive = BLOCK_10};
    EXPECT_EQ(diagnose(facts).state, StackState::restoring);
    facts.archive->generation = 1;
    EXPECT_EQ(diagnose(facts).state, StackState::all_lost);
    facts.archive.reset();
    EXPECT_EQ(diagnose(facts).state, StackState::starting);
}

}  // namespace
}  // namespace otento::cloud
