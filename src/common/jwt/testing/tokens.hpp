// Test keys and tokens, created with Node.js's crypto module. The tokens are valid from Unix time
// 1,800,000,000 (iat) to 1,800,003,600 (exp).
#pragma once

#include <string_view>

namespace otento::jwt::testing {

/// A key set with the RSA key "r1", the P-256 key "e1" and four keys that must be skipped.
inline constexpr std::string_view JWKS =
    R"({"keys":[{"kty":"RSA","n":"xqM97J6eioKioyt_Ii8ueI6d5-cY00lhwM5Udld5LIVGvgjL8rST_hIDIS)"
    R"(LyP_pRHgcH8O62WqtC7PKf7Ty7skfn8eqhvW2Ftef26aSZ6fwSanw2WOPC-oKHU3pan6DuNF51TGonVlw91er)"
    R"(wHD2HfmejkNQxSi8VMOtFUjXSvhF2zrTOFvQ3TCzWh6lNzNrQiU6VeAki9Vms-nYh7OsPMkRqLTIUyq93_ii0)"
    R"(8dPbfMKICSiEHe-oUThRmMGxPIkScib3TzllurQEhGw0WDeBGk-NevB5V8eer5ddkcart6rOdhn9ovEP-HsR-)"
    R"(ex3Ul9UYDPncpO6FHaAUlxW9Rzpzw","e":"AQAB","kid":"r1","use":"sig","alg":"RS256"},{"kty)"
    R"(":"EC","x":"w8wiCu7-GIRMaDODNH38KIpiXfbal8vmyezztMygT8w","y":"lh8p_wJSSOkrFL69VdUMdML)"
    R"(fA1kBEVeMxYLBXPj13po","crv":"P-256","kid":"e1"},{"kty":"RSA","n":"4k3xn9N_Q_rzIJf-RX7)"
    R"(2NkDHo7lwYYSCiuom1Z9PbaRZytQmx-XcQAwEtdeGsaU9WqIL7CYuiGNGWLwVMl0o3pVLTGjm4l6i-LQfes3d)"
    R"(ptgDcgG18OmLtlzc8BnbM745phvZFPRC0mXytqH2_dIXqlNsV8TMVuXK3VK9JtZj76M","e":"AQAB","kid")"
    R"(:"small"},{"kty":"EC","x":"a0NwAhFUgPVxDpFLgbd2qV-UzpkvJo-N_BdtgYBl9Bmw6t-I2LWMnJpf37)"
    R"(KLluNE","y":"eiW9LbyPpjnPlcUhwYTiEJK-9MEUIbFUKGcFGoBOWzP4CeNRQomcswQuogklJU5C","crv":)"
    R"("P-384","kid":"other-curve"},{"kty":"RSA","n":"xqM97J6eioKioyt_Ii8ueI6d5-cY00lhwM5Udl)"
    R"(d5LIVGvgjL8rST_hIDISLyP_pRHgcH8O62WqtC7PKf7Ty7skfn8eqhvW2Ftef26aSZ6fwSanw2WOPC-oKHU3p)"
    R"(an6DuNF51TGonVlw91erwHD2HfmejkNQxSi8VMOtFUjXSvhF2zrTOFvQ3TCzWh6lNzNrQiU6VeAki9Vms-nYh)"
    R"(7OsPMkRqLTIUyq93_ii08dPbfMKICSiEHe-oUThRmMGxPIkScib3TzllurQEhGw0WDeBGk-NevB5V8eer5ddk)"
    R"(cart6rOdhn9ovEP-HsR-ex3Ul9UYDPncpO6FHaAUlxW9Rzpzw","e":"AQAB","kid":"enc","use":"enc")"
    R"(},{"kty":"oct","k":"AAAA","kid":"o"}]})";

inline constexpr std::string_view RS256 =
    R"(eyJhbGciOiJSUzI1NiIsImtpZCI6InIxIn0.eyJpc3MiOiJodHRwczovL2xvZ2luLmV4YW1wbGUiLCJzdWIiO)"
    R"(iJvcGVyYXRvciIsImF1ZCI6WyJ3YWxsZXQiLCJsZWRnZXIiXSwiaWF0IjoxODAwMDAwMDAwLCJleHAiOjE4MD)"
    R"(AwMDM2MDB9.eKRMIYBIwhvQ9dpw-Jm87ZQ-LWcT-3hCXpuj9203lC-dgqyBDHv6-Y1zF5ExLOTkEyzgeSQCvV)"
    R"(imUV51f5h3tbeJGMVgfAqpiDyyibzmDZpgaUPe1lcycDM9eH8qpBV3KVFB_jKBuD0A6obxnHqMWkrikvi2-Eo)"
    R"(eXx-jXShPDqHOqCaELgLfTpbil5SiQEiA5r6S5iR13ZAWJyUYjW1GmgcVEZlXlCYU_tuMZg7roYQBO0ee6GTw)"
    R"(4ReY44Nl6gFqYJOIzdGZqmdOth647svlCsQhtYrBuzOOadbOTtVR85lHdYdUBDF1fhrz7FdfvSFe1wJYEZ3Y_)"
    R"(4VTFGLM99u2Hw)";

inline constexpr std::string_view RS256_WITHOUT_KEY_ID =
    R"(eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJodHRwczovL2xvZ2luLmV4YW1wbGUiLCJzdWIiOiJvcGVyYXRvciIs)"
    R"(ImF1ZCI6WyJ3YWxsZXQiLCJsZWRnZXIiXSwiaWF0IjoxODAwMDAwMDAwLCJleHAiOjE4MDAwMDM2MDB9.UlC0)"
    R"(q03b2tLWNgw9hktBk6rgrg9G93MGi_1BwlpxTJZgRCIMd3qTucC9bDqpXS-bcPrddVTJ5Sqqn7CW7gACyOkLr)"
    R"(Ph2x2pBX1ujFGXX2SaejWD3vFiFop-ORE7X0mU6MlML1Bmm9IsV-hn_DzOay-1Q9F6X6vnzH85o7y_7M9ras6)"
    R"(p805aEBj-kAKVS4tU60o50eN-GkR4X_FXE5J3ovXlnhniXRGAODzhNUxXQHWF4uc4WHKpiVQ_ttmzdDXQmt4f)"
    R"(pZT5Smd1BekY-K4IhCkEMDyTdOpSMAtmOzVrmbgVRUmvk30oXoYKMECsxOb90oF-_kieCYyRPDNW-pXZqFA)";

inline constexpr std::string_view RS256_OF_SMALL_KEY =
    R"(eyJhbGciOiJSUzI1NiIsImtpZCI6InNtYWxsIn0.eyJpc3MiOiJodHRwczovL2xvZ2luLmV4YW1wbGUiLCJzd)"
    R"(WIiOiJvcGVyYXRvciIsImF1ZCI6WyJ3YWxsZXQiLCJsZWRnZXIiXSwiaWF0IjoxODAwMDAwMDAwLCJleHAiOj)"
    R"(E4MDAwMDM2MDB9.PojsWP8t5XjkIdXUYzuZV6Qd_uxtjvilFFSPvj38ryCnkOX5vVceD4vteXWJ7hl3jJcrfN)"
    R"(RDd6HBAxUCgIbBzJzqykbmgHUQ3osLP9p4zHJ6-A6x0Ek_oQQ1CbHqoEn_KLRuVj1KAm94V9-aqbYPM4UWWYx)"
    R"(7HAHbCS7aGDa2gvo)";

inline constexpr std::string_view ES256 =
    R"(eyJhbGciOiJFUzI1NiIsImtpZCI6ImUxIn0.eyJpc3MiOiJodHRwczovL2xvZ2luLmV4YW1wbGUiLCJzdWIiO)"
    R"(iJvcGVyYXRvciIsImF1ZCI6WyJ3YWxsZXQiLCJsZWRnZXIiXSwiaWF0IjoxODAwMDAwMDAwLCJleHAiOjE4MD)"
    R"(AwMDM2MDB9.9ukGSpVSSo36vmvbj4j_p78xbG_rv3-w08loOPLDKyAUQBP06UUl_tTx-LfYNrH3PJBBD-za6o)"
    R"(OgZFGn4uI9Bw)";

inline constexpr std::string_view ES256_OF_UNKNOWN_KEY =
    R"(eyJhbGciOiJFUzI1NiIsImtpZCI6ImUxIn0.eyJpc3MiOiJodHRwczovL2xvZ2luLmV4YW1wbGUiLCJzdWIiO)"
    R"(iJvcGVyYXRvciIsImF1ZCI6WyJ3YWxsZXQiLCJsZWRnZXIiXSwiaWF0IjoxODAwMDAwMDAwLCJleHAiOjE4MD)"
    R"(AwMDM2MDB9.9HaIHJehmfEpU5Dwi4R5zyFXFeReQzAtpha4bHlzcYXwASO0XQ5okCixDcqEHt-f4L9CKGAJeu)"
    R"(qH-P1Jxb0wwg)";

/// A token signed with HS256 using the RSA modulus as the secret. A verifier that lets the token
/// choose the algorithm would accept it.
inline constexpr std::string_view HS256_OF_PUBLIC_KEY =
    R"(eyJhbGciOiJIUzI1NiIsImtpZCI6InIxIn0.eyJpc3MiOiJodHRwczovL2xvZ2luLmV4YW1wbGUiLCJzdWIiO)"
    R"(iJvcGVyYXRvciIsImF1ZCI6WyJ3YWxsZXQiLCJsZWRnZXIiXSwiaWF0IjoxODAwMDAwMDAwLCJleHAiOjE4MD)"
    R"(AwMDM2MDB9.OIOteaLuou53k2b70CsGG9u2xxeQ-PIsjw14AAO6PW0)";

inline constexpr std::string_view UNSIGNED =
    R"(eyJhbGciOiJub25lIn0.eyJpc3MiOiJodHRwczovL2xvZ2luLmV4YW1wbGUiLCJzdWIiOiJvcGVyYXRvciIsI)"
    R"(mF1ZCI6WyJ3YWxsZXQiLCJsZWRnZXIiXSwiaWF0IjoxODAwMDAwMDAwLCJleHAiOjE4MDAwMDM2MDB9.)";

/// A token signed with the shared secret 00 01 … 1f.
inline constexpr std::string_view HS256 =
    R"(eyJ0eXAiOiJKV1QiLCJhbGciOiJIUzI1NiJ9.eyJpYXQiOjE4MDAwMDAwMDB9.IUQH2ocidhp8hQ82D9Q5pwC)"
    R"(utZCpRQ3metg-dH20U48)";

}  // namespace otento::jwt::testing
