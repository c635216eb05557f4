#include <wallet/payments/worker.hpp>

namespace otento::payments {

Outcome<bool> PaymentWorker::step() {
    indexer_.wait();
    TRY_VOID(indexer_.step());
    TRY_VOID(sender_.step());
    TRY(const Backlog backlog, read_backlog(database_));
    return backlog.count != 0;
}

}  // namespace otento::payments
