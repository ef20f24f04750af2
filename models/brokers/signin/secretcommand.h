// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokerregistry.h"
#include "brokers/signin/secretprocess.h"

#include <QDeadlineTimer>

#include <atomic>
#include <deque>

namespace dlo {

/*! The secret that a connection's command prints. It is kept until a server rejects it or, if it is a JWT, until it
    is about to expire. Errors are Auth "secret-command", with a sentence as serverText. GUI thread. */
class SecretCommand : public std::enable_shared_from_this<SecretCommand>
{
public:
    struct Value
    {
        Secret secret = {};
        qint64 renewAt = std::numeric_limits<qint64>::max(); //!< epoch milliseconds

        [[nodiscard]] bool isDue() const;
    };

    //! Null if the connection has no command. Does not run it.
    [[nodiscard]] static std::shared_ptr<SecretCommand> of(const BrokerEndpoint &endpoint);
    explicit SecretCommand(const BrokerEndpoint &endpoint);

    /*! Concurrent calls share one run, and resume in their order. After a run that gave no new secret, its result
        stands for a growing time, so that polling does not start the command again and again. */
    [[nodiscard]] QCoro::Task<Result<Value>> get();
    //! A server rejected \a secret. Unless it has been replaced already, the next get() runs the command.
    void reject(const Secret &secret);
    //! Pending and later calls are Cancelled.
    void close();

    //! reject() and get() for a worker thread, which waits until there is a result or \a isClosing is set.
    [[nodiscard]] static Result<Value> getBlocking(const std::weak_ptr<SecretCommand> &command, const Secret &rejected,
                                                   const std::atomic<bool> &isClosing);

private:
    struct Waiter
    {
        Wakeup done = {};
        std::optional<Result<Value>> result = std::nullopt;
    };

    QCoro::Task<> run();
    [[nodiscard]] Result<Secret> secretOf(const SecretProcess::Outcome &outcome) const;
    void keep(const Result<Secret> &printed);
    void wake();

    QStringList m_words;
    CredentialKind m_kind;
    QString m_header; //!< that the secret is for; empty: it is the credential's
    SecretProcess m_process;
    Result<Value> m_value;
    bool m_isUsable = false;
    bool m_isRunning = false;
    QDeadlineTimer m_pause;
    int m_fruitlessRuns = 0;
    std::deque<std::shared_ptr<Waiter>> m_waiting;
};

} // namespace dlo
