#include <wallet/social/hidden_posts.hpp>

#include <fmt/format.h>

namespace otento::social {

Outcome<bool> is_message_hidden(sql::Database& database, const std::string& transaction) {
    static const std::string STATEMENT = fmt::format(SELECT_HIDDEN, "$1");
    TRY(const auto rows, database.run(STATEMENT, {transaction}));
    return !rows.empty();
}

}  // namespace otento::social
