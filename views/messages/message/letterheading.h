// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerclock.h"
#include "brokers/values.h"

#include <QTimer>
#include <QWidget>

class QToolButton;
class QPlainTextEdit;

namespace dlo {

class Badge;
class PlainLabel;

//! The top of the message pane: the name of the message, when and where it failed, and the diagnosis or the error.
//! Together they have the same height for every message, so that the tabs below stay in place.
class LetterHeading : public QWidget
{
    Q_OBJECT
public:
    explicit LetterHeading(QWidget *parent = nullptr);
    void showLetter(const DeadLetter &letter, const BrokerClock &clock = {});
    void showName(const QString &name, const QString &field); //!< \a field is empty for the broker's ID
    void showDiagnosis(const QString &diagnosis); //!< in place of the error's first line, unless empty
    void showHint(const QString &hint); //!< below the error
    void offerHealthyFile(bool offered);
    void setCountsReceives(bool counts) { m_countsReceives = counts; } //!< instead of retries
    void showSiblings(const QStringList &groups); //!< other consumer groups in which the message failed

Q_SIGNALS:
    void healthyFileRequested();

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void fold(bool folded);
    void updateTitle();
    void updateFacts();
    void updateSizes();

    QString m_errorText;
    QString m_diagnosis;
    QString m_address;
    std::optional<EpochMs> m_failedAt;
    BrokerClock m_brokerClock;
    std::optional<int> m_retries;
    bool m_countsReceives = false;
    QWidget *m_top;
    PlainLabel *m_name;
    PlainLabel *m_error;
    QPlainTextEdit *m_whole;
    QToolButton *m_more;
    QToolButton *m_healthyFile;
    PlainLabel *m_hint;
    PlainLabel *m_facts;
    Badge *m_siblings;
    QTimer m_clock;
};

} // namespace dlo
