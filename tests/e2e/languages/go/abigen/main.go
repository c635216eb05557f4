// Command abigen prints the output of `abigen --abi Counter.abi --bin Counter.bin --pkg main --type Counter`.
// It calls the same generator as go-ethereum's command, which is slow to build because it imports all of geth.
package main

import (
	"fmt"
	"log"
	"os"

	"github.com/ethereum/go-ethereum/accounts/abi/abigen"
)

func read(path string) []string {
	content, err := os.ReadFile(path)
	if err != nil {
		log.Fatal(err)
	}
	return []string{string(content)}
}

func main() {
	code, err := abigen.Bind([]string{"Counter"}, read("Counter.abi"), read("Counter.bin"), nil, "main", nil, nil)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(code)
}
