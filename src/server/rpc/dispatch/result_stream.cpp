#include <server/rpc/dispatch/result_stream.hpp>

#include <common/base/logger.hpp>
#include <common/jsonrpc/envelope.hpp>

#include <exception>

namespace otento::rpc {
namespace {

constexpr ChunkSize FIRST_CHUNK = {.target = size_t{1} << 20, .max = size_t{4} << 20};
constexpr ChunkSize LATER_CHUNK = {.target = size_t{256} << 10, .max = size_t{4} << 20};
/// The size of all chunks while the response budget is exhausted.
constexpr ChunkSize CHUNK_UNDER_PRESSURE = {.target = size_t{128} << 10, .max = size_t{128} << 10};

/// Produces each chunk in a task of its own, so that no thread waits for the client.
class StreamedResponse final : public net::ResponseStream,
                               public std::enable_shared_from_this<StreamedResponse> {
  public:
    StreamedResponse(std::string_view method, Context context, Writer out, net::MemoryBudget budget)
        : method_(method),
          context_(std::move(context)),
          out_(std::move(out)),
          budget_(std::move(budget)),
          retained_(budget_, context_.stream->retained_bytes()) {
        context_.view.reset();
    }

    void next(net::DeliverChunk deliver) override {
        auto task = [self = shared_from_this(), deliver = std::move(deliver)] {
            deliver(self->produce());
        };
        if (context_.options.executor) {
            context_.options.executor(std::move(task));
        } else {
            task();
        }
    }

  private:
    net::Chunk produce() {
        try {
            const auto complete = write_chunk();
            if (!complete) {
                return failed(complete.error().message);
            }
            if (*complete) {
                jsonrpc::end_result(out_);
            }
            net::Chunk chunk{
                .status = *complete ? net::Chunk::Status::last : net::Chunk::Status::more,
                .text = out_.take()};
            chunk.text.shrink_to_fit();
            chunk.reservation = std::make_shared<net::Reservation>(budget_, chunk.text.capacity());
            return chunk;
        } catch (const std::exception& exception) {
            return failed(exception.what());
        }
    }

    Result<bool, Error> write_chunk() {
        if (const uint64_t timeout_ms = context_.options.request_timeout_ms; timeout_ms != 0) {
            context_.deadline_ns = context_.clock.monotonic_ns() + timeout_ms * 1'000'000;
        }
        context_.view = context_.backend.view();
        auto complete = context_.stream->write(
            context_, budget_.exhausted() ? CHUNK_UNDER_PRESSURE : LATER_CHUNK, out_);
        context_.view.reset();
        return complete;
    }

    [[nodiscard]] net::Chunk failed(std::string_view reason) const {
        logger::warn("rpc",
                     "a response failed after its first part was sent, so the connection is closed "
                     "method={} reason=\"{}\"",
                     method_, reason);
        return {.status = net::Chunk::Status::failed};
    }

    const std::string method_;
    Context context_;
    Writer out_;
    const net::MemoryBudget budget_;
    const net::Reservation retained_;
};

}  // namespace

ChunkSize first_chunk_size(const net::MemoryBudget& budget) {
    return budget.exhausted() ? CHUNK_UNDER_PRESSURE : FIRST_CHUNK;
}

std::shared_ptr<net::ResponseStream> continue_response(std::string_view method, Context context,
                                                       Writer out, net::MemoryBudget budget) {
    return std::make_shared<StreamedResponse>(method, std::move(context), std::move(out),
                                              std::move(budget));
}

}  // namespace otento::rpc
