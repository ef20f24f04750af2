// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/queuedecoders.h"

#include "base/core/messagememo.h"
#include "brokers/blocks/letterentry.h"
#include "payload/chain/decryption.h"
#include "payload/chain/encryptedvalue.h"
#include "payload/chain/keyring.h"
#include "payload/fields/namefields.h"
#include "base/storage/lockedfile.h"

#include <QCryptographicHash>
#include <QDir>
#include <QThread>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString hashedName(const QString &name)
{
    return QString::fromLatin1(QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256).toHex().first(32));
}

} // namespace

QueueDecoders::QueueDecoders(const QString &journalFile, const QString &brokerKey, std::shared_ptr<KeyRing> keys,
                             SchemaFiles schemaFiles)
    : m_folder(QFileInfo(journalFile).absolutePath() + "/decoders/"_L1 + hashedName(brokerKey))
    , m_keys(std::move(keys))
    , m_schemaFiles(std::move(schemaFiles))
    , m_nameFields(std::make_shared<NameFields>(QFileInfo(journalFile).absolutePath() + "/names/"_L1
                                                + hashedName(brokerKey) + ".json"_L1))
    , m_automatic(std::make_shared<DecoderChain>(ChainSettings(), m_keys))
    , m_hasFolder(QFileInfo::exists(QFileInfo(m_folder).path()) && mayExist(m_folder))
{ }

std::shared_ptr<QueueDecoders> QueueDecoders::detached() const
{
    auto copy = std::make_shared<QueueDecoders>(m_folder, QString(), m_keys, m_schemaFiles);
    copy->m_folder = m_folder;
    copy->m_nameFields = m_nameFields;
    copy->m_hasFolder = m_hasFolder.load();
    return copy;
}

QString QueueDecoders::fileOf(const QString &queue) const
{
    return m_folder + u'/' + hashedName(queue) + ".json"_L1;
}

QueueDecoders::Chain QueueDecoders::load(const QString &queue) const
{
    const QString file = fileOf(queue);
    if (!mayExist(file))
        return nullptr;
    if (const auto settings
        = ChainSettings::fromJson(userfile::read(file, {.limit = LockedFile::largestSettings}).value_or(QByteArray())))
        return std::make_shared<DecoderChain>(*settings, m_keys);
    return std::make_shared<DecoderChain>(
        ChainSettings(), m_keys,
        tr("The queue's decoders in %1 are damaged or from a newer version. Set them again.").arg(file));
}

QueueDecoders::Chain QueueDecoders::chainOf(const QString &queue) const
{
    if (!m_hasFolder || queue.isEmpty())
        return nullptr;
    const QMutexLocker lock(&m_mutex);
    const auto cached = m_chains.constFind(queue);
    return cached == m_chains.cend() ? *m_chains.insert(queue, load(queue)) : *cached;
}

QueueDecoders::Chain QueueDecoders::chainFor(const QString &dlq, const QString &source, QByteArrayView payload) const
{
    if (auto chain = configuredChain(dlq, source); chain || payload.size() > JsonIndex::maxText)
        return chain;
    const auto isEncrypted
        = [this](const QByteArray &bytes) { return EncryptedValue::mayBeIn(bytes) || mayOpenUnmarked(bytes); };
    const QByteArray raw = QByteArray::fromRawData(payload.data(), payload.size());
    return MessageMemo::get(raw, this, isEncrypted) ? m_automatic : nullptr;
}

QueueDecoders::Chain QueueDecoders::chainFor(const LetterEntry &message) const
{
    const QByteArrayView payload = message.payload().value_or(QByteArrayView());
    if (auto chain = configuredChain(message.queue(), message.sourceQueue());
        chain || payload.size() > JsonIndex::maxText)
        return chain;
    const bool isMarked = message.block().has(message.at(), LetterBlock::Trait::LooksEncrypted,
                                              [payload] { return EncryptedValue::mayBeIn(payload); });
    return isMarked || mayOpenUnmarked(payload) ? m_automatic : nullptr;
}

QueueDecoders::Chain QueueDecoders::configuredChain(const QString &dlq, const QString &source) const
{
    const Chain chain = chainOf(source);
    return chain ? chain : chainOf(dlq);
}

bool QueueDecoders::mayOpenUnmarked(QByteArrayView payload) const
{
    constexpr qsizetype quickToTry = qsizetype(16) * 1024;
    if (!m_keys || m_keys->hasNone() || !EncryptedValue::mayBeUnmarkedIn(payload))
        return false;
    if (QThread::isMainThread() && (!m_keys->loadedKeys() || payload.size() > quickToTry))
        return true;
    return Decryption(m_keys->keys()).opensAnyOf(payload);
}

void QueueDecoders::noteSpelling(const QString &queue, const std::optional<Spelling> &seen) const
{
    const QMutexLocker lock(&m_mutex);
    if (seen)
        m_spellings[queue].add(*seen);
}

Spelling QueueDecoders::spellingOf(const QString &queue) const
{
    const QMutexLocker lock(&m_mutex);
    return m_spellings.value(queue).result();
}

bool QueueDecoders::usesBase64(const QString &queue) const
{
    const QMutexLocker lock(&m_mutex);
    return m_spellings.contains(queue);
}

QString QueueDecoders::lastFailure() const
{
    const QMutexLocker lock(&m_mutex);
    for (const Chain &chain : std::as_const(m_chains)) {
        if (chain && !chain->lastFailure().isEmpty())
            return chain->lastFailure();
    }
    return m_automatic->lastFailure();
}

Result<void> QueueDecoders::save(const QString &queue, const ChainSettings &settings)
{
    Result<void> saved;
    if (!settings.steps.empty()) {
        QDir().mkpath(m_folder);
        saved = LockedFile(fileOf(queue), "decoders"_L1).write(settings.toJson(), FileAccess::Owner);
    } else if (QFile file(fileOf(queue)); file.exists() && !file.remove()) {
        saved = fail({.kind = ErrorKind::Unavailable,
                      .code = u"decoders-not-saved"_s,
                      .serverText = file.errorString(),
                      .component = Component::Settings});
    }
    const QMutexLocker lock(&m_mutex);
    m_chains.remove(queue);
    m_hasFolder = true;
    return saved;
}

bool QueueDecoders::hasDecrypted() const
{
    const QMutexLocker lock(&m_mutex);
    return m_automatic->hasDecrypted() || std::ranges::any_of(std::as_const(m_chains), [](const Chain &chain) {
               return chain && chain->mayDecrypt();
           });
}

} // namespace dlo
