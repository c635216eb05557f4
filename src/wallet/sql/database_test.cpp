#include <wallet/sql/pool.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <thread>

namespace otento::sql {
namespace {

class DatabaseTest : public ::testing::Test {
  protected:
    DatabaseTest() {
        std::string pattern = std::filesystem::temp_directory_path() / "otento-sql-XXXXXX";
        folder = mkdtemp(pattern.data());
        location = folder + "/wallet.db";
        database = *open_database(location);
        EXPECT_TRUE(database->run("CREATE TABLE sums(name TEXT PRIMARY KEY, sum BIGINT NOT NULL)"));
    }
    ~DatabaseTest() override {
        database.reset();
        std::filesystem::remove_all(folder);
    }
    int64_t sum(const std::string& name) {
        const auto rows = *database->run("SELECT sum FROM sums WHERE name = $1", {name});
        return rows.empty() ? -1 : rows[0].number();
    }

    std::string folder;
    std::string location;
    std::unique_ptr<Database> database;
};

TEST_F(DatabaseTest, stores_parameters_verbatim) {
    const std::string hostile = "'); DROP TABLE sums; -- 山田\n\0x";
    ASSERT_TRUE(database->run("INSERT INTO sums VALUES ($1, $2)", {hostile, int64_t{-7}}));
    EXPECT_EQ(sum(hostile), -7);
    ASSERT_TRUE(database->run("UPDATE sums SET sum = $2 WHERE name = $1", {hostile, int64_t{-8}}));
    EXPECT_EQ(sum(hostile), -8) << "parameters are bound by number, not by order of appearance";
    const auto again = database->run("INSERT INTO sums VALUES ($1, $2)", {hostile, int64_t{1}});
    ASSERT_FALSE(again);
    EXPECT_TRUE(again.error().already_exists);
    const auto wrong = database->run("SELECT nothing FROM nowhere");
    EXPECT_FALSE(wrong.error().already_exists);
}

TEST_F(DatabaseTest, commits_or_rolls_back_a_transaction) {
    const auto insert = [&](const char* name, bool fail) {
        return transact(*database, [&]() -> DbResult<void> {
            TRY_VOID(database->run("INSERT INTO sums VALUES ($1, 1)", {std::string(name)}));
            return fail ? DbResult<void>(Err(Failure{.text = "no"})) : DbResult<void>{};
        });
    };
    EXPECT_FALSE(insert("a", true));
    EXPECT_TRUE(insert("b", false));
    EXPECT_EQ(sum("a"), -1);
    EXPECT_EQ(sum("b"), 1);
}

TEST_F(DatabaseTest, serializes_concurrent_writers) {
    ASSERT_TRUE(database->run("INSERT INTO sums VALUES ('x', 0)"));
    Pool pool(location);
    std::vector<std::thread> writers;
    for (int i = 0; i < 4; ++i) {
        writers.emplace_back([&] {
            for (int turn = 0; turn < 25; ++turn) {
                const auto lease = pool.acquire();
                EXPECT_TRUE(transact(**lease, [&]() -> DbResult<void> {
                    TRY(const auto rows, (*lease)->run("SELECT sum FROM sums WHERE name = 'x'"));
                    TRY_VOID((*lease)->run("UPDATE sums SET sum = $1 WHERE name = 'x'",
                                           {rows[0].number() + 1}));
                    return {};
                }));
            }
        });
    }
    for (std::thread& writer : writers) {
        writer.join();
    }
    EXPECT_EQ(sum("x"), 100);
}

TEST_F(DatabaseTest, names_the_file_that_cannot_be_opened) {
    EXPECT_NE(open_database("/no/such/folder/x.db").error().find("/no/such/folder/x.db"),
              std::string::npos);
}

TEST_F(DatabaseTest, rolls_back_only_the_inner_of_nested_transactions) {
    const auto insert = [&](const Executions& rows) {
        return transact(*database, [&] {
            return database->run_each("INSERT INTO sums VALUES ($1, $2)", rows);
        });
    };
    const auto outer = [&](const std::string& name, bool commit) {
        return transact(*database, [&]() -> DbResult<void> {
            EXPECT_TRUE(insert({{name, int64_t{1}}}));
            EXPECT_FALSE(insert({{"inner", int64_t{2}}, {name, int64_t{3}}}));
            return commit ? DbResult<void>{} : Err(Failure{});
        });
    };
    EXPECT_TRUE(outer("kept", true));
    EXPECT_FALSE(outer("discarded", false));
    EXPECT_EQ(sum("kept"), 1);
    EXPECT_EQ(sum("inner"), -1);
    EXPECT_EQ(sum("discarded"), -1);
}

TEST_F(DatabaseTest, hides_an_open_transaction_from_the_other_connections_of_a_pool) {
    Pool pool(location);
    const auto writer = *pool.acquire();
    const auto reader = *pool.acquire();
    const auto count = [](Database& one) {
        return one.run("SELECT count(*) FROM sums")->front().number();
    };
    ASSERT_TRUE(writer->begin());
    ASSERT_TRUE(writer->write_each("INSERT INTO sums VALUES ($1, 1)", {{"a"}, {"b"}}));
    EXPECT_EQ(count(*writer), 2);
    EXPECT_EQ(count(*reader), 0);
    writer->roll_back();
    ASSERT_TRUE(reader->run("INSERT INTO sums VALUES ('c', 1)"));
    EXPECT_FALSE(writer->run("INSERT INTO sums VALUES ('c', 1)"));
    ASSERT_TRUE(reader->run("INSERT INTO sums VALUES ('d', 1)")) << "an error ends a turn";
    EXPECT_EQ(count(*writer), 2);
}

TEST_F(DatabaseTest, copies_the_log_to_the_database_file_in_the_background) {
    Pool pool(location);
    const auto lease = *pool.acquire();
    ASSERT_TRUE(lease->set_durable(false));
    ASSERT_TRUE(lease->run("CREATE TABLE large AS SELECT zeroblob(45000000) AS content"));
    const auto copied = [&] { return std::filesystem::file_size(location) > 45'000'000; };
    for (int i = 0; i < 12'000 && !copied(); ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    EXPECT_TRUE(copied());
    EXPECT_TRUE(lease->run("INSERT INTO sums VALUES ('a', 1)"));
}

}  // namespace
}  // namespace otento::sql
