// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/entrylist.h"
#include "messages/search/fieldproposal.h"
#include "messages/search/listtest.h"

#include <atomic>

namespace dlo {

//! How the values of a list occur in the loaded messages.
struct ListSurvey
{
    qsizetype values = 0;
    QStringList missing = {}; //!< the values that no message has within the list's scope
    std::vector<FieldTally> fields = {}; //!< whatever the scope; the field with most values comes first
    QString proposal = {}; //!< see proposeField()

    //! For a worker. Returns nothing if it was cancelled.
    [[nodiscard]] static std::optional<ListSurvey> of(const ListTest &list, const QString &header,
                                                      const EntryList &letters, const MessageDecoder &decoder,
                                                      const std::atomic_bool &cancelled);
};

} // namespace dlo
