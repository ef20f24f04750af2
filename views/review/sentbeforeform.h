// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/preflight/journalqueries.h"

#include <QWidget>

class QCheckBox;

namespace dlo {

class PlainLabel;

/*! Says how many letters of a plan were sent before, as the journal knows, and lets the person send them all the same:
   a second copy of each. Not to be seen while there is none. GUI thread. */
class SentBeforeForm : public QWidget
{
    Q_OBJECT
public:
    SentBeforeForm(Journal &journal, QWidget *parent);

    //! Whose they are is counted when the journal has answered.
    QCoro::Task<void> setLetters(QString broker, PlannedLetters letters);
    //! They are sent all the same.
    [[nodiscard]] bool isWanted() const;
    void setWanted(bool wanted);
    //! By the dry run, which also finds messages that were sent for another dead letter with the same origin.
    void setRefused(qsizetype count);

Q_SIGNALS:
    void wantedChanged();

private:
    void reflect();

    QPointer<Journal> m_journal;
    PlainLabel *m_words;
    QCheckBox *m_anyway;
    qsizetype m_sent = 0;
    quint64 m_count = 0; //!< number of the latest
};

} // namespace dlo
