# The company coin and its wallet. These modules reach a node only through JSON-RPC.
add_subdirectory(money)
add_subdirectory(sql)
add_subdirectory(coin)
add_subdirectory(custody)
add_subdirectory(payments)
add_subdirectory(identity)
add_subdirectory(api)
add_subdirectory(wallet_service)
