// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queuemarking.h"

#include <QPointer>
#include <QWidget>

#include <functional>

class QFormLayout;

namespace dlo {

class ProfileStore;
class Session;

//! A tab of QueueDialog, named by its window title. It changes nothing until save().
class QueueSection : public QWidget
{
    Q_OBJECT
public:
    [[nodiscard]] virtual bool isChanged() const = 0;
    //! Saving could cost messages, so Enter must not do it.
    [[nodiscard]] virtual bool isRisky() const { return false; }
    //! Returns what prevented it, or an empty text. The session is ready when this is called.
    virtual QCoro::Task<QString> save() = 0;

Q_SIGNALS:
    void edited();
    void queueSaved(const QString &queue); //!< its canonical name, after saveQueue()

protected:
    using Options = queuemarking::Options;

    QueueSection(Session &session, const QString &title, const QString &hint);

    [[nodiscard]] static QString errorText(const Error &error);
    [[nodiscard]] const Queue *findQueue(const QString &name) const;
    //! Both return what save() does.
    [[nodiscard]] QString saveOptions(ProfileStore &profiles, const std::function<void(Options &)> &change);
    //! Looks up \a queue and \a destination first. One that cannot be looked up is accepted at the second call.
    QCoro::Task<QString> saveQueue(ProfileStore *profiles, QString queue, QString destination,
                                   void (*change)(Options &, const Broker &, const queuemarking::Check &));

    QPointer<Session> m_session;
    QFormLayout *m_form;

private:
    QStringList m_unverified;
};

} // namespace dlo
