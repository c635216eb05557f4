// Gets AWS credentials from another program, in the format of the setting credential_process.
// https://docs.aws.amazon.com/sdkref/latest/guide/feature-process-credentials.html
#pragma once

#include <common/aws/credentials.hpp>

#include <chrono>
#include <vector>

namespace otento::aws {

/// Runs the program at the path `words[0]` without input, and returns the credentials that it
/// prints. An error quotes the program's error output, but never its standard output.
[[nodiscard]] Result<Credentials, std::string> run_credential_process(
    std::vector<std::string> words, const Clock& clock,
    std::chrono::milliseconds timeout = std::chrono::seconds(60));

/// Returns the path of the program `name` in the absolute directories of PATH, if it is there.
[[nodiscard]] std::optional<std::string> find_program(const Environment& environment,
                                                      std::string_view name);

}  // namespace otento::aws
