// Error codes for reading and writing an archive.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::archive {

inline constexpr ErrorCode ARCHIVE_LOCATION_INVALID{
    "ARCHIVE_LOCATION_INVALID",
    "The archive location, S3 endpoint or S3 region is invalid or missing.",
    "Pass a directory or s3://BUCKET/PREFIX, and check the endpoint and region."};

inline constexpr ErrorCode ARCHIVE_UNAVAILABLE{
    "ARCHIVE_UNAVAILABLE",
    "The directory or S3 bucket that holds the archive cannot be read or written.",
    "Check the disk, the network, the credentials and the permissions, then try again."};

inline constexpr ErrorCode ARCHIVE_NOT_FOUND{"ARCHIVE_NOT_FOUND",
                                             "There is no archive at the given location.",
                                             "Check the location and that its disk is mounted."};

inline constexpr ErrorCode ARCHIVE_DAMAGED{
    "ARCHIVE_DAMAGED", "A file of the archive is missing or corrupt.",
    "Run 'otento archive --repair' against a running node. If no node has the blocks, restore the "
    "intact part with --to-block."};

inline constexpr ErrorCode ARCHIVE_FORMAT_UNSUPPORTED{
    "ARCHIVE_FORMAT_UNSUPPORTED",
    "The archive has a newer format than this version of Otento reads.", "Upgrade Otento."};

inline constexpr ErrorCode ARCHIVE_WRONG_CHAIN{
    "ARCHIVE_WRONG_CHAIN",
    "The archive location holds data of another chain than that of the node or data directory.",
    "Check the location and the nodes. Use a separate location for each chain."};

inline constexpr ErrorCode ARCHIVE_GENESIS_REQUIRED{
    "ARCHIVE_GENESIS_REQUIRED",
    "The archive cannot be created because the chain's genesis document is unavailable, invalid or "
    "belongs to another chain.",
    "Pass the chain's genesis file with --genesis, or add otento to --http.api on the source."};

}  // namespace otento::archive
