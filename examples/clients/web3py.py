import os
from pathlib import Path

from web3 import Web3
from web3.middleware import ExtraDataToPOAMiddleware, SignAndSendRawMiddlewareBuilder

w3 = Web3(Web3.HTTPProvider(os.environ["RPC_URL"]))
account = w3.eth.account.from_key(os.environ["PRIVATE_KEY"])
w3.middleware_onion.inject(SignAndSendRawMiddlewareBuilder.build(account), layer=0)
# Without this middleware, web3.py rejects every block that has a seal in extraData.
w3.middleware_onion.inject(ExtraDataToPOAMiddleware, layer=0)
# An imported chain has no base fee, so web3.py needs a gas price.
options = {"from": account.address, "gasPrice": w3.eth.gas_price}

contract = w3.eth.contract(abi=Path("Counter.abi").read_text(), bytecode=Path("Counter.bin").read_text())
receipt = w3.eth.wait_for_transaction_receipt(contract.constructor().transact(options))
counter = contract(address=receipt.contractAddress)

w3.eth.wait_for_transaction_receipt(counter.functions.add(7).transact(options))
print(f"The counter at {counter.address} is {counter.functions.value().call()}")
