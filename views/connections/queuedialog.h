// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queuemarking.h"

#include <QDialog>
#include <QPointer>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QPushButton;

namespace dlo {

class PlainLabel;
class ProfileStore;
class Session;

//! Looks up the queues that the user entered and saves a change to the connection's options. Deletes itself.
class QueueDialog : public QDialog
{
    Q_OBJECT
public:
    //! Canonical name, once accepted.
    [[nodiscard]] QString savedQueue() const { return m_checked.queue; }
    void done(int result) override;

protected:
    QueueDialog(Session &session, ProfileStore &profiles, const QString &confirm, QWidget *parent);

    [[nodiscard]] QFormLayout *form() const { return m_form; }
    [[nodiscard]] QPushButton *confirmButton() const { return m_confirm; }
    void watch(QLineEdit *field); //!< an edit cancels the lookup and clears its result

    [[nodiscard]] virtual QString queue() const = 0;
    [[nodiscard]] virtual QString destination() const { return {}; }
    virtual void apply(queuemarking::Options &options, const Broker &broker, const queuemarking::Check &checked) const
        = 0;

private:
    void submit();
    void onChecked(const Result<queuemarking::Check> &checked);
    void save();
    void report(const QString &text);

    QPointer<Session> m_session;
    ProfileStore &m_profiles;
    QFormLayout *m_form;
    PlainLabel *m_status;
    QPushButton *m_confirm;
    queuemarking::Check m_checked; //!< with unverified queues: the next click saves it
    int m_lookup = 0; //!< only the response to the newest one counts
};

//! objectName "markDialog".
class MarkDialog final : public QueueDialog
{
    Q_OBJECT
public:
    MarkDialog(const QString &queue, Session &session, ProfileStore &profiles, QWidget *parent);

private:
    [[nodiscard]] QString queue() const override { return m_queue; }
    [[nodiscard]] QString destination() const override;
    void apply(queuemarking::Options &options, const Broker &broker, const queuemarking::Check &checked) const override;
    void addWarning(queuemarking::Risk risk);

    QString m_queue;
    QComboBox *m_destination;
    QCheckBox *m_isLive;
};

//! objectName "addQueueDialog".
class AddQueueDialog final : public QueueDialog
{
    Q_OBJECT
public:
    AddQueueDialog(Session &session, ProfileStore &profiles, QWidget *parent);

private:
    [[nodiscard]] QString queue() const override;
    void apply(queuemarking::Options &options, const Broker &broker, const queuemarking::Check &checked) const override;

    QLineEdit *m_queue;
};

} // namespace dlo
