#include <ledger/config/json_input.hpp>

#include <gtest/gtest.h>

namespace otento::config {
namespace {

Result<JsonDocument, Error> parse_document(std::string text) {
    return parse_json(std::move(text), {.name = "f.json"});
}

std::string document_error(std::string text) {
    const auto document = parse_document(std::move(text));
    return document ? "none" : document.error().message;
}

TEST(JsonInput, keeps_members_in_file_order_with_their_kinds) {
    const auto document = parse_document(
        R"({"b": [1, "x", null, true], "a": {"big": 1000000000000000000000000000}})");
    ASSERT_TRUE(document) << document.error().message;
    const JsonInput root = document->root();
    ASSERT_EQ(root.size(), 2u);
    const JsonInput list = *root.begin();
    EXPECT_EQ(list.key(), "b");
    std::vector<std::string> texts;
    for (const JsonInput entry : list) {
        texts.emplace_back(entry.text());
    }
    EXPECT_EQ(texts, (std::vector<std::string>{"1", "x", "null", "true"}));
    EXPECT_EQ(root.find("a")->find("big")->text(), "1000000000000000000000000000");
}

TEST(JsonInput, finds_names_in_any_case_and_of_several_the_last) {
    const auto document = parse_document(R"({"chainId": 1, "chainID": 2, "other": 3})");
    ASSERT_TRUE(document);
    EXPECT_EQ(document->root().find("chainid")->text(), "2");
    EXPECT_FALSE(document->root().find("chain"));
}

TEST(JsonInput, a_value_of_the_wrong_kind_is_named_with_its_place) {
    const auto document = parse_document("{\n  \"ä\": 1, \"config\": {\"x\": [0, [true]]}\n}");
    ASSERT_TRUE(document);
    const JsonInput list = *document->root().find("config")->find("x");
    EXPECT_EQ(list.want(JsonKind::object).error().message,
              "f.json: line 2, column 27: config.x: expected an object, got a list");
    EXPECT_EQ((*list.begin()).error("odd").message, "f.json: line 2, column 28: config.x[0]: odd");
    EXPECT_EQ(document->root().error("odd").message, "f.json: line 1, column 1: odd");
    const auto entries = parse_document("[1,\n2]");
    ASSERT_TRUE(entries);
    auto second = entries->root().begin();
    ++second;
    EXPECT_EQ((*second).error("odd").message, "f.json: line 2, column 1: entry 2: odd");
}

TEST(JsonInput, names_the_place_and_the_cause_of_a_fault) {
    const std::pair<const char*, const char*> FAULTS[] = {
        {"", "f.json: line 1, column 1: the file is empty"},
        {" \n", "f.json: line 1, column 1: the file is empty"},
        {"{\"a\": 1\n \"b\": 2}", "f.json: line 1, column 8: a: expected a comma or '}'"},
        {"{\"a\": 1,\n}", "f.json: line 2, column 1: a: unexpected comma before '}'"},
        {"[1,]", "f.json: line 1, column 4: entry 1: unexpected comma before ']'"},
        {"[,1]", "f.json: line 1, column 2: entry 1: unexpected comma"},
        {"{\"a\": 1,, \"b\": 2}", "f.json: line 1, column 9: unexpected comma"},
        {"{\"a\" 1}", "f.json: line 1, column 6: a: expected a colon, found '1' without quotes"},
        {"{a: 1}",
         "f.json: line 1, column 2: expected a name in double quotes, found 'a' without quotes"},
        {"{'a': 1}", "f.json: line 1, column 2: expected a name in double quotes, found '''"},
        {"{\"a\": 1 // one\n}",
         "f.json: line 1, column 9: a: JSON does not allow comments: remove this one"},
        {"# one\n{}", "f.json: line 1, column 1: JSON does not allow comments: remove this one"},
        {"{\"a\": 0x10}",
         "f.json: line 1, column 7: a: 0x10 is not a valid JSON number: put it in quotes"},
        {"{\"a\": 007}",
         "f.json: line 1, column 7: a: 007 is not a valid JSON number: put it in quotes"},
        {"{\"a\": True}", "f.json: line 1, column 7: a: True must be written true"},
        {"{\"a\": yes}",
         "f.json: line 1, column 7: a: expected a value, found 'yes' without quotes"},
        {"{\"a\": \"x}\n",
         "f.json: line 1, column 7: a: the closing quote is missing on this line"},
        {"{\"a\": \"C:\\Users\"}",
         "f.json: line 1, column 10: a: a backslash inside a string must be escaped as \\\\"},
        {"{\"a\": {\"b\": 1}",
         "f.json: line 1, column 15: a: the text ends here: expected a comma or '}'"},
        {"{\"a\": 1}}", "f.json: line 1, column 9: unmatched '}'"},
        {"{} {}", "f.json: line 1, column 4: unexpected text after the JSON value: '{'"},
        // A Japanese keyboard, a word processor, a web page.
        {"{\"a\"：1}",
         "f.json: line 1, column 5: a: expected a colon, found '：', the full-width form of ':'"},
        {"{\"a\": 1、\"b\": 2}",
         "f.json: line 1, column 8: a: expected a comma or '}', found '、' instead of ','"},
        {"{“a”: 1}",
         "f.json: line 1, column 2: expected a name in double quotes, found '“' instead of '\"'"},
        {"{\"a\":\u00a01}",
         "f.json: line 1, column 6: a: expected a value, found a no-break space (U+00A0)"},
        {"{\"a\": １２}",
         "f.json: line 1, column 7: a: expected a value, found '１', the full-width form of '1'"},
    };
    for (const auto& [text, message] : FAULTS) {
        EXPECT_EQ(document_error(text), message) << text;
    }
}

TEST(JsonInput, what_a_message_quotes_is_no_command_to_the_terminal) {
    const auto document = parse_document("{\"\u009b2J\": 1}");
    ASSERT_TRUE(document);
    EXPECT_EQ((*document->root().begin()).error("x").message,
              "f.json: line 1, column 9: \\u009b2J: x");
}

TEST(JsonInput, bounds_the_depth) {
    const auto nested = [](size_t depth) {
        return std::string(depth, '[') + std::string(depth, ']');
    };
    EXPECT_TRUE(parse_document(nested(JSON_DEPTH_MAX)));
    EXPECT_NE(document_error(nested(JSON_DEPTH_MAX + 1)).find("nested deeper than 32 levels"),
              std::string::npos);
    EXPECT_FALSE(parse_document(nested(100'000)));
}

TEST(JsonInput, finds_a_fault_wherever_the_parser_refuses) {
    // Every beginning of a document, the document without one of its characters, and with one too
    // many.
    const std::string whole =
        R"({"a": [1, -2.5e3, "x\"y\u00e9\ud83d\ude00"], "b": {"c": null, "d": true}})";
    const auto agree = [](const std::string& text) {
        EXPECT_EQ(parse_document(text).has_value(), !json_fault(text, {.name = ""})) << text;
    };
    for (size_t i = 0; i <= whole.size(); ++i) {
        agree(whole.substr(0, i));
        agree(whole.substr(0, i) + whole.substr(std::min(i + 1, whole.size())));
        for (const char* more : {",", "\"", "}", "\\", "\n", "0"}) {
            agree(whole.substr(0, i) + more + whole.substr(i));
        }
    }
}

}  // namespace
}  // namespace otento::config
