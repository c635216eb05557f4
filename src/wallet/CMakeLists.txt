# The company's coin: what people do with it, and who may. Never links the ledger; JSON-RPC is its way to a node.
add_subdirectory(money)
add_subdirectory(sql)
add_subdirectory(coin)
add_subdirectory(custody)
add_subdirectory(payments)
add_subdirectory(identity)
add_subdirectory(api)
