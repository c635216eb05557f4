// The codes of errors that prevent a node from starting. `otento` prints the code in square
// brackets at the end of its fatal message.
#pragma once

#include <common/base/error_code.hpp>

namespace otento::datadir {

inline constexpr ErrorCode START_FAILED{
    "START_FAILED", "The node could not start, for a reason that has no code of its own.",
    "Follow the advice in the node's error message."};
inline constexpr ErrorCode INVALID_CONFIGURATION{
    "INVALID_CONFIGURATION",
    "A flag, or a file that a flag names, is invalid or contradicts another flag.",
    "Correct the flag or file that the message names."};
inline constexpr ErrorCode RESOURCE_LIMIT{
    "RESOURCE_LIMIT",
    "The operating system does not allow the process enough open files or threads.",
    "Raise the process's limits, for example with ulimit or systemd's LimitNOFILE and TasksMax."};
inline constexpr ErrorCode DATADIR_UNUSABLE{
    "DATADIR_UNUSABLE",
    "The data directory is not set, cannot be created or written, or was written by GoQuorum.",
    "Check --datadir and the directory's owner. Import a GoQuorum chain into a new directory."};
inline constexpr ErrorCode DATADIR_IN_USE{
    "DATADIR_IN_USE", "Another process has locked the chain database or the Raft log.",
    "Stop the other process, or use a different data directory."};
inline constexpr ErrorCode KEY_UNUSABLE{
    "KEY_UNUSABLE",
    "The node key cannot be read or created, or an account in --unlock cannot be unlocked.",
    "Check the key file and the password file that the message names."};
inline constexpr ErrorCode GENESIS_UNUSABLE{
    "GENESIS_UNUSABLE",
    "The data directory has no genesis, or the genesis file is unreadable or invalid.",
    "Run otento init with a valid genesis file, or pass one with --genesis."};
inline constexpr ErrorCode GENESIS_MISMATCH{
    "GENESIS_MISMATCH",
    "The genesis file belongs to a different chain than the data directory or the log in etcd.",
    "Use the chain's own genesis file, or use a new data directory or etcd key."};
inline constexpr ErrorCode DISK_FAILED{"DISK_FAILED", "The node cannot read or write its files.",
                                       "Check the disk's free space, health and permissions."};
inline constexpr ErrorCode CHAIN_UNRECOVERABLE{
    "CHAIN_UNRECOVERABLE",
    "The chain database is damaged or too old, and neither the Raft log nor another member can "
    "replace it.",
    "Restore the data directory from a backup, or run otento restore."};
inline constexpr ErrorCode RAFT_LOG_DAMAGED{
    "RAFT_LOG_DAMAGED", "The Raft log is too damaged for the node to start.",
    "Remove the member and join it again with an empty data directory. If it is the only member, "
    "restore a backup."};
inline constexpr ErrorCode MEMBER_IDENTITY_INVALID{
    "MEMBER_IDENTITY_INVALID",
    "The node's Raft identity cannot be read, or the Raft log, the node key, the flags and "
    "static-nodes.json disagree about it.",
    "Start the node with the node key and the data directory that belong together."};
inline constexpr ErrorCode PORT_UNAVAILABLE{
    "PORT_UNAVAILABLE",
    "The node cannot listen on a port or IPC socket, usually because another process uses it.",
    "Stop the other process, or choose another address or port with the flags that the message "
    "names."};
inline constexpr ErrorCode JOIN_FAILED{
    "JOIN_FAILED",
    "The node does not know where its cluster is, or cannot join it with its present data and "
    "flags.",
    "Follow the advice in the node's error message, and check --join and static-nodes.json."};
inline constexpr ErrorCode ETCD_START_FAILED{
    "ETCD_START_FAILED",
    "etcd rejected the node's requests, or the log in etcd does not continue the node's chain.",
    "Follow the advice in the node's error message, and check the --order flags."};

}  // namespace otento::datadir
