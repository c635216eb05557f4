"""Runs scim2-tester against SCIM_URL with the bearer token SCIM_TOKEN, and prints its results as JSON."""

import json
import os

from httpx2 import Client
from scim2_client.engines.httpx2 import SyncSCIMClient
from scim2_tester import check_server

headers = {"Authorization": f"Bearer {os.environ['SCIM_TOKEN']}"}
with Client(base_url=os.environ["SCIM_URL"], headers=headers, timeout=60, trust_env=False) as http:
    results = check_server(SyncSCIMClient(http), seed=1)
print(json.dumps([{"id": result.id, "status": result.status.name, "reason": result.reason} for result in results]))
