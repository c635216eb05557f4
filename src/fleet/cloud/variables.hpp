// Reads settings from environment variables and collects the errors.
#pragma once

#include <common/aws/credentials.hpp>

#include <charconv>
#include <string>

namespace otento::cloud {

class Variables {
  public:
    explicit Variables(const aws::Environment& environment) : environment_(environment) {}

    /// Stores the value of the required environment variable `name` in `to`. If the variable is not
    /// set, error() reports it.
    void read(const char* name, std::string& to);
    /// Stores the value of the optional environment variable `name` in `to`. Leaves `to` unchanged
    /// if the variable is not set.
    void read_if_set(const char* name, std::string& to) const;
    template <typename T>
    void read_number(const char* name, T& to, T from, T up_to) {
        const std::string value = environment_(name).value_or(std::to_string(to));
        const char* const end = value.data() + value.size();
        const auto [rest, error] = std::from_chars(value.data(), end, to);
        if (rest != end || error != std::errc() || to < from || to > up_to) {
            record_invalid(name, std::to_string(from), std::to_string(up_to), value);
        }
    }
    void read_port(const char* name, uint16_t& to) {
        read_number(name, to, uint16_t{1}, uint16_t{65535});
    }

    /// Returns a message that names all missing environment variables, or else one with an invalid
    /// value. Returns an empty string if there were no errors.
    [[nodiscard]] std::string error() const;

  private:
    void record_invalid(const char* name, const std::string& from, const std::string& up_to,
                        const std::string& value);

    const aws::Environment& environment_;
    std::string missing_;
    std::string invalid_;
};

}  // namespace otento::cloud
