// Prints seeded test cases for the bn254 precompiles, one JSON object per line.
package main

import (
	"bufio"
	"encoding/hex"
	"encoding/json"
	"flag"
	"log"
	"math/rand"
	"os"
)

type testCase struct {
	Precompile string  `json:"precompile"`
	Input      string  `json:"input"`
	Output     *string `json:"output"` // Nil if the precompile must reject the input.
}

func main() {
	seed := flag.Int64("seed", 1, "seed of the random generator")
	additions := flag.Int("add", 0, "number of additions")
	multiplications := flag.Int("mul", 0, "number of multiplications")
	pairings := flag.Int("pairing", 0, "number of pairing checks")
	flag.Parse()

	g := generator{rand.New(rand.NewSource(*seed))}
	out := bufio.NewWriter(os.Stdout)
	encoder := json.NewEncoder(out)
	emit := func(name string, count int, draw func() []byte, reference func([]byte) ([]byte, bool)) {
		for i := 0; i < count; i++ {
			var input []byte // The first case has empty input.
			if i > 0 {
				input = draw()
			}
			one := testCase{Precompile: name, Input: "0x" + hex.EncodeToString(input)}
			if output, valid := reference(input); valid {
				text := "0x" + hex.EncodeToString(output)
				one.Output = &text
			}
			if err := encoder.Encode(one); err != nil {
				log.Fatal(err)
			}
		}
	}
	emit("add", *additions, g.additionInput, referenceAdd)
	emit("mul", *multiplications, g.multiplicationInput, referenceMul)
	emit("pairing", *pairings, g.pairingInput, referencePairing)
	if err := out.Flush(); err != nil {
		log.Fatal(err)
	}
}
