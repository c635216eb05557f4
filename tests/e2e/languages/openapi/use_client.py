"""Pays, thanks and reads the history through the package wallet_client, which openapi-python-client has generated."""

import os
import time

from wallet_client import AuthenticatedClient, models
from wallet_client.api.default import create_post, history, pay, users

client = AuthenticatedClient(os.environ["WALLET_URL"], token=os.environ["WALLET_TOKEN"])


def until(request, accept):
    """Repeats a request until its result is accepted, and returns that result."""
    while True:
        result = request()
        assert not isinstance(result, models.Error), result
        if accept(result):
            return result
        time.sleep(0.05)


def finish(operation, body, key):
    result = until(
        lambda: operation.sync(client=client, body=body, idempotency_key=key), lambda r: r.state != "sending"
    )
    assert result.state == "done", result
    return result


colleague = users.sync(client=client, limit=1)[0]
payment = finish(pay, models.PayBody(to=colleague.id, amount="1.50", message="Tea"), "tea")
post = finish(create_post, models.CreatePostBody(to=[colleague.id], amount="1", message="Thanks"), "thanks")
bonus, transfer, *_ = until(lambda: history.sync(client=client), lambda entries: entries[0].post == post.id)
assert (bonus.to_id, bonus.message) == (colleague.id, "Thanks"), bonus
assert (transfer.transaction, transfer.amount) == (payment.transaction, "1.50"), transfer
