package main

import (
	"context"
	"fmt"
	"log"
	"math/big"
	"os"

	"github.com/ethereum/go-ethereum/accounts/abi/bind"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	ctx := context.Background()
	client := must(ethclient.Dial(os.Getenv("RPC_URL")))
	key := must(crypto.ToECDSA(common.FromHex(os.Getenv("PRIVATE_KEY"))))
	signer := must(bind.NewKeyedTransactorWithChainID(key, must(client.ChainID(ctx))))

	address, deployment, counter, err := DeployCounter(signer, client)
	if err != nil {
		log.Fatal(err)
	}
	must(bind.WaitDeployed(ctx, client, deployment))

	transaction := must(counter.Add(signer, big.NewInt(7)))
	must(bind.WaitMined(ctx, client, transaction))
	fmt.Println("The counter at", address, "is", must(counter.Value(nil)))
}
