// Handlers for the company's settings and for uploaded pictures.
#include <wallet/endpoints/handlers.hpp>

#include <common/jsonrpc/response.hpp>
#include <wallet/approvals/approval_limit.hpp>
#include <wallet/approvals/audit_log.hpp>
#include <wallet/users/company.hpp>
#include <wallet/users/images.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

namespace otento::endpoints {
namespace {

using users::Company;
using users::Setting;

struct ShownValue : users::CompanyValue {};
void describe(Output& out, const ShownValue& value) {
    const auto japanese = value.names.find("ja");
    out.type("CompanyValue").field("id", value.id).field("name", value.name);
    out.field("names", value.names, "The translations of the name, by language");
    out.field("nameJa", japanese == value.names.end() ? "" : japanese->second);
}

struct ShownCompany : Company {};
void describe(Output& out, const ShownCompany& company) {
    out.type("Company").field("logo", users::image_url(company.logo), "A path, or empty");
    out.field("language", company.language.code, "The default language");
    for (const Setting& setting : users::SETTINGS) {
        if (setting.number != nullptr) {
            out.field(setting.name, company.*setting.number, setting.description);
        } else if (setting.choices.empty()) {
            out.field(setting.name, company.*setting.text, setting.description);
        } else {
            out.field(setting.name, api::OneOf{company.*setting.text, setting.choices},
                      setting.description);
        }
    }
    out.field("values", api::views_of<ShownValue>(company.values));
}

Outcome<ShownCompany> get_company(Request& request) {
    TRY(Company company, users::read_company(request.database));
    company.coin_name = company.coin_name_or(request.context.coin);
    return ShownCompany{std::move(company)};
}

constexpr std::string_view VALUE_MEMBERS[] = {"id", "name", "names", "nameJa"};

/// Parses an element of the field `values`: an object, or an ID and two names separated by tabs.
Outcome<users::CompanyValue> parse_company_value(std::string_view text) {
    const auto trimmed = [](std::string_view part) {
        return std::string(users::trim_spaces(part));
    };
    const auto next = [&] {
        const std::string_view part = text.substr(0, text.find('\t'));
        text.remove_prefix(std::min(text.size(), part.size() + 1));
        return trimmed(part);
    };
    users::CompanyValue out;
    if (const auto json = jsonrpc::parse(std::string(text)); json && json->root().is_object()) {
        const jsonrpc::Value root = json->root();
        for (auto member = root.begin(); member != root.end(); ++member) {
            if (std::ranges::count(VALUE_MEMBERS, member.key()) == 0) {
                return fail(INVALID_REQUEST, msg::unknown_field({.name = member.key()}));
            }
        }
        out = {trimmed(jsonrpc::text_of(root, "id")), trimmed(jsonrpc::text_of(root, "name"))};
        for (const Language language : languages()) {
            out.names[std::string(language.code)] =
                trimmed(jsonrpc::text_of(root.find("names").value_or(root), language.code));
        }
        // A client may send back what it has read, with both forms of the Japanese name.
        const std::string japanese = trimmed(jsonrpc::text_of(root, "nameJa"));
        if (out.names["ja"].empty()) {
            out.names["ja"] = japanese;
        } else if (!japanese.empty() && japanese != out.names["ja"]) {
            return fail(INVALID_REQUEST, msg::value_names_differ());
        }
    } else {
        out = {.id = next(), .name = next(), .names = {{"ja", next()}}};
    }
    std::erase_if(out.names, [](const auto& entry) { return entry.second.empty(); });
    if (out.name.empty()) {
        out.name = out.names.empty() ? out.id : out.names.begin()->second;
    }
    return out;
}

struct CompanyChange : Input {
    std::optional<std::string> logo = change("logo", api::PICTURE_FIELD);
    std::string language = choice("language", "The default language", language_codes());
    std::optional<std::vector<std::string>> values = optional_list(
        "values",
        "Up to 12 company values: objects with id, name and names, or else strings with "
        "the ID, the name and the Japanese name, separated by tabs",
        api::Field::Type::objects);
    std::map<std::string_view, std::string> settings = read_settings();

    [[nodiscard]] std::map<std::string_view, std::string> read_settings() const {
        std::map<std::string_view, std::string> out;
        for (const Setting& one : users::SETTINGS) {
            if (one.number != nullptr) {
                if (const auto value = number(one.name, one.description, 0, one.max)) {
                    out[one.name] = std::to_string(*value);
                }
            } else if (one.choices.empty()) {
                if (const auto value = change(one.name, one.description)) {
                    out[one.name] = users::trim_spaces(*value);
                }
            } else if (auto value = choice(one.name, one.description, one.choices);
                       !value.empty()) {
                out[one.name] = std::move(value);
            }
        }
        return out;
    }
};

Outcome<ShownCompany> post_company(Request& request, const CompanyChange& in) {
    return approvals::transact_as_admin(request.database, [&]() -> Outcome<ShownCompany> {
        TRY(Company company, users::read_company(request.database));
        std::vector<std::string> changes;
        for (const auto& [name, value] : in.settings) {
            company.set(name, value);
            changes.push_back(fmt::format("{}={}", name, value));
        }
        if (!in.language.empty()) {
            company.language = language_from(in.language).value_or(Language{});
            changes.push_back("language=" + in.language);
        }
        if (in.logo) {
            TRY(company.logo,
                users::replace_image(request.database, "company", company.logo, *in.logo));
            changes.emplace_back("logo");
        }
        if (in.values) {
            company.values.clear();
            for (const std::string& text : *in.values) {
                TRY(company.values.emplace_back(), parse_company_value(text));
            }
            changes.emplace_back("values");
        }
        std::ranges::sort(changes);
        TRY_VOID(users::write_company(request.database, company));
        TRY_VOID(approvals::record_audit_event(
            request.database, request.caller(),
            msg::changed_settings({.changes = fmt::format("{}", fmt::join(changes, ", "))})));
        return get_company(request);
    });
}

struct ImageId : Input {
    std::string id = required("id", "The picture's ID, which cannot be guessed");
};

Outcome<net::HttpResponse> get_image(Request& request, const ImageId& in) {
    TRY(auto image, users::find_image(request.database, in.id));
    if (!image) {
        return fail(ROUTE_NOT_FOUND, msg::picture_not_found());
    }
    return net::HttpResponse{.content_type = std::move(image->media_type),
                             .body = std::move(image->content),
                             .headers = {{"Cache-Control", "private, max-age=31536000, immutable"},
                                         {"X-Content-Type-Options", "nosniff"}}};
}

}  // namespace

void add_company_routes(api::Routes& routes) {
    routes.get("/api/company", Access::anonymous, "company", get_company,
               "Get the company's settings");
    routes.post("/api/admin/company", Access::admin, "changeCompany", post_company,
                "Change the company's settings; absent fields keep their values");
    routes.get("/api/image", Access::anonymous, "image", get_image,
               "Get an uploaded PNG, JPEG or WebP picture", {.content_type = "image/*"});
}

}  // namespace otento::endpoints
