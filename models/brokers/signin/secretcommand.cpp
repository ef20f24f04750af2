// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/signin/secretcommand.h"

#include "brokers/jsonread.h"
#include "brokers/signin/commandwords.h"
#include "brokers/signin/namedsecrets.h"
#include "brokers/signin/signinoptions.h"
#include "brokers/typedcredential.h"
#include "base/core/typedvalue.h"
#include "base/platform/processes.h"

#include <QSemaphore>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

struct SecretCommandText
{
    Q_DECLARE_TR_FUNCTIONS(SecretCommandText)
};

std::unexpected<Error> commandFailure(const QString &sentence, const QString &detail = {})
{
    return fail({.kind = ErrorKind::Auth,
                 .code = ErrorCode::SecretCommand,
                 .serverText = QString(sentence + u' ' + detail).simplified().left(Error::maxServerText),
                 .component = Component::IdentityProvider});
}

//! A JWT is due after three quarters of its remaining time. If it seems expired, our clock may be wrong.
SecretCommand::Value withRenewalTime(const Secret &secret)
{
    const QByteArrayList parts = secret.reveal().toByteArray().split('.');
    const auto claims
        = jsonread::JsonAnswer::read(QByteArray::fromBase64(parts.value(1), QByteArray::Base64UrlEncoding));
    if (parts.size() != 3 || !claims)
        return {secret};
    const qint64 expiry = jsonread::JsonMembers(claims->root()).integer("exp").value_or(0);
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const qint64 left = std::clamp<qint64>(expiry, 0, qint64(1) << 40) * 1000 - now;
    return {secret, now + (left > 0 ? std::max<qint64>(left * 3 / 4, 1000) : 60'000)};
}

} // namespace

bool SecretCommand::Value::isDue() const
{
    return QDateTime::currentMSecsSinceEpoch() >= renewAt;
}

std::shared_ptr<SecretCommand> SecretCommand::of(const BrokerEndpoint &endpoint)
{
    return endpoint.options.value(signin::commandOption).isEmpty() ? nullptr
                                                                   : std::make_shared<SecretCommand>(endpoint);
}

SecretCommand::SecretCommand(const BrokerEndpoint &endpoint)
    : m_words(commandWords(endpoint.options.value(signin::commandOption).toUtf8()))
    , m_kind(endpoint.credential.kind)
    , m_header(QString::fromLatin1(signin::commandHeaderOf(endpoint.options).name))
    , m_value(Value{})
{ }

QCoro::Task<Result<SecretCommand::Value>> SecretCommand::get()
{
    if (m_process.isClosed())
        co_return fail(closedError());
    const bool isCurrent = !m_isRunning && (m_isUsable ? !m_value->isDue() : !m_pause.hasExpired());
    if (isCurrent && m_waiting.empty())
        co_return Result<Value>(m_value);
    const auto waiter = m_waiting.emplace_back(std::make_shared<Waiter>());
    if (isCurrent)
        waiter->result = m_value; // wake() is on the stack, and has earlier callers to resume first
    else if (!std::exchange(m_isRunning, true))
        run();
    co_await waiter->done;
    co_return Result<Value>(*waiter->result);
}

void SecretCommand::reject(const Secret &secret)
{
    if (m_value && m_value->secret.reveal() == secret.reveal())
        m_isUsable = false;
}

void SecretCommand::close()
{
    const auto self = shared_from_this();
    for (const auto &waiter : m_waiting)
        waiter->result = fail(closedError());
    m_process.close();
    wake();
}

QCoro::Task<> SecretCommand::run()
{
    const auto self = shared_from_this();
    const SecretProcess::Command command{.program = platform::programInPath(m_words.value(0)),
                                         .arguments = m_words.mid(1)};
    const auto outcome = co_await m_process.run(command);
    keep(secretOf(outcome));
    m_isRunning = false;
    for (const auto &waiter : m_waiting) {
        if (!waiter->result)
            waiter->result = m_value;
    }
    wake();
}

//! A resumed caller may call get() or close().
void SecretCommand::wake()
{
    while (!m_waiting.empty() && m_waiting.front()->result) {
        const auto waiter = m_waiting.front();
        m_waiting.pop_front();
        waiter->done.open();
    }
}

void SecretCommand::keep(const Result<Secret> &printed)
{
    if (printed && (!m_value || m_value->secret.reveal() != printed->reveal())) {
        m_fruitlessRuns = 0;
        m_pause = {};
    } else if (!m_isUsable) {
        m_pause.setRemainingTime(5s * (1 << std::min(m_fruitlessRuns++, 5)));
    }
    // If an early renewal fails, the secret serves until it is rejected.
    m_value = !printed && m_isUsable ? withRenewalTime(m_value->secret) : printed.transform(withRenewalTime);
    m_isUsable = m_value.has_value();
}

Result<Secret> SecretCommand::secretOf(const SecretProcess::Outcome &outcome) const
{
    using Ending = SecretProcess::Ending;
    if (outcome.ending == Ending::Cancelled)
        return fail(closedError());
    if (outcome.ending == Ending::NotStarted)
        return commandFailure(
            SecretCommandText::tr("The secret command “%1” could not be started.").arg(m_words.value(0)));
    const QString errors = QString::fromUtf8(m_value.value_or(Value()).secret.redact(outcome.errors.toUtf8()));
    if (outcome.ending == Ending::TimedOut)
        return commandFailure(SecretCommandText::tr("The secret command did not finish in time."), errors);
    if (outcome.ending == Ending::Failed)
        return commandFailure(SecretCommandText::tr("The secret command failed."), errors);

    const QString unusable = SecretCommandText::tr("The secret command must print the secret alone, on one line.");
    Secret line = typedvalue::password(outcome.output.reveal().toByteArray());
    if (outcome.ending == Ending::TooMuchOutput || line.isEmpty() || line.reveal().contains('\n')
        || line.reveal().contains('\0'))
        return commandFailure(unusable);
    if (!m_header.isEmpty()) {
        if (const QString problem = namedsecrets::valueProblem(namedsecrets::ofHeader(m_header), line);
            !problem.isEmpty())
            return commandFailure(unusable, problem);
        return line;
    }
    const auto typed = typedCredential(m_kind, {}, line.reveal());
    if (!typed)
        return commandFailure(unusable, typed.error());
    return typed->secret;
}

Result<SecretCommand::Value> SecretCommand::getBlocking(const std::weak_ptr<SecretCommand> &command,
                                                        const Secret &rejected, const std::atomic<bool> &isClosing)
{
    struct Handover
    {
        QSemaphore ready;
        Result<Value> result = fail(closedError());
    };
    const auto handover = std::make_shared<Handover>();
    QMetaObject::invokeMethod(QCoreApplication::instance(), [command, rejected, handover] {
        const auto self = command.lock();
        if (!self)
            return handover->ready.release();
        self->reject(rejected);
        QCoro::connect(self->get(), QCoreApplication::instance(), [handover](const Result<Value> &result) {
            handover->result = result;
            handover->ready.release();
        });
    });
    while (!handover->ready.tryAcquire(1, 50)) {
        if (isClosing)
            return fail(closedError());
    }
    return handover->result;
}

} // namespace dlo
