// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QDialog>
#include <QPointer>

class QComboBox;
class QPushButton;
class QSpinBox;

namespace dlo {

class PlainLabel;
class Session;

//! Where messages of a queue go once they were received too often: shows it, sets it, clears it. objectName
//! "policyDialog".
class PolicyDialog final : public QDialog
{
    Q_OBJECT
public:
    PolicyDialog(const QString &queue, Session *session, QWidget *parent);

private:
    void buildLayout();
    void addQueues();
    void show(const QString &queue);
    void update();
    void askToClear();
    void set(const std::optional<RedrivePolicy> &policy);
    [[nodiscard]] const Queue *queue(const QString &name) const;
    [[nodiscard]] RedrivePolicy typed() const;
    [[nodiscard]] QString problem() const;

    QPointer<Session> m_session;
    bool m_busy = false;
    QComboBox *m_queue;
    QComboBox *m_deadLetters;
    QSpinBox *m_count;
    PlainLabel *m_now;
    PlainLabel *m_note;
    QPushButton *m_set;
    QPushButton *m_clear;
    QString m_result;
};

} // namespace dlo
