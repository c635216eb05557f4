// libcurl starts once in a process. For whoever else uses it.
#pragma once

namespace otento::net {

/// False: it does not start, and nothing of it may be called.
[[nodiscard]] bool init_curl_once();

}  // namespace otento::net
