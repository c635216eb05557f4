"""Tests web3.py against RPC_URL and WS_URL. The working directory holds Counter.abi and Counter.bin."""

import asyncio
import os
import time
import unittest
from pathlib import Path

from web3 import AsyncWeb3, Web3, WebSocketProvider
from web3.exceptions import ContractLogicError, ExtraDataLengthError
from web3.middleware import ExtraDataToPOAMiddleware, SignAndSendRawMiddlewareBuilder

SENDS = 50
EVENTS = 5
TIMEOUT_S = 60


class Web3PyTest(unittest.TestCase):
    def setUp(self):
        """Deploys a counter from a new account."""
        self.w3 = Web3(Web3.HTTPProvider(os.environ["RPC_URL"], exception_retry_configuration=None))
        account = self.w3.eth.account.create()
        self.w3.middleware_onion.inject(SignAndSendRawMiddlewareBuilder.build(account), layer=0)
        self.w3.middleware_onion.inject(ExtraDataToPOAMiddleware, layer=0)
        self.sender = account.address
        self.options = {"from": self.sender}
        if os.environ["CHAIN"] == "imported":
            self.options["gasPrice"] = self.w3.eth.gas_price
        contract = self.w3.eth.contract(abi=Path("Counter.abi").read_text(), bytecode=Path("Counter.bin").read_text())
        self.counter = contract(address=self.wait(contract.constructor().transact(self.options)).contractAddress)

    def wait(self, transaction_hash):
        return self.w3.eth.wait_for_transaction_receipt(transaction_hash, TIMEOUT_S, poll_latency=0.02)

    def add(self, amount, **options):
        return self.counter.functions.add(amount).transact(self.options | options)

    def test_consecutive_sends_take_the_pending_nonce_and_are_found_at_once(self):
        for nonce in range(1, SENDS + 1):
            transaction_hash = self.add(1, gas=100_000)
            self.assertEqual(self.w3.eth.get_transaction(transaction_hash).nonce, nonce)
        self.wait(transaction_hash)
        self.assertEqual(self.counter.functions.value().call(), SENDS)

    def test_reads_after_a_receipt_include_the_transaction(self):
        for value in range(1, EVENTS + 1):
            receipt = self.wait(self.add(1))
            self.assertEqual(self.counter.functions.value().call(), value)
            self.assertEqual(self.w3.eth.get_block(receipt.blockNumber).hash, receipt.blockHash)
            [event] = self.counter.events.Counted.get_logs(from_block=receipt.blockNumber)
            self.assertEqual(dict(event.args), {"sender": self.sender, "value": value})

    def test_filters_deliver_each_event_and_block_once(self):
        event_filter = self.counter.events.Counted.create_filter(from_block="latest")
        block_filter = self.w3.eth.filter("latest")
        values, hashes, receipts = [], [], []

        def poll():
            values.extend(event.args.value for event in event_filter.get_new_entries())
            hashes.extend(block_filter.get_new_entries())

        for _ in range(EVENTS):
            receipts.append(self.wait(self.add(1)))
            poll()
        deadline = time.monotonic() + TIMEOUT_S
        while (EVENTS not in values or receipts[-1].blockHash not in hashes) and time.monotonic() < deadline:
            poll()
        for _ in range(3):  # No node repeats what another node has delivered.
            poll()

        self.assertEqual(values, list(range(1, EVENTS + 1)))
        numbers = [self.w3.eth.get_block(block_hash).number for block_hash in hashes]
        self.assertEqual(numbers, list(range(numbers[0], numbers[-1] + 1)))
        self.assertLessEqual({receipt.blockNumber for receipt in receipts}, set(numbers))
        self.assertTrue(self.w3.eth.uninstall_filter(event_filter.filter_id))

    def test_a_revert_has_its_reason(self):
        with self.assertRaisesRegex(ContractLogicError, "too much"):
            self.counter.functions.add(101).call()
        with self.assertRaisesRegex(ContractLogicError, "too much"):
            self.add(101)
        self.assertEqual(self.wait(self.add(101, gas=100_000)).status, 0)

    def test_a_subscription_delivers_an_event(self):
        async def receive():
            async with AsyncWeb3(WebSocketProvider(os.environ["WS_URL"])) as socket:
                await socket.eth.subscribe("logs", {"address": self.counter.address})
                transaction_hash = self.add(7)
                log = (await anext(socket.socket.process_subscriptions()))["result"]
                self.assertEqual(log["transactionHash"], transaction_hash)
                self.assertEqual(self.counter.events.Counted.process_log(log).args.value, 7)

        asyncio.run(asyncio.wait_for(receive(), TIMEOUT_S))

    def test_blocks_need_the_poa_middleware_as_the_manual_says(self):
        self.w3.middleware_onion.remove(ExtraDataToPOAMiddleware)
        with self.assertRaises(ExtraDataLengthError):
            self.w3.eth.get_block("latest")


if __name__ == "__main__":
    unittest.main(verbosity=2)
