// Result<T, E>: the value or the reason it is missing. For expected failures only; see ASSERT for
// bugs.
#pragma once

#include <common/base/assert.hpp>

#include <new>
#include <type_traits>
#include <utility>

namespace otento {

/// Wraps an error for returning from a function whose result is Result<T, E>.
template <typename E>
struct [[nodiscard]] Err {
    E error;
    explicit Err(E e) : error(std::move(e)) {}
};
template <typename E>
Err(E) -> Err<E>;

namespace result_detail {

/// The value of a Result<void, E>.
struct Nothing {};

template <typename T>
struct Stored {
    using Type = T;
};
template <>
struct Stored<void> {
    using Type = Nothing;
};

}  // namespace result_detail

/// Either a value or an error, which the caller may not ignore. T may be void.
///
/// A small Result of trivially copyable types is passed and returned in registers.
/// It holds a plain union and uses the compiler's built-in type traits, because nearly every
/// function returns one, and libstdc++'s std::expected and traits are slow to instantiate.
template <typename T, typename E>
class [[nodiscard]] Result {
    using Value = typename result_detail::Stored<T>::Type;
    static constexpr bool VOID = __is_same(T, void);
    static constexpr bool TRIVIAL = __is_trivially_copyable(Value) && __is_trivially_copyable(E);
    static constexpr bool COPYABLE =
        __is_constructible(Value, const Value&) && __is_constructible(E, const E&);

  public:
    using value_type = T;
    using error_type = E;

    Result()
        requires VOID
        : value_(), has_value_(true) {}
    template <typename U = Value>
        requires(!VOID && !__is_same(std::remove_cvref_t<U>, Result) &&
                 __is_constructible(Value, U &&))
    Result(U&& value) : value_(std::forward<U>(value)), has_value_(true) {}
    template <typename F>
        requires(__is_constructible(E, F))
    Result(Err<F>&& err) : error_(std::move(err.error)), has_value_(false) {}
    template <typename F>
        requires(__is_constructible(E, const F&))
    Result(const Err<F>& err) : error_(err.error), has_value_(false) {}

    Result(const Result&)
        requires TRIVIAL
    = default;
    Result(const Result& other)
        requires(!TRIVIAL && COPYABLE)
        : has_value_(other.has_value_) {
        if (has_value_) {
            ::new (&value_) Value(other.value_);
        } else {
            ::new (&error_) E(other.error_);
        }
    }
    Result(Result&&)
        requires TRIVIAL
    = default;
    Result(Result&& other) noexcept
        requires(!TRIVIAL)
        : has_value_(other.has_value_) {
        if (has_value_) {
            ::new (&value_) Value(std::move(other.value_));
        } else {
            ::new (&error_) E(std::move(other.error_));
        }
    }
    Result& operator=(const Result&)
        requires TRIVIAL
    = default;
    /// Takes `other` by value, so that it may be this Result or a part of it.
    Result& operator=(Result other) noexcept
        requires(!TRIVIAL)
    {
        this->~Result();
        ::new (this) Result(std::move(other));
        return *this;
    }
    ~Result()
        requires TRIVIAL
    = default;
    ~Result()
        requires(!TRIVIAL)
    {
        if (has_value_) {
            value_.~Value();
        } else {
            error_.~E();
        }
    }

    [[nodiscard]] bool has_value() const noexcept { return has_value_; }
    [[nodiscard]] explicit operator bool() const noexcept { return has_value_; }

    [[nodiscard]] Value& operator*() & {
        ASSERT(has_value_);
        return value_;
    }
    [[nodiscard]] const Value& operator*() const& {
        ASSERT(has_value_);
        return value_;
    }
    [[nodiscard]] Value&& operator*() && {
        ASSERT(has_value_);
        return std::move(value_);
    }
    [[nodiscard]] Value& value() & { return **this; }
    [[nodiscard]] const Value& value() const& { return **this; }
    [[nodiscard]] Value&& value() && { return *std::move(*this); }
    [[nodiscard]] Value* operator->() {
        ASSERT(has_value_);
        return &value_;
    }
    [[nodiscard]] const Value* operator->() const {
        ASSERT(has_value_);
        return &value_;
    }
    [[nodiscard]] const E& error() const& {
        ASSERT(!has_value_);
        return error_;
    }
    [[nodiscard]] E&& error() && {
        ASSERT(!has_value_);
        return std::move(error_);
    }
    template <typename U>
    [[nodiscard]] T value_or(U&& other) const& {
        return has_value_ ? value_ : static_cast<T>(std::forward<U>(other));
    }

  private:
    union {
        Value value_;
        E error_;
    };
    bool has_value_;
};

}  // namespace otento

#define OTENTO_CONCAT_INNER(a, b) a##b
#define OTENTO_CONCAT(a, b) OTENTO_CONCAT_INNER(a, b)
#define OTENTO_TRY_IMPL(result, declaration, expression) \
    auto result = (expression);                          \
    if (!result) {                                       \
        return ::otento::Err(std::move(result).error()); \
    }                                                    \
    declaration = *std::move(result)

/// TRY(auto header, decode_header(in)); returns the error to the caller, or binds the value.
#define TRY(declaration, ...) \
    OTENTO_TRY_IMPL(OTENTO_CONCAT(try_result_, __LINE__), declaration, (__VA_ARGS__))

/// TRY_VOID(check(x)); for results without a value.
#define TRY_VOID(...)                                            \
    do {                                                         \
        auto try_result = (__VA_ARGS__);                         \
        if (!try_result) {                                       \
            return ::otento::Err(std::move(try_result).error()); \
        }                                                        \
    } while (false)
