#include <wallet/api/openapi.hpp>

#include <common/jsonrpc/response.hpp>
#include <wallet/api/access.hpp>
#include <wallet/api/dispatch.hpp>
#include <wallet/api/features.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/chat/feature.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/endpoints/feature.hpp>
#include <wallet/history/feature.hpp>
#include <wallet/payroll/feature.hpp>
#include <wallet/store/schema.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <set>

namespace otento::endpoints {
namespace {

using namespace api;

const bool INSTALLED =
    (install_features({feature(), history::feature(), payroll::feature(), chat::feature()}), true);

TEST(OpenApi, describes_every_route_and_its_fields) {
    const auto document = jsonrpc::parse(openapi_document());
    ASSERT_TRUE(document);
    const auto paths = document->root().find("paths");
    ASSERT_TRUE(paths);
    for (const Route& route : routes()) {
        const auto path = paths->find(route.path);
        ASSERT_TRUE(path) << route.path;
        const auto operation = path->find(route.method == "GET" ? "get" : "post");
        ASSERT_TRUE(operation) << route.path;
        EXPECT_EQ(jsonrpc::text_of(*operation, "summary"), route.summary);
        if (route.method == "GET") {
            EXPECT_EQ(operation->find("parameters")->size(), route.fields.size());
        }
    }
}

TEST(Context, polls_a_deferred_response_until_it_is_sent) {
    Context context({}, {});
    const auto database = *sql::open_database(":memory:");
    int polls = 0;
    context.defer(1'000'000, [&](sql::Database&, bool) { return ++polls == 3; });
    context.poll_waiters(*database, false);
    EXPECT_EQ(polls, 1) << "a new waiter is polled immediately";
    context.poll_waiters(*database, false);
    EXPECT_EQ(polls, 1);
    for (int i = 0; i < 4; ++i) {
        context.poll_waiters(*database, true);
    }
    EXPECT_EQ(polls, 3);
    bool last = false;
    context.defer(0, [&](sql::Database&, bool timed_out) {
        last = timed_out;
        return false;
    });
    context.poll_waiters(*database, false);
    EXPECT_TRUE(last);
}

TEST(OpenApi, documents_every_error_code) {
    const auto document = jsonrpc::parse(openapi_document());
    const auto code = document->root()
                          .find("components")
                          ->find("schemas")
                          ->find("Error")
                          ->find("properties")
                          ->find("code");
    std::set<std::string_view> listed;
    for (const jsonrpc::Value name : jsonrpc::elements_of(*code, "enum")) {
        listed.insert(name.text());
    }
    EXPECT_EQ(listed.size(), error_statuses().size());
    for (const ErrorStatus& error : error_statuses()) {
        EXPECT_TRUE(listed.contains(error.code.name)) << error.code.name;
        EXPECT_NE(jsonrpc::text_of(*code, "description").find(error.code.meaning),
                  std::string_view::npos);
    }
}

/// Dispatches requests in process, against a SQLite database and without any blockchain node.
class ApiTest : public ::testing::Test {
  protected:
    /// The credentials that a request carries.
    struct Client {
        std::string id{};
        std::string cookie{};
        std::string csrf{};
        std::string token{};
    };

    ApiTest() {
        std::string pattern = std::filesystem::temp_directory_path() / "otento-api-XXXXXX";
        folder = mkdtemp(pattern.data());
        const Settings settings{
            .database = folder + "/wallet.db",
            .signer = std::make_shared<custody::LocalSigner>(
                Hash{}, custody::PolicyOptions{.chain_id = 1337, .user_daily_limit = 1'000},
                clock)};
        database = *sql::open_database(settings.database);
        EXPECT_TRUE(users::prepare_tables(*database));
        context = std::make_unique<Context>(settings, store::Coin{.symbol = "SUN"});
        admin = log_in("Aoi", users::Role::admin);
        user = log_in("Emi", users::Role::user);
    }
    ~ApiTest() override {
        context.reset();
        database.reset();
        std::filesystem::remove_all(folder);
    }

    Client log_in(const std::string& name, users::Role role) {
        const auto account = *accounts::register_user(
            *database, context->signer(),
            {.issuer = "demo", .subject = name, .name = name, .role = role});
        const std::string token = *users::begin_session(*database, account);
        return {.id = account.id,
                .cookie = "otento_session=" + token,
                .csrf = (*users::find_session(*database, token))->csrf};
    }
    /// Sends a POST if there is a body, or else a GET. Status 0 means that the response is
    /// deferred.
    net::HttpResponse send(const Client& client, const std::string& path,
                           const std::string& body = "", const std::string& key = "") {
        const auto response = std::make_shared<net::HttpResponse>(net::HttpResponse{.status = 0});
        const auto responded = std::make_shared<std::atomic<bool>>(false);
        dispatch(*context,
                 {.method = body.empty() ? "GET" : "POST",
                  .target = path,
                  .content_type = "application/json",
                  .body = body,
                  .remote = {},
                  .cookie = client.cookie,
                  .authorization = client.token.empty() ? "" : "Bearer " + client.token,
                  .own_headers = {{"csrf", client.csrf}, {"idempotency-key", key}}},
                 [response, responded](net::HttpResponse sent) {
                     *response = std::move(sent);
                     *responded = true;
                     responded->notify_all();
                 });
        if (body.empty() && !path.starts_with("/api/live")) {
            responded->wait(false);  // Another thread serves the routes that read the ledger.
        }
        return *response;
    }
    static std::string field(const net::HttpResponse& response, std::string_view name) {
        return std::string(jsonrpc::text_of(jsonrpc::parse(response.body)->root(), name));
    }
    /// Returns the status and code of an error response, such as "404 ROUTE_NOT_FOUND".
    static std::string error_of(const net::HttpResponse& response) {
        EXPECT_NE(field(response, "error"), "");
        return std::to_string(response.status) + " " + field(response, "code");
    }
    Client with_token(const Client& owner, const std::string& scope) {
        const std::string body = R"({"name":")" + scope + R"(","scopes":[")" + scope + R"("]})";
        return {.token = field(send(owner, "/api/tokens", body), "token")};
    }

    const SystemClock clock;
    std::string folder;
    std::unique_ptr<sql::Database> database;
    std::unique_ptr<Context> context;
    Client admin;
    Client user;
};

TEST_F(ApiTest, returns_codes_for_routing_and_access_errors) {
    EXPECT_EQ(error_of(send(user, "/api/missing")), "404 ROUTE_NOT_FOUND");
    EXPECT_EQ(error_of(send(user, "/api/payments")), "405 METHOD_NOT_ALLOWED");
    EXPECT_EQ(error_of(send({}, "/api/me")), "403 AUTHENTICATION_REQUIRED");
    EXPECT_EQ(error_of(send(user, "/api/audit")), "403 PERMISSION_DENIED");
    EXPECT_EQ(error_of(send({.cookie = user.cookie}, "/api/logout", "{}")),
              "403 INVALID_CSRF_TOKEN");
    EXPECT_EQ(error_of(send(with_token(user, "pay"), "/api/me")), "403 INSUFFICIENT_SCOPE");
    EXPECT_EQ(error_of(send({}, "/api/login", R"({"person":"x"})")), "403 DEMO_LOGIN_DISABLED");
    EXPECT_EQ(error_of(send({}, "/api/chat", "user_id=U1")), "403 INVALID_CHAT_SIGNATURE");
    EXPECT_EQ(error_of(send(user, "/api/tokens", R"({"name":"pay","scopes":["pay"]})")),
              "409 TOKEN_NAME_TAKEN");
}

TEST_F(ApiTest, returns_codes_for_payment_errors) {
    const auto bonus = [&](const std::string& to, const std::string& amount, const char* key) {
        return send(user, "/api/bonuses",
                    R"({"message":"x","to":")" + to + R"(","amount":")" + amount + R"("})", key);
    };
    EXPECT_EQ(error_of(send(user, "/api/bonuses", "{}")), "400 INVALID_REQUEST");
    EXPECT_EQ(error_of(bonus(admin.id, "1.000", "a")), "400 INVALID_AMOUNT");
    EXPECT_EQ(error_of(bonus(admin.id, "1", "")), "400 IDEMPOTENCY_KEY_REQUIRED");
    EXPECT_EQ(error_of(bonus(user.id, "1", "a")), "400 SELF_PAYMENT");
    EXPECT_EQ(error_of(bonus("unknown", "1", "a")), "404 USER_NOT_FOUND");
    EXPECT_EQ(error_of(bonus(admin.id, "11", "a")), "403 SIGNING_POLICY_VIOLATION");
    EXPECT_EQ(bonus(admin.id, "1", "a").status, 0u);
    EXPECT_EQ(error_of(bonus(admin.id, "2", "a")), "409 IDEMPOTENCY_KEY_REUSED");
    EXPECT_EQ(error_of(send(user, "/api/payment?id=x")), "404 PAYMENT_NOT_FOUND");
    EXPECT_EQ(error_of(send(user, "/api/me")), "503 CHAIN_UNAVAILABLE");
    ASSERT_TRUE(database->run("DROP TABLE entries"));
    EXPECT_EQ(error_of(send(user, "/api/history")), "503 DATABASE_ERROR");
}

TEST_F(ApiTest, returns_codes_for_administrator_errors) {
    EXPECT_EQ(error_of(send(admin, "/api/admin/import", R"({"table":"x"})")), "400 INVALID_CSV");
    EXPECT_EQ(error_of(send(admin, "/api/admin/user",
                            R"({"role":"user","person":")" + admin.id + R"("})")),
              "409 LAST_ADMINISTRATOR");
    EXPECT_EQ(field(send(admin, "/api/admin/limit", R"({"amount":"1"})"), "state"), "done");
    const auto proposal = send(admin, "/api/admin/limit", R"({"amount":"2"})");
    EXPECT_EQ(proposal.status, 202u);
    EXPECT_EQ(
        error_of(send(admin, "/api/admin/approve", R"({"id":")" + field(proposal, "id") + R"("})")),
        "403 SELF_APPROVAL");
    EXPECT_EQ(error_of(send(admin, "/api/admin/approve", R"({"id":"x"})")),
              "404 PROPOSAL_NOT_FOUND");
}

TEST_F(ApiTest, serves_deprecated_routes_like_the_standard_ones) {
    struct Case {
        std::string standard;
        std::string deprecated;
        std::string body;
        unsigned status;
    };
    const Case cases[] = {
        {"/api/admin/user", "/api/admin/person", R"({"person":")" + user.id + R"("})", 200},
        {"/api/admin/approve", "/api/admin/agree", R"({"id":"unknown"})", 404},
        {"/api/users", "/api/people", "", 200},
        {"/api/admin/users", "/api/admin/people", "", 200},
        {"/api/audit/events", "/api/audit/deeds", "", 200},
        {"/api/audit/rejections", "/api/audit/refusals", "", 200},
    };
    EXPECT_EQ(send(user, "/api/audit/deeds").status, 403u);
    const auto document = jsonrpc::parse(openapi_document());
    for (const Case& test : cases) {
        const auto standard = send(admin, test.standard, test.body);
        const auto deprecated = send(admin, test.deprecated, test.body);
        EXPECT_EQ(standard.status, test.status) << test.standard;
        EXPECT_EQ(deprecated.status, test.status) << test.deprecated;
        EXPECT_EQ(deprecated.body, standard.body);
        EXPECT_NE(standard.body, "[]") << test.standard;
        const auto is_deprecated = [&](const std::string& path) {
            const auto methods = document->root().find("paths")->find(path);
            return methods->find(test.body.empty() ? "get" : "post")
                ->find("deprecated")
                .has_value();
        };
        EXPECT_FALSE(is_deprecated(test.standard));
        EXPECT_TRUE(is_deprecated(test.deprecated));
    }
}

TEST_F(ApiTest, accepts_office_as_an_alias_of_the_admin_scope) {
    for (const char* scope : {"admin", "office"}) {
        const Client program = with_token(admin, scope);
        EXPECT_EQ(send(program, "/api/admin/users").status, 200u) << scope;
        EXPECT_EQ(send(program, "/api/admin/people").status, 200u) << scope;
        EXPECT_EQ(error_of(send(program, "/api/users")), "403 INSUFFICIENT_SCOPE");
        EXPECT_EQ(error_of(send(with_token(user, scope), "/api/admin/users")),
                  "403 PERMISSION_DENIED");
    }
    const Client reader = with_token(admin, "read");
    EXPECT_EQ(error_of(send(reader, "/api/admin/users")), "403 INSUFFICIENT_SCOPE");
    EXPECT_EQ(error_of(send(reader, "/api/admin/people")), "403 INSUFFICIENT_SCOPE");
}

TEST_F(ApiTest, keeps_routes_that_grant_access_from_api_tokens) {
    const Client program{
        .token = field(
            send(admin, "/api/tokens", R"({"name":"all","scopes":["read","pay","bonus","admin"]})"),
            "token")};
    EXPECT_EQ(send(program, "/api/chat/links").status, 200u);
    for (const char* path : {"/api/chat/code", "/api/tokens"}) {
        EXPECT_EQ(error_of(send(program, path)), "403 INSUFFICIENT_SCOPE") << path;
    }
    for (const char* path :
         {"/api/tokens", "/api/admin/merge", "/api/admin/user-changes/approve"}) {
        EXPECT_EQ(error_of(send(program, path, "{}")), "403 INSUFFICIENT_SCOPE") << path;
    }
}

TEST_F(ApiTest, reads_fields_strictly) {
    const auto set_active = [&](const std::string& value) {
        return send(admin, "/api/admin/user",
                    R"({"person":")" + user.id + R"(","active":)" + value + "}");
    };
    EXPECT_EQ(error_of(set_active(R"("True")")), "400 INVALID_REQUEST");
    EXPECT_EQ(field(set_active("null"), "active"), "true");
    EXPECT_EQ(field(set_active("false"), "active"), "false");
    EXPECT_EQ(field(set_active(R"("true")"), "active"), "true");
    // Disabling the user has ended their session.
    EXPECT_EQ(error_of(send(user, "/api/users")), "403 AUTHENTICATION_REQUIRED");
    user = log_in("Emi", users::Role::user);
    for (const char* body :
         {R"({"name":null,"scopes":["read"]})", R"({"name":"a","scopes":[null]})",
          R"({"name":"\u0000","scopes":["read"]})",
          R"({"name":"a","scopes":["read"],"days":367})"}) {
        EXPECT_EQ(error_of(send(user, "/api/tokens", body)), "400 INVALID_REQUEST") << body;
    }
    EXPECT_EQ(error_of(send(user, "/api/users?find=%FF")), "400 INVALID_REQUEST");
    EXPECT_EQ(error_of(send(user, "/api/tokens", std::string(70'000, ' '))),
              "413 REQUEST_TOO_LARGE");
    EXPECT_EQ(send({}, "/api/chat", "ssl_check=1&token=x").status, 200u);
}

TEST_F(ApiTest, takes_company_values_as_objects_or_as_text_with_tabs) {
    const auto response =
        send(admin, "/api/admin/company",
             R"({"values":[{"id":"a","name":"\"A\"","names":{"ja":"あ"}},"b\tB\tび"]})");
    EXPECT_TRUE(response.body.contains(
        R"("values":[{"id":"a","name":"\"A\"","names":{"ja":"あ"},"nameJa":"あ"},)"
        R"({"id":"b","name":"B","names":{"ja":"び"},"nameJa":"び"}])"))
        << response.body;
}

TEST_F(ApiTest, loses_no_name_of_a_company_value) {
    const auto save = [&](const std::string& members) {
        return send(admin, "/api/admin/company", R"({"values":[{"id":"a",)" + members + "}]}");
    };
    EXPECT_TRUE(save(R"("nameJa":"あ")").body.contains(R"("names":{"ja":"あ"})"));
    EXPECT_TRUE(save(R"("name":null)").body.contains(R"("name":"a")"));
    EXPECT_EQ(save(R"("nameJa":"あ","names":{"ja":"い"})").status, 400u);
    EXPECT_EQ(save(R"("title":"A")").status, 400u);
}

TEST_F(ApiTest, rejects_writes_on_the_connection_of_a_get) {
    database->allow_writes(false);
    EXPECT_TRUE(database->run("SELECT 1 FROM people"));
    EXPECT_FALSE(database->run("UPDATE people SET name = ''"));
    EXPECT_FALSE(database->begin());
}

TEST_F(ApiTest, says_when_more_users_follow) {
    const auto first = jsonrpc::parse(send(admin, "/api/admin/users?limit=1").body);
    const std::string next(jsonrpc::text_of(*first->root().begin(), "next"));
    const auto second = jsonrpc::parse(send(admin, "/api/admin/users?limit=1&after=" + next).body);
    EXPECT_EQ(jsonrpc::text_of(*second->root().begin(), "name"), "Emi");
    EXPECT_EQ(jsonrpc::text_of(*second->root().begin(), "next"), "");
}

TEST_F(ApiTest, counts_every_rejection_of_a_flood) {
    for (int i = 0; i < 50; ++i) {
        send({.token = "guessed"}, "/api/users");
    }
    ASSERT_TRUE(flush_rejections(*context, *database));
    EXPECT_EQ(database->run("SELECT sum(count) FROM incidents")->at(0).number(), 50);
}

TEST_F(ApiTest, rejects_a_user_who_exceeds_the_rate_limit) {
    // One request at the end of time uses up the user's rate until then.
    ASSERT_TRUE(context->access.rate_limiter.admit(user.id, 1, UINT64_MAX / 2));
    const auto response = send(user, "/api/users");
    EXPECT_EQ(error_of(response), "429 RATE_LIMITED");
    EXPECT_EQ(std::ranges::count(response.headers, "Retry-After",
                                 [](const auto& pair) { return pair.first; }),
              1);
    EXPECT_EQ(send(admin, "/api/users").status, 200u);
}

TEST(RateLimiter, allows_a_burst_and_then_the_rate) {
    RateLimiter limiter;
    const auto admitted = [&](uint64_t second) {
        int count = 0;
        while (limiter.admit("jo", 100, second * NS_PER_SECOND)) {
            ++count;
        }
        return count;
    };
    EXPECT_EQ(admitted(50), 1'000);
    EXPECT_EQ(admitted(51), 100);
    EXPECT_TRUE(limiter.admit("jo", 0, 0));
}

TEST(AccessSettings, are_normalized_or_rejected) {
    const auto settings =
        check_access_settings({.login = {.first_admins = {"Jo@X"}, .domains = {"@X.example"}},
                               .chat_url = "https://chat.example"});
    EXPECT_EQ(settings->login.first_admins[0], "jo@x");
    EXPECT_EQ(settings->login.domains[0], "x.example");
    EXPECT_EQ(settings->chat_url, "https://chat.example/");
    EXPECT_FALSE(check_access_settings({.login = {.first_admins = {"jo"}}}));
    EXPECT_FALSE(check_access_settings({.login = {.domains = {"*.example"}}}));
    EXPECT_FALSE(check_access_settings({.chat_url = "chat.example"}));
}

}  // namespace
}  // namespace otento::endpoints
