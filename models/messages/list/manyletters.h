// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QThreadPool>

#include <memory>

namespace dlo {

//! Through more letters than these nobody goes on the GUI thread.
inline constexpr size_t fewLetters = 2'000;

//! \a list for several owners. To free a long one takes its time: the last owner leaves that to a worker.
template <typename List>
[[nodiscard]] std::shared_ptr<const List> sharedList(List list)
{
    return {new List(std::move(list)), [](const List *ended) {
                auto *pool = ended->size() > fewLetters ? QThreadPool::globalInstance() : nullptr;
                if (pool)
                    pool->start([ended] { delete ended; });
                else
                    delete ended;
            }};
}

} // namespace dlo
