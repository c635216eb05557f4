// Why something is not done: a sentence for whoever asked, and what kind of no it is.
#pragma once

#include <common/base/result.hpp>
#include <wallet/sql/database.hpp>

#include <string>

namespace otento::payments {

struct Error {
    enum class Kind {
        wrong,      ///< As it was asked it makes no sense.
        forbidden,  ///< Not by that person.
        absent,     ///< There is no such thing.
        conflict,   ///< Something else has been done with that key already.
        trouble,    ///< Ours, or the ledger's: later it may go well.
    } kind = Kind::wrong;
    std::string text{};

    Error(Kind of, std::string why) : kind(of), text(std::move(why)) {}
    Error(sql::Failure failure) : kind(Kind::trouble), text(std::move(failure.text)) {}
};

template <typename T>
using Outcome = Result<T, Error>;

}  // namespace otento::payments
