#include <fleet/cloud/variables.hpp>

#include <fmt/format.h>

namespace otento::cloud {

void Variables::read(const char* name, std::string& to) {
    if (auto value = environment_(name)) {
        to = *std::move(value);
    } else {
        missing_ += missing_.empty() ? name : std::string(", ") + name;
    }
}

void Variables::read_if_set(const char* name, std::string& to) const {
    to = environment_(name).value_or(std::move(to));
}

void Variables::record_invalid(const char* name, const std::string& from, const std::string& up_to,
                               const std::string& value) {
    invalid_ = fmt::format("{} must be a number from {} to {}, not {}", name, from, up_to, value);
}

std::string Variables::error() const {
    return missing_.empty() ? invalid_ : "required environment variables are not set: " + missing_;
}

}  // namespace otento::cloud
