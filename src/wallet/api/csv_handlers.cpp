// What administrators do with a table that a spreadsheet saved: add employees, pay wages.
#include <wallet/api/approval_handlers.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/money/csv.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using payments::Error;

constexpr std::string_view NAME_COLUMN[] = {"name", "Name", "氏名", "名前"};
constexpr std::string_view EMAIL_COLUMN[] = {"email",  "Email",  "E-Mail",
                                             "e-mail", "メール", "メールアドレス"};
constexpr std::string_view AMOUNT_COLUMN[] = {"amount", "Amount", "金額"};

/// Where a column stands that may have several names; -1: nowhere.
ptrdiff_t column_of(const money::Table& table, std::span<const std::string_view> names) {
    if (table.empty()) {
        return -1;
    }
    const auto found = std::ranges::find_if(table.front(), [&](const std::string& cell) {
        return std::ranges::find(names, cell) != names.end();
    });
    return found == table.front().end() ? -1 : found - table.front().begin();
}

std::string cell_of(const std::vector<std::string>& row, ptrdiff_t column) {
    return static_cast<size_t>(column) < row.size() ? row[static_cast<size_t>(column)]
                                                    : std::string();
}

/// Columns by their names, in any order.
HandlerResult import_people(Request& request) {
    const auto table = money::read_csv(request.value("table"));
    if (!table) {
        return Err(Error(Error::Kind::wrong, table.error()));
    }
    const ptrdiff_t name = column_of(*table, NAME_COLUMN);
    const ptrdiff_t email = column_of(*table, EMAIL_COLUMN);
    if (name < 0 || email < 0) {
        return Err(
            Error(Error::Kind::wrong, "the first line must name the columns name and email"));
    }
    for (size_t i = 1; i < table->size(); ++i) {
        const auto& row = (*table)[i];
        if (cell_of(row, name).empty() || cell_of(row, email).find('@') == std::string::npos) {
            return Err(Error(Error::Kind::wrong,
                             fmt::format("line {}: want a name and an email address; nobody was "
                                         "added",
                                         i + 1)));
        }
    }
    const uint64_t added = table->size() - 1;
    const auto admitted = sql::transact(request.database, [&]() -> payments::Outcome<void> {
        for (size_t i = 1; i < table->size(); ++i) {
            const auto& row = (*table)[i];
            TRY_VOID(payments::register_user(request.database, request.context.signer(),
                                             {.issuer = payments::IMPORT_ISSUER,
                                              .subject = cell_of(row, email),
                                              .name = cell_of(row, name),
                                              .email = cell_of(row, email)}));
        }
        return {};
    });
    TRY_VOID(admitted);
    TRY_VOID(note_deed(request, fmt::format("imported {} people", added)));
    jsonrpc::Writer out;
    return json(out.begin_object().key("people").number(added).end_object().take());
}

struct Wage {
    std::string user{};
    uint256 amount{};
};

/// All lines are sound, or the first one that is not is named and nobody gets anything.
payments::Outcome<std::vector<Wage>> read_payroll(const Request& request) {
    const auto table = money::read_csv(request.value("table"));
    if (!table) {
        return Err(Error(Error::Kind::wrong, table.error()));
    }
    const ptrdiff_t email = column_of(*table, EMAIL_COLUMN);
    const ptrdiff_t amount = column_of(*table, AMOUNT_COLUMN);
    if (email < 0 || amount < 0) {
        return Err(
            Error(Error::Kind::wrong, "the first line must name the columns email and amount"));
    }
    std::vector<Wage> out;
    for (size_t i = 1; i < table->size(); ++i) {
        const auto& row = (*table)[i];
        const auto value = money::parse_amount(cell_of(row, amount), request.context.coin.decimals);
        TRY(const auto users,
            request.database.run("SELECT id FROM people WHERE email = $1 AND active = 1",
                                     {cell_of(row, email)}));
        if (!value || users.size() != 1) {
            return Err(
                Error(Error::Kind::wrong,
                      fmt::format(
                          "line {}: {}; nobody was paid", i + 1,
                          !value ? value.error()
                          : users.empty()
                              ? "nobody has that email address"
                              : "several people have that email address: switch all but one off")));
        }
        out.push_back({.user = users[0].text(0), .amount = *value});
    }
    return out;
}

/// Each line is a wish of its own, so that a table that anybody sends again pays nobody twice.
HandlerResult pay_wages(Request& request) {
    const std::string idempotency_key = request.header("idempotency-key");
    if (idempotency_key.empty()) {
        return Err(Error(Error::Kind::wrong, "a payroll needs an Idempotency-Key"));
    }
    TRY(const std::vector<Wage> wages, read_payroll(request));
    uint256 total;
    for (const Wage& wage : wages) {
        total = total + wage.amount;
    }
    TRY(const bool alone, may_alone(request.database, total));
    if (!alone) {
        return Err(Error(Error::Kind::forbidden,
                         fmt::format("{} in all are above the limit of one administrator: lift it "
                                     "first, which needs a second one",
                                     money::format_amount(total, request.context.coin.decimals))));
    }
    bool again = false;
    for (size_t i = 0; i < wages.size(); ++i) {
        const payments::PaymentRequest wish{
            .kind = payments::Kind::mint,
            .users = {wages[i].user},
            .amount = wages[i].amount,
            .report_rejection = request.value("message"),
            .idempotency_key = fmt::format("{} {}", idempotency_key, i),
            .shared_by_admins = true};
        if (i == 0) {
            TRY(const auto before,
                payments::find_by_idempotency_key(request.database, request.caller(), wish));
            again = before.has_value();
        }
        TRY_VOID(payments::create_payment(request.database, request.context.signer(),
                                          request.context.coin, request.caller(), wish, uint256{}));
    }
    TRY_VOID(note_deed(request, fmt::format("paid {} people", wages.size())));
    jsonrpc::Writer out;
    out.begin_object();
    out.key("people").number(uint64_t{wages.size()});
    out.key("total").string(money::format_amount(total, request.context.coin.decimals));
    out.key("again").boolean(again);
    return json(out.end_object().take());
}

}  // namespace

void add_csv_routes(std::vector<Route>& out) {
    out.push_back({"POST",
                   "/api/admin/import",
                   Access::admin,
                   "Add employees from a table with the columns name and email",
                   {{"table", "CSV, as a spreadsheet saves it"}},
                   "how many there were",
                   import_people});
    out.push_back(
        {"POST",
         "/api/admin/payroll",
         Access::admin,
         "Make coins for many: a table with the columns email and amount",
         {{"table", "CSV, as a spreadsheet saves it"}, {"message", "For each of them", false}},
         "how many people, the sum, and whether that had been paid before. Needs an "
         "Idempotency-Key",
         pay_wages});
}

}  // namespace otento::api
