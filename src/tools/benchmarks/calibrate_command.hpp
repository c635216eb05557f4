// `otento bench calibrate`: work that tells machines apart, for comparing figures with those of
// another one.
#pragma once

namespace otento::benchmarks {

/// Prints one line of JSON: CPU time of recovering a secp256k1 key (libsecp256k1) and of hashing 32
/// bytes.
void calibrate();

}  // namespace otento::benchmarks
