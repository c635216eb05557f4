"""Schemathesis hooks that give requests the IDs of existing objects, and log the operations that succeed."""

import collections
import json
import os

import schemathesis

# The fields of a valid request, by operation.
VALID = json.loads(os.environ["VALID_FIELDS"])
KEPT_USERS = os.environ["KEPT_USERS"].split()
calls = collections.Counter()


@schemathesis.hook
def before_call(context, case, **kwargs):
    name = case.operation.definition.raw["operationId"]
    fields = case.query if case.operation.method.upper() == "GET" else case.body
    if not isinstance(fields, dict):
        fields = {}
    calls[name] += 1
    # Every other request keeps its generated values.
    if calls[name] % 2:
        fields.update(VALID.get(name, {}))
        case.headers["Idempotency-Key"] = f"{name}-{calls[name]}"
    # The wallet must never contact a generated URL.
    for key in fields.keys() & {"url", "response_url"}:
        fields[key] = os.environ["RECEIVER_URL"]
    # Schemathesis reuses IDs from responses, and must not disable, demote or merge its own account or the recipient's.
    if name in ("changeUser", "changePerson", "mergeUsers"):
        fields.update({key: "" for key, value in fields.items() if value in KEPT_USERS})


@schemathesis.hook
def after_call(context, case, response):
    # Schemathesis also tries the methods that a route lacks.
    if response.status_code < 300 and case.method.upper() == case.operation.method.upper():
        with open("succeeded", "a") as log:
            print(case.operation.definition.raw["operationId"], file=log)
