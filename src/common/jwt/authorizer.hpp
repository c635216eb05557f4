// Which tokens open a door: signed by a known key, for this ledger, not out of date.
#pragma once

#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <common/jwt/keys.hpp>

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace otento::jwt {

struct Rules {
    /// The provider's name for itself; empty: any.
    std::string issuer = {};
    /// What a provider's token has to be made for. Without it a token for any other application of
    /// the same provider would do, so only a secret of our own goes without.
    std::string audience = {};
};

/// Thread-safe.
class Authorizer {
  public:
    /// Reads the keys, again when a token names one that is not known, at most once a minute. An
    /// error says why there are none.
    using KeySource = std::function<Result<Keys, std::string>()>;

    Authorizer(KeySource source, Rules rules, const Clock& clock);

    /// What is wrong with the keys at present; empty: nothing.
    [[nodiscard]] std::string trouble() const;

    /// @param authorization  The header's value: `Bearer TOKEN`.
    /// @return  Why it opens nothing; empty: it does.
    [[nodiscard]] std::string refusal(std::string_view authorization);

  private:
    struct Known {
        std::optional<Keys> keys;
        std::string trouble;
        uint64_t read_at_ns = 0;
    };

    void read_keys();
    /// True if they may be others now.
    bool read_keys_again();
    [[nodiscard]] Keys::Answer check(const Token& token) const;
    [[nodiscard]] std::string refusal_of(const Claims& claims) const;

    const KeySource source_;
    const Rules rules_;
    const Clock& clock_;
    Guarded<Known> known_;
};

}  // namespace otento::jwt
