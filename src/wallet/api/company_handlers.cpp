// Handlers for the company's settings and for uploaded pictures.
#include <wallet/api/routes.hpp>

#include <common/jsonrpc/response.hpp>
#include <wallet/payments/approval_limit.hpp>
#include <wallet/payments/audit_log.hpp>
#include <wallet/payments/company.hpp>
#include <wallet/payments/images.hpp>
#include <wallet/payments/user_text.hpp>

#include <fmt/format.h>

#include <charconv>

namespace otento::api {
namespace {

using payments::Company;
using payments::LeaverBalance;

net::HttpResponse company_response(const Company& company) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("coinName").string(company.coin_name);
    out.key("logo").string(payments::image_url(company.logo));
    out.key("color").string(company.color);
    out.key("timeZone").string(company.time_zone);
    out.key("language").string(to_string(company.language));
    out.key("leaverBalance")
        .string(company.leaver_balance == LeaverBalance::burn ? "burn" : "keep");
    out.key("leaverGraceDays").number(company.leaver_grace_days);
    out.key("values").begin_array();
    for (const payments::CompanyValue& value : company.values) {
        out.begin_object().key("id").string(value.id);
        out.key("name").string(value.name).key("nameJa").string(value.name_ja).end_object();
    }
    return json(out.end_array().end_object().take());
}

HandlerResult get_company(Request& request) {
    TRY(const Company company, payments::read_company(request.database, request.context.coin));
    return company_response(company);
}

/// Parses an element of the field `values`, which is an ID and two names separated by tabs.
payments::CompanyValue parse_company_value(std::string_view text) {
    const auto next = [&] {
        const std::string_view part = text.substr(0, text.find('\t'));
        text.remove_prefix(std::min(text.size(), part.size() + 1));
        return std::string(payments::trim_spaces(part));
    };
    payments::CompanyValue out{.id = next(), .name = next(), .name_ja = next()};
    out.name = out.name.empty() && out.name_ja.empty() ? out.id
               : out.name.empty()                      ? out.name_ja
                                                       : out.name;
    return out;
}

Outcome<void> apply_company_field(const Request& request, std::string_view name,
                                            const std::string& value, Company& company) {
    if (name == "coinName") {
        company.coin_name = payments::trim_spaces(value);
    } else if (name == "color") {
        company.color = value;
    } else if (name == "timeZone") {
        company.time_zone = value;
    } else if (name == "logo") {
        TRY(company.logo,
            payments::replace_image(request.database, "company", company.logo, value));
    } else if (name == "values") {
        company.values.clear();
        for (const std::string& text : request.list) {
            company.values.push_back(parse_company_value(text));
        }
    } else if (name == "leaverGraceDays") {
        const char* const end = value.data() + value.size();
        const auto parsed = std::from_chars(value.data(), end, company.leaver_grace_days);
        if (parsed.ec != std::errc() || parsed.ptr != end || company.leaver_grace_days > 3'650) {
            return fail(INVALID_REQUEST, "the grace period must be 0 to 3650 days");
        }
    } else if (name == "language") {
        const auto language = language_from(value);
        if (!language) {
            return fail(INVALID_REQUEST, "the language must be en or ja");
        }
        company.language = *language;
    } else if (value == "keep" || value == "burn") {
        company.leaver_balance = value == "burn" ? LeaverBalance::burn : LeaverBalance::keep;
    } else {
        return fail(INVALID_REQUEST, "the field 'leaverBalance' must be keep or burn");
    }
    return {};
}

HandlerResult post_company(Request& request) {
    return payments::transact_as_admin(request.database, [&]() -> HandlerResult {
        TRY(Company company, payments::read_company(request.database, request.context.coin));
        std::vector<std::string> changes;
        for (const auto& [name, value] : request.values) {
            TRY_VOID(apply_company_field(request, name, value, company));
            changes.push_back(
                name == "logo" || name == "values" ? name : fmt::format("{}={}", name, value));
        }
        TRY_VOID(payments::write_company(request.database, company));
        TRY_VOID(payments::record_audit_event(
            request.database, request.caller(),
            msg::changed_settings({.changes = fmt::join(changes, ", ")})));
        return get_company(request);
    });
}

HandlerResult get_image(Request& request) {
    TRY(auto image, payments::find_image(request.database, request.value("id")));
    if (!image) {
        return fail(ROUTE_NOT_FOUND, msg::picture_not_found());
    }
    return net::HttpResponse{.content_type = std::move(image->media_type),
                             .body = std::move(image->content),
                             .headers = {{"Cache-Control", "private, max-age=31536000, immutable"},
                                         {"X-Content-Type-Options", "nosniff"}}};
}

}  // namespace

void add_company_routes(std::vector<Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/company",
                   .access = Access::anonymous,
                   .description = "Get the company's settings",
                   .response_description =
                       "The coin's name, logo and color, the company's values, time zone "
                       "and default language, and what happens to a leaver's coins.",
                   .handler = get_company});
    out.push_back(
        {.method = "POST",
         .path = "/api/admin/company",
         .access = Access::admin,
         .description = "Change the company's settings; absent fields keep their values",
         .fields = {{"coinName", "The name that pages show; empty for the contract's name", false},
                    {"logo", "A PNG, JPEG or WebP file of up to 45,000 bytes in base64, or empty",
                     false},
                    {"color", "The accent color as #rrggbb, or empty", false},
                    {"timeZone", "An IANA time zone, such as Asia/Tokyo", false},
                    {"language", "The default language: en or ja", false},
                    {"leaverBalance", "What happens to the coins of a disabled user: keep or burn",
                     false},
                    {"leaverGraceDays", "The number of days after which those coins are burned",
                     false},
                    {"values",
                     "Up to 12 company values. Each has an ID, an English name and a Japanese "
                     "name, separated by tabs",
                     false, true}},
         .response_description = "The new settings.",
         .handler = post_company});
    out.push_back({.method = "GET",
                   .path = "/api/image",
                   .access = Access::anonymous,
                   .description = "Get an uploaded picture",
                   .fields = {{"id", "The picture's ID, which cannot be guessed"}},
                   .response_description = "The PNG, JPEG or WebP file.",
                   .handler = get_image,
                   .content_type = "image/*"});
}

}  // namespace otento::api
