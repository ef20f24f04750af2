// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/dlq/indexcontext.h"
#include "session/sampleloader.h"

#include <QObject>

namespace dlo {

class Session;

//! Keeps the QueueExpectations of a session up to date, in memory only. Queues are DeadLetter::address.queue. GUI
//! thread.
class HealthySamples final : public QObject, public SampleSource
{
    Q_OBJECT
public:
    explicit HealthySamples(Session &session);

    [[nodiscard]] const std::shared_ptr<QueueExpectations> &expectations() const { return m_expectations; }
    [[nodiscard]] Expectations of(const QString &queue) const;
    [[nodiscard]] size_t surveySize() const override { return SampleLoader::surveyedLetters; }
    [[nodiscard]] bool isLoading(const QString &queue) const override;
    [[nodiscard]] bool isDue(const QString &queue) const override;

    //! From now on, each queue is sampled when its dead letters are listed.
    void followList();
    //! For a message in the list of all queues. Does nothing if \a queue has been sampled.
    void request(const QString &queue);
    QCoro::Task<> prepare(QString queue, SampleLoader::Messages letters) override;

    //! After its schema was attached or detached. The broker is not asked again.
    void reload(const QString &queue);
    //! Uses the messages in \a path for one source, until the connection is closed. After a fault, the samples stay as
    //! they were.
    QCoro::Task<std::expected<void, FileFault>> takeFile(QString queue, QString sourceQueue, QString path);

Q_SIGNALS:
    void changed(const QString &queue);
    void loaded(); //!< a queue is no longer loading, whatever the result

private:
    struct Sampled;

    [[nodiscard]] std::shared_ptr<Sampled> stateOf(const QString &queue);
    void onListChanged();
    QCoro::Task<SampleLoader::Messages> firstLetters(QString queue);
    void publish(const QString &queue, const Expectations &found);

    Session &m_session;
    std::shared_ptr<QueueExpectations> m_expectations;
    QHash<QString, std::shared_ptr<Sampled>> m_queues;
};

} // namespace dlo
