// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/schemastore.h"

#include "base/storage/lockedfile.h"
#include "base/platform/privatefiles.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace dlo {

SchemaStore::SchemaStore(QString folder, QObject *parent)
    : QObject(parent)
    , m_folder(std::move(folder))
{ }

QString SchemaStore::folderBeside(const QString &journalFile)
{
    return QFileInfo(journalFile).absolutePath() + u"/schemas"_s;
}

std::function<QStringList(const QString &)> SchemaStore::filesOf(const QString &journalFile,
                                                                 const QStringList &connections)
{
    return [folder = folderBeside(journalFile), connections](const QString &queue) {
        QStringList files;
        for (const QString &connection : connections)
            files += SchemaStore(folder).fileOf(connection, queue);
        return files;
    };
}

QString SchemaStore::fileOf(const QString &connection, const QString &queue) const
{
    // The length keeps "a" + "bc" and "ab" + "c" apart.
    const auto name = QByteArray::number(connection.size()) + ' ' + connection.toUtf8() + queue.toUtf8();
    const auto hash = QCryptographicHash::hash(name, QCryptographicHash::Sha256).toHex();
    return m_folder + u'/' + QString::fromLatin1(hash) + u".json"_s;
}

bool SchemaStore::has(const QString &connection, const QString &queue) const
{
    return QFile::exists(fileOf(connection, queue));
}

Result<void> SchemaStore::attach(const QString &connection, const QString &queue, const QByteArray &text)
{
    if (!QDir().exists(m_folder) && QDir().mkpath(m_folder))
        platform::restrictToOwner(m_folder);
    const LockedFile file(fileOf(connection, queue), "schema"_L1);
    if (auto written = file.write(text, FileAccess::Owner); !written)
        return written;
    Q_EMIT changed(connection, queue);
    return {};
}

Result<void> SchemaStore::detach(const QString &connection, const QString &queue)
{
    QFile file(fileOf(connection, queue));
    if (file.exists() && !file.remove())
        return fail({.kind = ErrorKind::Unavailable,
                     .code = u"schema-not-removed"_s,
                     .serverText = file.errorString(),
                     .component = Component::Settings});
    Q_EMIT changed(connection, queue);
    return {};
}

} // namespace dlo
