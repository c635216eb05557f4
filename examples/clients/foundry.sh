set -eu
export ETH_RPC_URL="$RPC_URL"

# An imported chain needs --legacy, and code for its EVM version.
counter=$(forge create Counter.sol:Counter --broadcast --legacy --evm-version constantinople \
    --private-key "$PRIVATE_KEY" | sed -n 's/^Deployed to: //p')

cast send "$counter" 'add(uint256)' 7 --legacy --private-key "$PRIVATE_KEY"
echo "The counter at $counter is $(cast call "$counter" 'value()(uint256)')"
