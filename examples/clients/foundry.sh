set -eu
export ETH_RPC_URL="$RPC_URL"
# An imported chain needs code for its EVM version, and --legacy.
export FOUNDRY_EVM_VERSION=constantinople

output=$(forge create Counter.sol:Counter --broadcast --legacy --private-key "$PRIVATE_KEY")
counter=$(echo "$output" | sed -n 's/^Deployed to: //p')

cast send "$counter" 'add(uint256)' 7 --legacy --private-key "$PRIVATE_KEY"
echo "The counter at $counter is $(cast call "$counter" 'value()(uint256)')"
