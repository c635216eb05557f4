// The result of one attempt to deliver a message.
#pragma once
#include <wallet/messages/ids.hpp>

#include <cstdint>
#include <string>

namespace otento::notify {

struct Attempt {
    enum class Status {
        sent,
        skipped,   ///< The message is no longer wanted, or the user has no address for it.
        failed,    ///< Another attempt would fail too.
        deferred,  ///< This message may succeed later, and others may succeed now.
        /// No message can reach the server now.
        unavailable,
    };

    Status status = Status::sent;
    Message error{};
    uint64_t retry_after_ms = 0;  ///< How long the server asked the wallet to wait.
};

}  // namespace otento::notify
