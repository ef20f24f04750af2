// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QTimer>
#include <QWidget>

class QToolButton;
class QPlainTextEdit;

namespace dlo {

class Badge;
class PlainLabel;
class SentBefore;

//! The top of the message pane: the error, then one line that says when and where the message failed. Together
//! they have the same height for every message, so that the tabs below stay in place.
class LetterHeading : public QWidget
{
    Q_OBJECT
public:
    explicit LetterHeading(QWidget *parent = nullptr);
    void showLetter(const DeadLetter &letter);
    void setCountsReceives(bool counts) { m_countsReceives = counts; } //!< instead of retries
    void showSiblings(const QStringList &groups); //!< other consumer groups in which the message failed
    [[nodiscard]] SentBefore *sentBefore() const { return m_sentBefore; }

protected:
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void fold(bool folded);
    void updateTitle();
    void updateFacts();
    void applyStyle();

    QString m_errorText;
    QString m_address;
    std::optional<EpochMs> m_failedAt;
    std::optional<int> m_retries;
    bool m_countsReceives = false;
    QWidget *m_top;
    PlainLabel *m_error;
    QPlainTextEdit *m_whole;
    QToolButton *m_more;
    PlainLabel *m_facts;
    Badge *m_siblings;
    SentBefore *m_sentBefore;
    QTimer m_clock;
};

} // namespace dlo
