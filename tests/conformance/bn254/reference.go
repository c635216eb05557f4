// The precompiles as EIP-196 and EIP-197 specify them, with gnark-crypto's arithmetic.
// Each function sees only the input bytes and returns false if the call must fail.

package main

import (
	"log"
	"math/big"

	"github.com/consensys/gnark-crypto/ecc/bn254"
	"github.com/consensys/gnark-crypto/ecc/bn254/fp"
	"github.com/consensys/gnark-crypto/ecc/bn254/fr"
)

const (
	wordSize = 32
	g1Size   = 2 * wordSize
	pairSize = 6 * wordSize
)

var (
	fieldModulus = fp.Modulus()
	groupOrder   = fr.Modulus()
)

// resized pads the input with zeros or ignores its surplus bytes (EIP-196).
func resized(input []byte, size int) []byte {
	out := make([]byte, size)
	copy(out, input)
	return out
}

// decodeCoordinates reads one word per coordinate. Each must be below the field modulus.
func decodeCoordinates(input []byte, coordinates ...*fp.Element) bool {
	for i, coordinate := range coordinates {
		value := new(big.Int).SetBytes(input[i*wordSize : (i+1)*wordSize])
		if value.Cmp(fieldModulus) >= 0 {
			return false
		}
		coordinate.SetBigInt(value)
	}
	return true
}

func decodeG1(input []byte) (p bn254.G1Affine, valid bool) {
	valid = decodeCoordinates(input, &p.X, &p.Y) && (p.IsInfinity() || p.IsOnCurve())
	return p, valid
}

// decodeG2 reads the imaginary part of each coordinate first (EIP-197).
func decodeG2(input []byte) (q bn254.G2Affine, valid bool) {
	valid = decodeCoordinates(input, &q.X.A1, &q.X.A0, &q.Y.A1, &q.Y.A0) &&
		(q.IsInfinity() || (q.IsOnCurve() && q.IsInSubGroup()))
	return q, valid
}

func encodeCoordinates(coordinates ...fp.Element) (out []byte) {
	for _, coordinate := range coordinates {
		word := coordinate.Bytes()
		out = append(out, word[:]...)
	}
	return out
}

func encodeG1(p bn254.G1Affine) []byte { return encodeCoordinates(p.X, p.Y) }

func encodeG2(q bn254.G2Affine) []byte { return encodeCoordinates(q.X.A1, q.X.A0, q.Y.A1, q.Y.A0) }

func referenceAdd(input []byte) ([]byte, bool) {
	input = resized(input, 2*g1Size)
	a, validA := decodeG1(input)
	b, validB := decodeG1(input[g1Size:])
	if !validA || !validB {
		return nil, false
	}
	return encodeG1(*new(bn254.G1Affine).Add(&a, &b)), true
}

func referenceMul(input []byte) ([]byte, bool) {
	input = resized(input, g1Size+wordSize)
	p, valid := decodeG1(input)
	if !valid {
		return nil, false
	}
	scalar := new(big.Int).SetBytes(input[g1Size:])
	return encodeG1(*new(bn254.G1Affine).ScalarMultiplication(&p, scalar.Mod(scalar, groupOrder))), true
}

func referencePairing(input []byte) ([]byte, bool) {
	if len(input)%pairSize != 0 {
		return nil, false
	}
	var ps []bn254.G1Affine
	var qs []bn254.G2Affine
	for ; len(input) > 0; input = input[pairSize:] {
		p, validP := decodeG1(input)
		q, validQ := decodeG2(input[g1Size:])
		if !validP || !validQ {
			return nil, false
		}
		ps, qs = append(ps, p), append(qs, q)
	}
	isOne := true // The empty product is 1.
	if len(ps) > 0 {
		var err error
		if isOne, err = bn254.PairingCheck(ps, qs); err != nil {
			log.Fatal(err)
		}
	}
	out := make([]byte, wordSize)
	if isOne {
		out[wordSize-1] = 1
	}
	return out, true
}
