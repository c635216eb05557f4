// Feeds arbitrary bytes to the parsers of S3's XML responses.
#include <common/aws/s3_response.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const BytesView input(data, size);
    if (const auto list = aws::parse_list(input)) {
        for (const aws::S3Object& object : list->objects) {
            ASSERT(!object.key.empty());
        }
        ASSERT(!aws::parse_error(input).has_value());
    }
    return 0;
}
