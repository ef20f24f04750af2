// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/turns.h"

#include <QMap>
#include <QObject>

namespace dlo {

//! Messages that a read has cost, and of which the journal has no copy.
struct Loss
{
    enum class Kind : std::uint8_t
    {
        Dropped, //!< at the delivery limit
        Moved, //!< by the redrive policy of their DLQ
        Unknown, //!< the report is damaged
    };
    Kind kind = Kind::Unknown;
    QString queue = {};
    qint64 count = 0;
};

/*! Keeps the losses of one broker until the user dismisses them. Each is a file of its own, so windows and commands
    need no lock. A loss that cannot be written stays in memory. GUI thread; it may be destroyed during a call. */
class LossLog final : public QObject
{
    Q_OBJECT
public:
    using Losses = QMap<QString, Loss>; //!< by the path of the file

    LossLog(const QString &journalFile, std::shared_ptr<const QString> brokerKey);

    [[nodiscard]] const Losses &losses() const { return m_losses; }
    QCoro::Task<> load();
    QCoro::Task<> add(Loss loss); //!< ignores a count of 0
    QCoro::Task<> dismiss(); //!< only losses(), because the user has seen no others

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] QString folder() const;
    QCoro::Task<> synchronise(QStringList dismissed);

    QString m_root;
    std::shared_ptr<const QString> m_brokerKey;
    Losses m_losses;
    std::shared_ptr<Losses> m_unwritten = std::make_shared<Losses>();
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>();
};

} // namespace dlo
