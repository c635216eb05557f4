// One function object out of several, for std::visit: a type that nobody handles does not compile.
#pragma once

namespace otento {

template <class... Ts>
struct Overloaded : Ts... {
    using Ts::operator()...;
};

}  // namespace otento
