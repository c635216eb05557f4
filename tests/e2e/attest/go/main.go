// Command verifyproof checks a proof file with torchwood, an independent implementation of the C2SP formats.
//
// Usage: verifyproof POLICY PROOF BLOCK_HASH
package main

import (
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"strings"

	"filippo.io/torchwood"
	"golang.org/x/mod/sumdb/tlog"
)

func verify(arguments []string) error {
	if len(arguments) != 3 {
		return errors.New("usage: verifyproof POLICY PROOF BLOCK_HASH")
	}
	policyText, err := os.ReadFile(arguments[0])
	if err != nil {
		return err
	}
	policy, err := torchwood.ParsePolicy(policyText)
	if err != nil {
		return err
	}
	proof, err := os.ReadFile(arguments[1])
	if err != nil {
		return err
	}
	entry, err := hex.DecodeString(strings.TrimPrefix(arguments[2], "0x"))
	if err != nil {
		return err
	}
	return torchwood.VerifyProof(policy, tlog.RecordHash(entry), proof)
}

func main() {
	if err := verify(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
