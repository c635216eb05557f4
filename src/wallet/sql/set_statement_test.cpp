#include <wallet/sql/set_statement.hpp>

#include <gtest/gtest.h>

namespace otento::sql {
namespace {

constexpr std::string_view TYPES[] = {"text", "bigint"};
const std::string BATCH =
    "unnest($1::text[], $2::bigint[]) WITH ORDINALITY batch(value_1, value_2, execution)";

TEST(SetStatement, rewrites_an_insert_and_keeps_its_literals) {
    EXPECT_EQ(set_statement(
                  "\n  INSERT INTO t(a, b, c)\n  VALUES ($1, ')  $1', $2) ON CONFLICT DO NOTHING",
                  TYPES, false),
              "INSERT INTO t(a, b, c) SELECT batch.value_1, ')  $1', batch.value_2 FROM " + BATCH +
                  " ON CONFLICT DO NOTHING");
}

TEST(SetStatement, combines_writes_that_could_affect_each_other_only_if_they_are_distinct) {
    for (const char* statement :
         {"INSERT INTO t(a, b) VALUES ($1, $2) ON CONFLICT (a) DO UPDATE SET b = excluded.b",
          "INSERT INTO t(a, b) VALUES ($1, $2 + (SELECT count(*) FROM t))",
          "UPDATE t SET b = $2 WHERE a = $1"}) {
        EXPECT_FALSE(set_statement(statement, TYPES, false)) << statement;
        EXPECT_TRUE(set_statement(statement, TYPES, true)) << statement;
    }
}

TEST(SetStatement, rewrites_an_update_without_a_join) {
    EXPECT_EQ(set_statement("UPDATE t SET b = $2 WHERE a = $1 AND c <> 0", TYPES, true),
              "UPDATE t SET b = ($2::bigint[])[array_position($1::text[], a)] "
              "WHERE a = ANY($1::text[]) AND c <> 0");
}

TEST(SetStatement, leaves_other_forms_alone) {
    for (const char* statement :
         {"INSERT INTO t(a, b) VALUES ($1, $2), ($1, 0)", "INSERT INTO t(a, b) SELECT $1, $2",
          "INSERT INTO t(a, b) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING a",
          "INSERT INTO t(a, b) VALUES ($1, 0) ON CONFLICT (a) DO UPDATE SET b = $2",
          "UPDATE t SET a = $1 WHERE b = $2", "UPDATE t SET b = $2 WHERE a = $1 OR b = 0",
          "DELETE FROM t WHERE a = $1 AND b = $2"}) {
        EXPECT_FALSE(set_statement(statement, TYPES, true)) << statement;
    }
}

// The syntax is in PostgreSQL's manual, section 8.15.6, "Array Input and Output Syntax".
TEST(SetStatement, quotes_every_text_in_an_array) {
    const std::vector<Value> expected{R"({"NULL","","a\"},\\"})", "{1,-2,3}"};
    EXPECT_EQ(column_arrays(
                  Executions{{"NULL", int64_t{1}}, {"", int64_t{-2}}, {R"(a"},\)", int64_t{3}}}),
              expected);
}

}  // namespace
}  // namespace otento::sql
