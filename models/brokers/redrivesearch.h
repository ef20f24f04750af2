// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/abilities.h"
#include "brokers/finding.h"

#include <QSet>

#include <memory>

namespace dlo {

/*! One search of destination queues for the copies that anyone's redrive has put there. It reads each queue up to
    about its present end, within limits of time and size. One call at a time; keep it alive meanwhile. GUI thread. */
class RedriveSearch
{
public:
    struct Copy
    {
        QString id = {}; //!< PushItem::transactionId
        QString from = {}; //!< PushItem::redrivenFrom
        EpochMs sentAt = 0; //!< by its sender's clock
        int redrives = 0; //!< including this one
    };
    struct Scope
    {
        EpochMs since = 0; //!< no copy has an earlier timestamp
        QSet<QString> partitions = {}; //!< in which the copies are expected; an empty name means any
    };

    RedriveSearch() = default;
    Q_DISABLE_COPY_MOVE(RedriveSearch)
    virtual ~RedriveSearch() = default;

    //! Reads what earlier calls have not. False: \a queue may have copies that were not seen.
    virtual QCoro::Task<bool> read(QString queue, Scope scope) = 0;
    //! The transient error that has ended the latest read() of \a queue, if any.
    [[nodiscard]] virtual std::optional<Error> failure(const QString &queue) const = 0;
    //! The copies seen so far that name the dead letter of \a item, or whose ID names the same original position.
    [[nodiscard]] virtual std::vector<Copy> candidates(const PushItem &item) const = 0;
};

//! A broker with a RedriveSearch lists these among its own.
namespace finding {
inline constexpr FindingType alreadyRedriven{
    .code = "already-redriven",
    .level = FindingLevel::Note,
    .text = QT_TRANSLATE_N_NOOP("Finding", "Someone else has redriven %Ln message(s) to “%1” at %2."),
    .remedy = QT_TRANSLATE_NOOP(
        "Finding", "Discard them here. They are sent again only if you confirm that you want duplicates.")};
inline constexpr FindingType redrivesUnchecked{
    .code = "redrives-unchecked",
    .level = FindingLevel::Note,
    .isUnchecked = true,
    .text = QT_TRANSLATE_NOOP("Finding",
                              "Not fully checked: whether someone else has redriven these messages. “%1” could not be "
                              "read, or only in part.")};
} // namespace finding

} // namespace dlo
