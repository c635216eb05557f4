// Combines several function objects into one overload set for std::visit, so that an unhandled
// alternative fails to compile.
#pragma once

namespace otento {

template <class... Ts>
struct Overloaded : Ts... {
    using Ts::operator()...;
};

}  // namespace otento
