// Tests go-ethereum's ethclient and abigen's bindings against RPC_URL and WS_URL. scripts/setup compiles this file
// together with the bindings and the manual's example, which defines must.
package main

import (
	"context"
	"errors"
	"math/big"
	"os"
	"testing"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/accounts/abi"
	"github.com/ethereum/go-ethereum/accounts/abi/bind"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"
	"github.com/ethereum/go-ethereum/ethclient"
	"github.com/ethereum/go-ethereum/rpc"
)

const (
	sends  = 100
	events = 5
)

// fixture holds a counter that a new account has deployed.
type fixture struct {
	*testing.T
	ctx     context.Context
	client  *ethclient.Client
	signer  *bind.TransactOpts
	address common.Address
	counter *Counter
}

func deploy(t *testing.T) *fixture {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	t.Cleanup(cancel)
	f := &fixture{T: t, ctx: ctx, client: must(ethclient.Dial(os.Getenv("RPC_URL")))}
	f.signer = must(bind.NewKeyedTransactorWithChainID(must(crypto.GenerateKey()), must(f.client.ChainID(ctx))))
	address, deployment, counter, err := DeployCounter(f.signer, f.client)
	f.succeed("deploy", err)
	f.address, f.counter = address, counter
	equal(t, "the contract's address", f.wait(deployment).ContractAddress, address)
	return f
}

func equal[T comparable](t *testing.T, name string, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("%s is %v, want %v", name, got, want)
	}
}

func (f *fixture) succeed(action string, err error) {
	f.Helper()
	if err != nil {
		f.Fatalf("cannot %s: %v", action, err)
	}
}

func (f *fixture) add(amount int64) *types.Transaction {
	f.Helper()
	transaction, err := f.counter.Add(f.signer, big.NewInt(amount))
	f.succeed("send", err)
	return transaction
}

// wait polls more often than bind.WaitMined, and fails on errors that bind.WaitMined ignores.
func (f *fixture) wait(transaction *types.Transaction) *types.Receipt {
	f.Helper()
	for {
		receipt, err := f.client.TransactionReceipt(f.ctx, transaction.Hash())
		if !errors.Is(err, ethereum.NotFound) {
			f.succeed("read the receipt", err)
			return receipt
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func receive[T any](f *fixture, subscription ethereum.Subscription, values <-chan T) (value T) {
	f.Helper()
	select {
	case value = <-values:
	case err := <-subscription.Err():
		f.Fatalf("the subscription ended: %v", err)
	case <-f.ctx.Done():
		f.Fatal("the subscription delivered nothing")
	}
	return value
}

func TestConsecutiveSendsTakeThePendingNonce(t *testing.T) {
	f := deploy(t)
	f.signer.GasLimit = 100_000
	var transaction *types.Transaction
	for nonce := uint64(1); nonce <= sends; nonce++ {
		transaction = f.add(1)
		equal(t, "the nonce", transaction.Nonce(), nonce)
	}
	f.wait(transaction)
	equal(t, "the value", must(f.counter.Value(nil)).Int64(), sends)
}

func TestATransactionIsFoundAtOnce(t *testing.T) {
	f := deploy(t)
	f.signer.GasLimit = 100_000
	for range sends {
		hash := f.add(1).Hash()
		found, _, err := f.client.TransactionByHash(f.ctx, hash)
		f.succeed("find the transaction", err)
		equal(t, "the hash", found.Hash(), hash)
	}
}

func TestReadsAfterAReceiptIncludeTheTransaction(t *testing.T) {
	f := deploy(t)
	for value := int64(1); value <= events; value++ {
		receipt := f.wait(f.add(1))
		equal(t, "the value", must(f.counter.Value(nil)).Int64(), value)
		logs := must(f.counter.FilterCounted(&bind.FilterOpts{Start: receipt.BlockNumber.Uint64()}, nil))
		equal(t, "the event's presence", logs.Next(), true)
		equal(t, "the event's sender", logs.Event.Sender, f.signer.From)
		equal(t, "the event's value", logs.Event.Value.Int64(), value)
	}
}

func TestARevertHasItsReason(t *testing.T) {
	f := deploy(t)
	_, err := f.counter.Add(f.signer, big.NewInt(101))
	var rejection rpc.DataError
	if !errors.As(err, &rejection) {
		t.Fatalf("the error has no data: %v", err)
	}
	equal(t, "the reason", must(abi.UnpackRevert(common.FromHex(rejection.ErrorData().(string)))), "too much")
	f.signer.GasLimit = 100_000
	equal(t, "the status", f.wait(f.add(101)).Status, types.ReceiptStatusFailed)
}

func TestSubscriptionsDeliverEventsAndHeadersInOrder(t *testing.T) {
	f := deploy(t)
	socket := must(ethclient.Dial(os.Getenv("WS_URL")))
	defer socket.Close()
	counted, headers := make(chan *CounterCounted), make(chan *types.Header)
	eventSubscription := must(must(NewCounter(f.address, socket)).WatchCounted(nil, counted, nil))
	headerSubscription := must(socket.SubscribeNewHead(f.ctx, headers))

	var last *types.Receipt
	for value := int64(1); value <= events; value++ {
		last = f.wait(f.add(1))
		equal(t, "the event's value", receive(f, eventSubscription, counted).Value.Int64(), value)
	}
	header := receive(f, headerSubscription, headers)
	for header.Number.Cmp(last.BlockNumber) < 0 {
		parent := header
		header = receive(f, headerSubscription, headers)
		equal(t, "the parent hash", header.ParentHash, parent.Hash())
	}
	equal(t, "the last header's hash", header.Hash(), last.BlockHash)
}

// go-ethereum computes a block's hash from the header's fields, so every field must have its original value.
func TestComputedHashesLinkTheWholeChain(t *testing.T) {
	f := deploy(t)
	receipt := f.wait(f.add(1))
	hash := receipt.BlockHash
	for number := receipt.BlockNumber.Int64(); number >= 0; number-- {
		block := must(f.client.BlockByNumber(f.ctx, big.NewInt(number)))
		equal(t, "the hash of block "+block.Number().String(), block.Hash(), hash)
		equal(t, "the hash of its header", must(f.client.HeaderByHash(f.ctx, hash)).Hash(), hash)
		hash = block.ParentHash()
	}
}
