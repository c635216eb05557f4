// The file in which `otento restore` records the archive whose snapshot it restored, so that the
// node can fetch the history from there. It has three lines: location, S3 endpoint and S3 region.
#pragma once

#include <ledger/config/datadir.hpp>

#include <optional>
#include <string>

namespace otento::datadir {

struct ArchiveLocation {
    std::string location;    ///< A directory or s3://BUCKET/PREFIX.
    std::string endpoint{};  ///< Empty for the default.
    std::string region{};    ///< Empty for the default.
    friend bool operator==(const ArchiveLocation&, const ArchiveLocation&) = default;
};

/// Returns the file's content for `archive`. A relative directory becomes an absolute one.
[[nodiscard]] std::string print_restored_from(ArchiveLocation archive);
/// Returns the recorded archive, or nothing if there is no readable record.
[[nodiscard]] std::optional<ArchiveLocation> read_restored_from(const config::Datadir& datadir);

}  // namespace otento::datadir
