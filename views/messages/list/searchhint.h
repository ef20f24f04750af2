// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

class QPushButton;

namespace dlo {

class PlainLabel;
struct SearchError;

//! The row below the filter line: what is wrong with the line or how it was read, and what to search for instead.
//! Hidden when there is nothing to say. objectName "filterHint".
class SearchHint final : public QWidget
{
    Q_OBJECT
public:
    explicit SearchHint(QWidget *parent = nullptr);

    void showReading(const QString &line); //!< hides the row if the line is obvious
    void showProblem(const QString &line, const SearchError &error);
    void disableOffers(); //!< the line has changed, and the row describes the one before

Q_SIGNALS:
    void chosen(const QString &line);

private:
    void offer(const QString &line, const QString &corrected);

    PlainLabel *m_problem;
    PlainLabel *m_reading;
    QPushButton *m_correct;
    QPushButton *m_phrase;
    QString m_correctedLine;
    QString m_phraseLine;
};

} // namespace dlo
