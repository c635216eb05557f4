// Tests that one description of a request or response yields both its values and its schema.
#include <wallet/api/input.hpp>
#include <wallet/api/output.hpp>

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace otento::api {
namespace {

struct SampleInput : Input {
    uint256 price = amount("price", "");
    std::optional<bool> gift = flag("gift", "");
    std::optional<uint64_t> count = number("count", "", 1, 9);
    std::string size = choice("size", "", "s|m");
};

/// Returns the values of a request as text, or the name of its error code.
std::string parse_sample_input(const std::string& query_or_body) {
    std::vector<Field> fields;
    InputState description{.fields = &fields};
    std::ignore = SampleInput{{&description}};
    const net::HttpRequest http =
        query_or_body.starts_with('?')
            ? net::HttpRequest{"GET", "/" + query_or_body, "", "", ""}
            : net::HttpRequest{"POST", "/", "application/json", query_or_body, ""};
    const auto values = read_fields(http, fields, false);
    if (!values) {
        return std::string(values.error().code.name);
    }
    InputState state{.values = *values, .decimals = 2};
    const SampleInput in{{&state}};
    return state.error ? std::string(state.error->code.name)
                       : fmt::format("{} {} {}", in.price.to_decimal(), in.gift.value_or(false),
                                     in.count.value_or(0));
}

TEST(ApiInput, accepts_json_types_and_strings_and_rejects_invalid_values) {
    const std::pair<const char*, std::string_view> cases[] = {
        {R"({"price":1.5,"gift":true,"count":9})", "150 true 9"},
        {R"({"price":"1.5","gift":"true","count":"9"})", "150 true 9"},
        {"?price=1.5&gift=true&count=9", "150 true 9"},
        {R"({"price":"1","gift":null,"count":"","size":"m"})", "100 false 0"},
        {R"({"price":"1.555"})", INVALID_AMOUNT.name},
        {R"({"gift":true})", INVALID_REQUEST.name},
        {R"({"price":["1"]})", INVALID_REQUEST.name},
        {R"({"price":1,"gift":1})", INVALID_REQUEST.name},
        {R"({"price":1,"count":10})", INVALID_REQUEST.name},
        {R"({"price":1,"count":1.5})", INVALID_REQUEST.name},
        {R"({"price":1,"size":"xl"})", INVALID_REQUEST.name},
        {R"({"price":1,"color":"red"})", INVALID_REQUEST.name},
        {"?price=1&color=red", INVALID_REQUEST.name}};
    for (const auto& [request, expected] : cases) {
        EXPECT_EQ(parse_sample_input(request), expected) << request;
    }
}

struct SampleOutput {
    uint256 price{};
    std::vector<int> counts{};
    std::optional<bool> gift{};
    std::optional<std::string> note{};
};

void describe(Output& out, const SampleOutput& sample) {
    out.type("Sample").field("price", sample.price).field("counts", sample.counts);
    out.field("gift", sample.gift).optional("note", sample.note);
}

TEST(ApiOutput, writes_values_that_match_their_schema) {
    const Viewer viewer{.decimals = 2};
    EXPECT_EQ(Output(viewer).respond(SampleOutput{uint256(125), {1, 2}, true, "Hi"}).body,
              R"({"price":"1.25","counts":[1,2],"gift":true,"note":"Hi"})");
    EXPECT_EQ(Output(viewer).respond(SampleOutput{uint256(125)}).body,
              R"({"price":"1.25","counts":[],"gift":null})");
    Schemas schemas;
    EXPECT_EQ(Output(viewer, schemas).schema<SampleOutput>(),
              R"({"$ref":"#/components/schemas/Sample"})");
    EXPECT_EQ(schemas["Sample"],
              R"({"type":"object","properties":{"price":{"type":"string"},)"
              R"("counts":{"type":"array","items":{"type":"integer","format":"int64"}},)"
              R"("gift":{"anyOf":[{"type":"boolean"},{"type":"null"}]},"note":{"type":"string"}},)"
              R"("required":["price","counts","gift"]})");
}

}  // namespace
}  // namespace otento::api
