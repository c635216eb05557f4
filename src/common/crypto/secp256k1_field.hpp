// The field of secp256k1 in x86-64 assembly (BMI2, ADX): a product in 13 ns where what GCC makes of
// 128-bit sums takes 40. Elements are any numbers below 2^256, so not unique; what a result has
// above 2^256 is folded back as 2^256 mod p. Internal to crypto.
#pragma once

#include <cstdint>

#if defined(__x86_64__)
#define OTENTO_SECP256K1_X86 1

namespace otento::crypto::points {

struct Field {
    uint64_t limbs[4];  ///< Least significant first.
};

inline constexpr uint64_t FOLD = 0x1000003d1;  ///< 2^256 mod p
inline constexpr Field PRIME{{~uint64_t{0} - FOLD + 1, ~uint64_t{0}, ~uint64_t{0}, ~uint64_t{0}}};

// clang-format off

/// Runs `code` if there is a carry, which is as rare as one in 2^32; `jnc 1b` ends it early. It lies
/// apart: a jump over it, taken after each operation, costs up to a tenth of a recovery.
#define OTENTO_SECP256K1_IF_CARRY(code)                                                            \
    "jc 2f\n1:\n\t .subsection 1\n2:\n\t" code "\n\t jmp 1b\n\t .subsection 0"

/// (t0..t3) = (t0..t7) mod p. What is folded again may carry once more.
#define OTENTO_SECP256K1_FOLD                                                                      \
    "xorl %%eax, %%eax\n\t"                                                                        \
    "movabsq %[fold], %%rdx\n\t"                                                                   \
    "mulxq %[t4], %%rax, %[h]\n\t adcxq %%rax, %[t0]\n\t adoxq %[h], %[t1]\n\t"                    \
    "mulxq %[t5], %%rax, %[h]\n\t adcxq %%rax, %[t1]\n\t adoxq %[h], %[t2]\n\t"                    \
    "mulxq %[t6], %%rax, %[h]\n\t adcxq %%rax, %[t2]\n\t adoxq %[h], %[t3]\n\t"                    \
    "mulxq %[t7], %%rax, %[h]\n\t adcxq %%rax, %[t3]\n\t"                                          \
    "movl $0, %%eax\n\t adoxq %%rax, %[h]\n\t adcxq %%rax, %[h]\n\t"                               \
    "mulxq %[h], %%rax, %[h]\n\t"                                                                  \
    "addq %%rax, %[t0]\n\t adcq %[h], %[t1]\n\t"                                                   \
    OTENTO_SECP256K1_IF_CARRY("adcq $0, %[t2]\n\t adcq $0, %[t3]\n\t jnc 1b\n\t"                   \
                              "addq %%rdx, %[t0]\n\t adcq $0, %[t1]")

/// (from..to) += a B_I, where `to` is new.
#define OTENTO_SECP256K1_ROW(b, t0, t1, t2, t3, t4)                                                \
    "xorl %%eax, %%eax\n\t"                                                                        \
    "movq " b "(%[b]), %%rdx\n\t"                                                                  \
    "mulxq 0(%[a]), %%rax, %[h]\n\t  adcxq %%rax, " t0 "\n\t adoxq %[h], " t1 "\n\t"               \
    "mulxq 8(%[a]), %%rax, %[h]\n\t  adcxq %%rax, " t1 "\n\t adoxq %[h], " t2 "\n\t"               \
    "mulxq 16(%[a]), %%rax, %[h]\n\t adcxq %%rax, " t2 "\n\t adoxq %[h], " t3 "\n\t"               \
    "mulxq 24(%[a]), %%rax, " t4 "\n\t adcxq %%rax, " t3 "\n\t"                                    \
    "movl $0, %%eax\n\t adoxq %%rax, " t4 "\n\t adcxq %%rax, " t4 "\n\t"

#define OTENTO_SECP256K1_OUTPUTS                                                                   \
    [t0] "=&r"(t0), [t1] "=&r"(t1), [t2] "=&r"(t2), [t3] "=&r"(t3), [t4] "=&r"(t4),                \
    [t5] "=&r"(t5), [t6] "=&r"(t6), [t7] "=&r"(t7), [h] "=&r"(h)

[[gnu::always_inline]] inline Field multiply(const Field& a, const Field& b) noexcept {
    uint64_t t0, t1, t2, t3, t4, t5, t6, t7, h;
    __asm__("movq 0(%[b]), %%rdx\n\t"
            "mulxq 0(%[a]), %[t0], %[t1]\n\t"
            "mulxq 8(%[a]), %%rax, %[t2]\n\t  addq %%rax, %[t1]\n\t"
            "mulxq 16(%[a]), %%rax, %[t3]\n\t adcq %%rax, %[t2]\n\t"
            "mulxq 24(%[a]), %%rax, %[t4]\n\t adcq %%rax, %[t3]\n\t adcq $0, %[t4]\n\t"
            OTENTO_SECP256K1_ROW("8", "%[t1]", "%[t2]", "%[t3]", "%[t4]", "%[t5]")
            OTENTO_SECP256K1_ROW("16", "%[t2]", "%[t3]", "%[t4]", "%[t5]", "%[t6]")
            OTENTO_SECP256K1_ROW("24", "%[t3]", "%[t4]", "%[t5]", "%[t6]", "%[t7]")
            OTENTO_SECP256K1_FOLD
            : OTENTO_SECP256K1_OUTPUTS
            : [a] "r"(a.limbs), [b] "r"(b.limbs), [fold] "i"(FOLD)
            : "rax", "rdx", "cc", "memory");
    return {{t0, t1, t2, t3}};
}

[[gnu::always_inline]] inline Field square(const Field& a) noexcept {
    uint64_t t0, t1, t2, t3, t4, t5, t6, t7, h;
    __asm__("movq 0(%[a]), %%rdx\n\t"  // Products of different limbs, once.
            "mulxq 8(%[a]), %[t1], %[t2]\n\t"
            "mulxq 16(%[a]), %%rax, %[t3]\n\t addq %%rax, %[t2]\n\t"
            "mulxq 24(%[a]), %%rax, %[t4]\n\t adcq %%rax, %[t3]\n\t adcq $0, %[t4]\n\t"
            "movq 8(%[a]), %%rdx\n\t"
            "mulxq 16(%[a]), %[t0], %[h]\n\t"
            "mulxq 24(%[a]), %%rax, %[t5]\n\t"
            "addq %[t0], %[t3]\n\t adcq %[h], %[t4]\n\t adcq $0, %[t5]\n\t"
            "addq %%rax, %[t4]\n\t"
            "movq 16(%[a]), %%rdx\n\t"
            "mulxq 24(%[a]), %%rax, %[t6]\n\t adcq %%rax, %[t5]\n\t adcq $0, %[t6]\n\t"
            "xorl %k[t7], %k[t7]\n\t"  // Twice those, and the squares.
            "movq 0(%[a]), %%rdx\n\t"
            "mulxq %%rdx, %[t0], %%rax\n\t"
            "adcxq %[t1], %[t1]\n\t adoxq %%rax, %[t1]\n\t"
            "movq 8(%[a]), %%rdx\n\t"
            "mulxq %%rdx, %%rax, %[h]\n\t"
            "adcxq %[t2], %[t2]\n\t adoxq %%rax, %[t2]\n\t"
            "adcxq %[t3], %[t3]\n\t adoxq %[h], %[t3]\n\t"
            "movq 16(%[a]), %%rdx\n\t"
            "mulxq %%rdx, %%rax, %[h]\n\t"
            "adcxq %[t4], %[t4]\n\t adoxq %%rax, %[t4]\n\t"
            "adcxq %[t5], %[t5]\n\t adoxq %[h], %[t5]\n\t"
            "movq 24(%[a]), %%rdx\n\t"
            "mulxq %%rdx, %%rax, %[h]\n\t"
            "adcxq %[t6], %[t6]\n\t adoxq %%rax, %[t6]\n\t"
            "adcxq %[t7], %[t7]\n\t adoxq %[h], %[t7]\n\t"
            OTENTO_SECP256K1_FOLD
            : OTENTO_SECP256K1_OUTPUTS
            : [a] "r"(a.limbs), [fold] "i"(FOLD)
            : "rax", "rdx", "cc", "memory");
    return {{t0, t1, t2, t3}};
}

[[gnu::always_inline]] inline Field add(const Field& a, const Field& b) noexcept {
    Field out = a;
    uint64_t over;
    __asm__("addq %[b0], %[s0]\n\t adcq %[b1], %[s1]\n\t"
            "adcq %[b2], %[s2]\n\t adcq %[b3], %[s3]\n\t"
            "sbbq %[over], %[over]\n\t"
            "andq %[fold], %[over]\n\t"
            "addq %[over], %[s0]\n\t"
            OTENTO_SECP256K1_IF_CARRY("adcq $0, %[s1]\n\t adcq $0, %[s2]\n\t adcq $0, %[s3]\n\t"
                                      "jnc 1b\n\t addq %[fold], %[s0]")
            : [s0] "+&r"(out.limbs[0]), [s1] "+&r"(out.limbs[1]), [s2] "+&r"(out.limbs[2]),
              [s3] "+&r"(out.limbs[3]), [over] "=&r"(over)
            : [b0] "rm"(b.limbs[0]), [b1] "rm"(b.limbs[1]), [b2] "rm"(b.limbs[2]),
              [b3] "rm"(b.limbs[3]), [fold] "r"(FOLD)
            : "cc");
    return out;
}

[[gnu::always_inline]] inline Field subtract(const Field& a, const Field& b) noexcept {
    Field out = a;
    uint64_t under;
    __asm__("subq %[b0], %[s0]\n\t sbbq %[b1], %[s1]\n\t"
            "sbbq %[b2], %[s2]\n\t sbbq %[b3], %[s3]\n\t"
            "sbbq %[under], %[under]\n\t"
            "andq %[fold], %[under]\n\t"
            "subq %[under], %[s0]\n\t"
            OTENTO_SECP256K1_IF_CARRY("sbbq $0, %[s1]\n\t sbbq $0, %[s2]\n\t sbbq $0, %[s3]\n\t"
                                      "jnc 1b\n\t subq %[fold], %[s0]")
            : [s0] "+&r"(out.limbs[0]), [s1] "+&r"(out.limbs[1]), [s2] "+&r"(out.limbs[2]),
              [s3] "+&r"(out.limbs[3]), [under] "=&r"(under)
            : [b0] "rm"(b.limbs[0]), [b1] "rm"(b.limbs[1]), [b2] "rm"(b.limbs[2]),
              [b3] "rm"(b.limbs[3]), [fold] "r"(FOLD)
            : "cc");
    return out;
}

/// a / 2: of an odd one, (a + p) / 2.
[[gnu::always_inline]] inline Field half(const Field& a) noexcept {
    Field out = a;
    uint64_t odd = -(a.limbs[0] & 1);
    uint64_t top = odd & 1;
    const uint64_t less = odd & FOLD;
    __asm__("subq %[less], %[s0]\n\t sbbq $0, %[s1]\n\t sbbq $0, %[s2]\n\t sbbq $0, %[s3]\n\t"
            "sbbq $0, %[top]\n\t"
            "shrdq $1, %[s1], %[s0]\n\t shrdq $1, %[s2], %[s1]\n\t"
            "shrdq $1, %[s3], %[s2]\n\t shrdq $1, %[top], %[s3]"
            : [s0] "+&r"(out.limbs[0]), [s1] "+&r"(out.limbs[1]), [s2] "+&r"(out.limbs[2]),
              [s3] "+&r"(out.limbs[3]), [top] "+&r"(top)
            : [less] "r"(less)
            : "cc");
    return out;
}

#undef OTENTO_SECP256K1_IF_CARRY
#undef OTENTO_SECP256K1_FOLD
#undef OTENTO_SECP256K1_ROW
#undef OTENTO_SECP256K1_OUTPUTS
// clang-format on

/// Zero and p are the same element.
[[nodiscard]] inline bool is_zero(const Field& a) noexcept {
    const uint64_t above = a.limbs[1] & a.limbs[2] & a.limbs[3];
    return (a.limbs[0] | a.limbs[1] | a.limbs[2] | a.limbs[3]) == 0 ||
           (a.limbs[0] == PRIME.limbs[0] && above == ~uint64_t{0});
}

/// The one below p.
[[nodiscard]] inline Field unique(const Field& a) noexcept {
    const uint64_t above = a.limbs[1] & a.limbs[2] & a.limbs[3];
    const bool too_large = above == ~uint64_t{0} && a.limbs[0] >= PRIME.limbs[0];
    return too_large ? Field{{a.limbs[0] - PRIME.limbs[0], 0, 0, 0}} : a;
}

}  // namespace otento::crypto::points

#endif
