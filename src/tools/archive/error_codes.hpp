// Error codes for reading and writing an archive.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::archive {

inline constexpr ErrorCode ARCHIVE_LOCATION_INVALID{
    "ARCHIVE_LOCATION_INVALID",
    "The archive location, S3 endpoint or S3 region is invalid or missing.",
    "Pass a directory or s3://BUCKET/PREFIX as the archive location, and check the S3 endpoint and "
    "region."};

inline constexpr ErrorCode ARCHIVE_UNAVAILABLE{
    "ARCHIVE_UNAVAILABLE",
    "The directory or S3 bucket that holds the archive cannot be read or written.",
    "Check the archive's disk and permissions, or for S3 the network and the AWS credentials, then "
    "run the command again."};

inline constexpr ErrorCode ARCHIVE_NOT_FOUND{"ARCHIVE_NOT_FOUND",
                                             "There is no archive at the given location.",
                                             "Check the archive's directory path or S3 URL, and "
                                             "that the disk holding the archive is mounted."};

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
    "Check that the archive location and the nodes belong to the same chain. Use a separate "
    "archive location for each chain."};

inline constexpr ErrorCode ARCHIVE_GENESIS_REQUIRED{
    "ARCHIVE_GENESIS_REQUIRED",
    "The archive cannot be created because the chain's genesis document is unavailable, invalid or "
    "belongs to another chain.",
    "Pass the chain's genesis file with --genesis, or add otento to --http.api on the source."};

}  // namespace otento::archive
