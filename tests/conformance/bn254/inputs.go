// Draws random and edge inputs for the precompiles. reference.go decides what each input must yield.

package main

import (
	"math"
	"math/big"
	"math/rand"

	"github.com/consensys/gnark-crypto/ecc/bn254"
	"github.com/consensys/gnark-crypto/ecc/bn254/fp"
)

// The smallest prime factor of the twist's cofactor, which is 2p - r.
const smallTwistOrder = 10069

var (
	_, _, g1Generator, g2Generator = bn254.Generators()

	wordLimit = new(big.Int).Lsh(big.NewInt(1), 8*wordSize)
)

type generator struct{ *rand.Rand }

func (g generator) oneIn(n int) bool { return g.Intn(n) == 0 }

func (g generator) below(limit *big.Int) *big.Int { return new(big.Int).Rand(g.Rand, limit) }

func word(value *big.Int) []byte {
	return new(big.Int).Mod(value, wordLimit).FillBytes(make([]byte, wordSize))
}

// edgeNumber returns a number that is near a boundary, or whose limbs provoke carries.
func (g generator) edgeNumber() *big.Int {
	value := new(big.Int)
	switch g.Intn(7) {
	case 0: // Near 0; negative values wrap around to 2^256 - 1 and below.
	case 1:
		value.Set(groupOrder)
	case 2:
		value.Mul(groupOrder, big.NewInt(2+g.Int63n(4)))
	case 3:
		value.Rsh(groupOrder, 1)
	case 4:
		value.Set(fieldModulus)
	case 5:
		value.SetBit(value, g.Intn(8*wordSize), 1)
	default:
		for i := 0; i < 4; i++ {
			limbs := []uint64{0, 1, 1 << 63, math.MaxUint64, g.Uint64()}
			value.Lsh(value, 64).Or(value, new(big.Int).SetUint64(limbs[g.Intn(len(limbs))]))
		}
	}
	return value.Add(value, big.NewInt(g.Int63n(5)-2))
}

func (g generator) fieldElement() (x fp.Element) {
	if !g.oneIn(4) {
		return *x.SetBigInt(g.below(fieldModulus))
	}
	x.SetBigInt(g.edgeNumber())
	if g.oneIn(2) { // The number becomes the element's Montgomery form.
		x.Div(&x, new(fp.Element).SetBigInt(wordLimit))
	}
	return x
}

// g1Point returns a valid point.
func (g generator) g1Point() (p bn254.G1Affine) {
	switch g.Intn(40) {
	case 0, 1:
		return p // Infinity.
	case 2:
		return g1Generator
	}
	three := fp.NewElement(3)
	for {
		p.X = g.fieldElement()
		var square fp.Element
		square.Square(&p.X).Mul(&square, &p.X).Add(&square, &three)
		if p.Y.Sqrt(&square) != nil {
			if g.oneIn(2) {
				p.Neg(&p)
			}
			return p
		}
	}
}

// twistTimes multiplies by double-and-add, because the library's method assumes the subgroup.
func twistTimes(q bn254.G2Affine, scalar *big.Int) (out bn254.G2Affine) {
	var sum bn254.G2Jac
	sum.FromAffine(&out)
	for i := scalar.BitLen() - 1; i >= 0; i-- {
		sum.DoubleAssign()
		if scalar.Bit(i) == 1 {
			sum.AddMixed(&q)
		}
	}
	return *out.FromJacobian(&sum)
}

// outsideSubgroup returns a point on the twist whose order is not r.
func (g generator) outsideSubgroup() (q bn254.G2Affine) {
	var b, cube, square bn254.E2
	cube.Square(&g2Generator.X).Mul(&cube, &g2Generator.X)
	b.Square(&g2Generator.Y).Sub(&b, &cube)
	for square.Legendre() != 1 {
		q.X = bn254.E2{A0: g.fieldElement(), A1: g.fieldElement()}
		square.Square(&q.X).Mul(&square, &q.X).Add(&square, &b)
	}
	q.Y.Sqrt(&square)
	if g.oneIn(3) {
		return q
	}
	// A point of small order, alone or added to a member of the subgroup.
	factor := new(big.Int).Lsh(fieldModulus, 1)
	factor.Sub(factor, groupOrder).Div(factor, big.NewInt(smallTwistOrder)).Mul(factor, groupOrder)
	q = twistTimes(q, factor)
	if g.oneIn(2) {
		q.Add(&q, &g2Generator)
	}
	return q
}

// corrupted changes the length of a valid input, or one of its first coordinateCount words.
func (g generator) corrupted(input []byte, coordinateCount int) []byte {
	coordinate := input[g.Intn(coordinateCount)*wordSize:][:wordSize]
	value := new(big.Int).SetBytes(coordinate)
	switch g.Intn(8) {
	case 0:
		return input[:g.Intn(len(input))]
	case 1:
		return input[:g.Intn(len(input)/wordSize)*wordSize]
	case 2:
		surplus := make([]byte, 1+g.Intn(pairSize))
		g.Read(surplus)
		return append(input, surplus...)
	case 3, 4: // The same residue, so only the range check rejects it.
		value.Add(value, fieldModulus)
	case 5:
		value = g.edgeNumber()
	case 6:
		value.SetInt64(0)
	default:
		bit := g.Intn(8 * wordSize)
		value.SetBit(value, bit, value.Bit(bit)^1)
	}
	copy(coordinate, word(value))
	return input
}

func (g generator) additionInput() []byte {
	a, b := g.g1Point(), g.g1Point()
	switch g.Intn(20) {
	case 0:
		b = a
	case 1:
		b.Neg(&a)
	case 2: // The same y with another x: x times a cube root of 1.
		var root fp.Element
		root.Exp(fp.NewElement(3), new(big.Int).Div(fieldModulus, big.NewInt(3)))
		b = a
		b.X.Mul(&b.X, &root)
	}
	input := append(encodeG1(a), encodeG1(b)...)
	if g.oneIn(10) {
		return g.corrupted(input, 4)
	}
	return input
}

func (g generator) multiplicationInput() []byte {
	scalar := g.below(wordLimit)
	switch g.Intn(8) {
	case 0, 1:
		scalar = g.edgeNumber()
	case 2:
		scalar.Rsh(scalar, uint(g.Intn(8*wordSize)))
	}
	input := append(encodeG1(g.g1Point()), word(scalar)...)
	if g.oneIn(10) {
		return g.corrupted(input, 2)
	}
	return input
}

// exponent returns a discrete logarithm. 0 yields the point at infinity.
func (g generator) exponent() *big.Int {
	value := g.below(groupOrder)
	if g.oneIn(6) {
		value.SetInt64(g.Int63n(3) - 1)
	}
	return value.Mod(value, groupOrder)
}

func (g generator) pairingInput() []byte {
	pairs := make([][]byte, 1+g.Intn(8))
	// The product is 1 if the products of the exponents add up to 0. The last pair can ensure that.
	cancels := g.Intn(5) < 3
	sum := new(big.Int)
	for i := range pairs {
		a, b := g.exponent(), g.exponent()
		if cancels && i == len(pairs)-1 && b.Sign() != 0 {
			a.ModInverse(b, groupOrder).Mul(a, sum).Neg(a).Mod(a, groupOrder)
		}
		sum.Add(sum, new(big.Int).Mul(a, b))
		pairs[i] = append(encodeG1(*new(bn254.G1Affine).ScalarMultiplication(&g1Generator, a)),
			encodeG2(*new(bn254.G2Affine).ScalarMultiplication(&g2Generator, b))...)
	}
	if g.oneIn(8) {
		pair := pairs[g.Intn(len(pairs))]
		copy(pair[g1Size:], encodeG2(g.outsideSubgroup()))
		if g.oneIn(3) { // Infinity in G1 must not skip the check of its partner.
			copy(pair, make([]byte, g1Size))
		}
	}
	g.Shuffle(len(pairs), func(i, j int) { pairs[i], pairs[j] = pairs[j], pairs[i] })
	var input []byte
	for _, pair := range pairs {
		input = append(input, pair...)
	}
	if g.oneIn(6) {
		return g.corrupted(input, len(input)/wordSize)
	}
	return input
}
