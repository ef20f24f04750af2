// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "journal/journal.h"
#include "views/common/plainlabel.h"

#include <QCoroTask>
#include <QPointer>
#include <QTimer>

#include <optional>

namespace dlo {

class JournalArchive;

/*! One line: that a dead letter is what became of one that was sent back from here. Hidden while that is not known.
   objectName "letterSentBefore". */
class SentBefore : public PlainLabel
{
    Q_OBJECT
public:
    explicit SentBefore(QWidget *parent = nullptr);

    void setArchive(JournalArchive *archive); //!< not owned; null: nothing is known
    //! Of the broker of that key (Session::broker()).
    void showLetter(const QString &broker, const LetterKey &letter);

private:
    QCoro::Task<void> read();
    void updateText();

    QPointer<JournalArchive> m_archive;
    QString m_broker;
    LetterKey m_letter;
    std::optional<JournalEntry> m_sent;
    QTimer m_later; //!< the journal changes often while a run goes on
    QTimer m_clock;
    quint64 m_generation = 0;
};

} // namespace dlo
