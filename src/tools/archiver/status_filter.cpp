#include <tools/archiver/status_filter.hpp>

namespace otento::archiver {

StatusOutputs StatusFilter::update(const Status& status, uint64_t now_ns) {
    const bool changed = status.state != state_ || (status.ahead != 0) != was_ahead_;
    const bool advanced = status.number != number_;
    const uint64_t interval_ns = (status.state == State::copying ? 2 : 60) * NS_PER_SECOND;
    // An error can last for hours with a different text each time, so new text is rate-limited.
    const bool due =
        (advanced || status.text != logged_text_) && now_ns - logged_ns_ >= interval_ns;
    const StatusOutputs out{.json = changed || advanced || status.code != code_,
                            .log = changed || due};
    if (out.log) {
        logged_ns_ = now_ns;
        logged_text_ = status.text;
    }
    state_ = status.state;
    code_ = status.code;
    number_ = status.number;
    was_ahead_ = status.ahead != 0;
    return out;
}

}  // namespace otento::archiver
