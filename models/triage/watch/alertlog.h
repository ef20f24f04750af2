// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "journal/alertrecord.h"

#include <QCoroTask>
#include <QObject>

#include <vector>

namespace dlo {

class Journal;

/*! The alerts, newest first: what the journal keeps of them, and what is on its way there. Everything is known here at
   once and written one after the other; while the journal cannot be used it is known here only, with a negative id. GUI
   thread. */
class AlertLog : public QObject
{
    Q_OBJECT
public:
    static constexpr std::size_t most = 500; //!< older ones are in the journal only

    explicit AlertLog(Journal &journal, QObject *parent = nullptr);

    //! Reads what was kept. Alerts that were added meanwhile stay.
    QCoro::Task<Result<void>> load();
    [[nodiscard]] std::vector<AlertRecord> alerts() const;
    void add(const AlertRecord &alert);
    void end(qint64 id, EpochMs at);
    void acknowledge(qint64 id, const QString &note, EpochMs at);

Q_SIGNALS:
    void changed();
    void keptAs(qint64 id, qint64 journalId); //!< it has another id from now on
    void failed(const dlo::Error &error); //!< it could not be written

private:
    struct Line
    {
        AlertRecord alert;
        bool added = false;
        bool endWritten = false;
        bool acknowledgedWritten = false;

        [[nodiscard]] bool needsEnd() const { return alert.endedAt && !endWritten; }
        [[nodiscard]] bool needsAcknowledgement() const { return alert.acknowledgedAt && !acknowledgedWritten; }
    };
    [[nodiscard]] Line *line(qint64 id);
    QCoro::Task<void> write();
    QCoro::Task<Result<void>> writeNew(AlertRecord alert);
    QCoro::Task<Result<void>> writeChange(Line next);

    Journal &m_journal;
    std::vector<Line> m_lines; //!< newest first
    bool m_writing = false;
};

} // namespace dlo
