// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/secretstore.h"

#include "base/core/errorcode.h"
#include "base/platform/user.h"

#include <QCoroSignal>
#include <qt6keychain/keychain.h>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

template <typename Job>
auto makeJob(const QString &profileId)
{
    std::unique_ptr<Job, QScopedPointerDeleteLater> job(new Job(u"dead-letter-office"_s));
    job->setAutoDelete(false);
    job->setInsecureFallback(false);
    job->setKey(platform::keychainKey(profileId));
    return job;
}

QCoro::Task<Result<void>> runJob(QKeychain::Job *job)
{
    job->start(); // only queues it, so finished() cannot be missed
    co_await qCoro(job, &QKeychain::Job::finished);
    if (job->error() == QKeychain::NoError)
        co_return {};
    if (job->error() == QKeychain::EntryNotFound)
        co_return fail({.kind = ErrorKind::NotFound,
                        .code = u"no-secret"_s,
                        .serverText = job->errorString(),
                        .component = Component::Keychain});
    Error error = noKeychainError(job->errorString());
    if (job->error() == QKeychain::AccessDenied || job->error() == QKeychain::AccessDeniedByUser)
        error.code = ErrorCode::KeychainDenied;
    co_return fail(error);
}

} // namespace

Error noKeychainError(const QString &reason)
{
    return {.kind = ErrorKind::Unavailable,
            .code = ErrorCode::NoKeychain,
            .serverText = reason,
            .component = Component::Keychain};
}

bool isNoKeychain(const Error &error)
{
    return error.code == ErrorCode::NoKeychain;
}

void SecretStore::keep(const QString &profileId, const Secret &secret)
{
    QCoro::connect(write(profileId, secret), this, [this](const Result<void> &written) {
        if (!written)
            Q_EMIT failed(SecretOperation::Save, written.error());
    });
}

void SecretStore::forget(const QString &profileId)
{
    QCoro::connect(remove(profileId), this, [this](const Result<void> &removed) {
        if (!removed && !isNoKeychain(removed.error())) // without a keychain there is nothing to remove
            Q_EMIT failed(SecretOperation::Remove, removed.error());
    });
}

QCoro::Task<Result<Secret>> KeychainSecretStore::read(QString profileId)
{
    const auto job = makeJob<QKeychain::ReadPasswordJob>(profileId);
    const auto read = co_await runJob(job.get());
    co_return read.transform([&job] { return Secret(job->binaryData()); });
}

QCoro::Task<Result<void>> KeychainSecretStore::write(QString profileId, Secret secret)
{
    const auto job = makeJob<QKeychain::WritePasswordJob>(profileId);
    job->setBinaryData(secret.reveal().toByteArray());
    co_return co_await runJob(job.get());
}

QCoro::Task<Result<void>> KeychainSecretStore::remove(QString profileId)
{
    const auto job = makeJob<QKeychain::DeletePasswordJob>(profileId);
    const auto removed = co_await runJob(job.get());
    co_return !removed && removed.error().kind == ErrorKind::NotFound ? Result<void>() : removed;
}

QCoro::Task<Result<Secret>> MemorySecretStore::read(QString profileId)
{
    const auto found = m_secrets.constFind(profileId);
    if (found == m_secrets.cend())
        co_return fail({.kind = ErrorKind::NotFound, .code = u"no-secret"_s, .component = Component::Keychain});
    co_return *found;
}

QCoro::Task<Result<void>> MemorySecretStore::write(QString profileId, Secret secret)
{
    m_secrets.insert(profileId, secret);
    co_return Result<void>();
}

QCoro::Task<Result<void>> MemorySecretStore::remove(QString profileId)
{
    m_secrets.remove(profileId);
    co_return Result<void>();
}

} // namespace dlo
