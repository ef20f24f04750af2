// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

namespace dlo {

//! A visitor for std::visit, made of lambdas.
template <typename... Cases>
struct Overloaded : Cases...
{
    using Cases::operator()...;
};

} // namespace dlo
