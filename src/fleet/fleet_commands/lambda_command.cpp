#include <fleet/fleet_commands/cloud_commands.hpp>

#include <fleet/cloud/aws_fleet.hpp>
#include <fleet/cloud/lambda.hpp>

#include <fmt/core.h>

namespace otento::fleet_commands {

Result<void, std::string> run_lambda(const StopSignal& stop) {
    const aws::Environment environment = aws::process_environment();
    const auto api = environment("AWS_LAMBDA_RUNTIME_API");
    if (!api) {
        return Err(
            std::string("AWS_LAMBDA_RUNTIME_API is not set: this command runs only inside AWS "
                        "Lambda; see docs/how-to/deploy-on-aws.md"));
    }
    TRY(const cloud::FleetSettings settings, cloud::read_settings(environment));
    const SystemClock clock;
    const auto http = aws::make_http();
    aws::CredentialSource credentials(environment, clock, *http);
    cloud::AwsFleet fleet(settings, environment, stop.pause_ms, credentials, *http, clock);
    // Lambda freezes the process while it waits for an event, so the wait must not time out.
    constexpr uint32_t NO_TIMEOUT_S = 1U << 30;
    const auto runtime = aws::make_http({.stall_timeout_s = NO_TIMEOUT_S});
    return Err(cloud::serve_lambda(*api, *runtime, [&](std::string_view) {
        const cloud::Outcome outcome = fleet.step();
        fmt::print("{}\n", cloud::to_log_line(outcome));
        std::fflush(stdout);
        return Result<std::string, std::string>(cloud::to_json(outcome));
    }));
}

}  // namespace otento::fleet_commands
