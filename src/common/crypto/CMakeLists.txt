include(blst)

# Other instruction sets, chosen by CPUID at run time. These files keep every name to themselves.
set(vector_sources "")
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
  set(vector_sources keccak_bmi2.cpp keccak_avx2.cpp keccak_avx512.cpp secp256k1_avx512.cpp)
  set_source_files_properties(keccak_bmi2.cpp PROPERTIES COMPILE_OPTIONS "-mbmi;-mbmi2")
  set_source_files_properties(keccak_avx2.cpp PROPERTIES COMPILE_OPTIONS "-mavx2;-O3")
  set_source_files_properties(keccak_avx512.cpp PROPERTIES COMPILE_OPTIONS "-mavx512f;-O3")
  set_source_files_properties(${vector_sources} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
  # The warning is about GCC 12's own header (bug 105593).
  set_source_files_properties(secp256k1_avx512.cpp PROPERTIES
    COMPILE_OPTIONS "-mavx512f;-mavx512ifma;-O3;-Wno-uninitialized")
  if(OTENTO_SANITIZE)  # 90 seconds for arithmetic on unsigned lanes, which is defined.
    set_property(SOURCE secp256k1_avx512.cpp APPEND PROPERTY COMPILE_OPTIONS -fno-sanitize=undefined)
  endif()
endif()

otento_module(crypto DEPS base
  LIBS OpenSSL::Crypto PkgConfig::secp256k1 PkgConfig::gmp blst
  SOURCES accounts.cpp keccak.cpp ${vector_sources} secp256k1.cpp secp256k1_many.cpp
    secp256k1_batch.cpp secp256k1_msm.cpp secp256k1_points.cpp secp256k1_scalar.cpp hashes.cpp modexp.cpp blake2f.cpp p256.cpp
    bn254.cpp bn254_field.cpp bn254_inverse.cpp bn254_tower.cpp bn254_curve.cpp bn254_pairing.cpp
    bls12.cpp bls12_encoding.cpp kzg.cpp
  TESTS accounts_test.cpp keccak_test.cpp secp256k1_test.cpp secp256k1_batch_test.cpp secp256k1_field_test.cpp secp256k1_many_test.cpp hashes_test.cpp precompiles_test.cpp bn254_test.cpp
  TEST_LIBS cryptopp simdjson::simdjson)
