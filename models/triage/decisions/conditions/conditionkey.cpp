// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/conditionkey.h"

#include "base/core/savefile.h"

#include <QDir>
#include <QFileInfo>
#include <QLockFile>
#include <QMessageAuthenticationCode>
#include <QMutex>
#include <QRandomGenerator>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype conditionKeySize = 32;

struct KeyPlace
{
    QMutex mutex;
    QString file;
    Secret unsaved; //!< in place of a file that cannot be written
};

KeyPlace &keyPlace()
{
    static KeyPlace place;
    return place;
}

QString keyFile()
{
    const QMutexLocker locker(&keyPlace().mutex);
    return keyPlace().file;
}

Secret randomConditionKey()
{
    std::array<quint32, conditionKeySize / sizeof(quint32)> words{};
    QRandomGenerator::system()->fillRange(words.data(), qsizetype(words.size()));
    return Secret(QByteArray(reinterpret_cast<const char *>(words.data()), conditionKeySize));
}

//! The first process to get here makes the key.
void createKeyFile(const QString &path)
{
    QDir().mkpath(QFileInfo(path).path());
    QLockFile lock(path + u".lock"_s);
    if (!lock.tryLock(std::chrono::seconds(10)) || QFileInfo(path).size() == conditionKeySize)
        return;
    const Secret key = randomConditionKey();
    SaveFile file(path, FileAccess::Owner);
    if (file.open(QIODevice::WriteOnly) && file.write(key.reveal().data(), conditionKeySize) == conditionKeySize)
        file.commit();
}

} // namespace

void ConditionKey::setDataFolder(const QString &folder)
{
    const QMutexLocker locker(&keyPlace().mutex);
    keyPlace().file = folder.isEmpty() ? QString() : QString(folder + u"/conditions.key"_s);
    keyPlace().unsaved = {};
}

ConditionKey ConditionKey::load()
{
    QFile file(keyFile());
    const bool isOpen = !file.fileName().isEmpty() && file.open(QIODevice::ReadOnly);
    const QByteArray bytes = isOpen ? file.read(conditionKeySize + 1) : QByteArray();
    const QMutexLocker locker(&keyPlace().mutex);
    ConditionKey key;
    key.m_key = bytes.size() == conditionKeySize ? Secret(bytes) : keyPlace().unsaved;
    return key;
}

ConditionKey ConditionKey::loadOrCreate()
{
    if (const QString path = keyFile(); !path.isEmpty() && load().m_key.isEmpty())
        createKeyFile(path);
    ConditionKey key = load();
    if (key.m_key.isEmpty()) {
        const QMutexLocker locker(&keyPlace().mutex);
        if (keyPlace().unsaved.isEmpty())
            keyPlace().unsaved = randomConditionKey();
        key.m_key = keyPlace().unsaved;
    }
    return key;
}

QString ConditionKey::check() const
{
    return m_key.isEmpty() ? QString() : hash({}, {});
}

QString ConditionKey::hash(const QString &field, const QString &value) const
{
    constexpr qsizetype keptBytes = 12;
    const QByteArray text = field.toUtf8() + '\0' + value.toUtf8();
    const QByteArray code = QMessageAuthenticationCode::hash(text, m_key.reveal(), QCryptographicHash::Sha256);
    return QString::fromLatin1(code.first(keptBytes).toHex());
}

} // namespace dlo
