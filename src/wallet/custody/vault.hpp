// Keys of accounts as they lie in the database: sealed by AES-256-GCM under a master key, each
// bound to its owner.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <string>
#include <string_view>

namespace otento::custody {

class Vault {
  public:
    explicit Vault(const Hash& master) : master_(master) {}

    /// @param owner  Without the same one it does not open again.
    [[nodiscard]] std::string seal(const Hash& key, std::string_view owner) const;
    [[nodiscard]] Result<Hash, std::string> open(std::string_view sealed,
                                                 std::string_view owner) const;

  private:
    Hash master_;
};

}  // namespace otento::custody
