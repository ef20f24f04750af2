// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "windowchannel.h"

#include "base/platform/desktop.h"

#include <QDir>
#include <QFile>
#include <QLocalServer>
#include <QLocalSocket>
#include <QUrl>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qint64 longestTarget = qint64(256) * 1024; // bytes, percent-encoded
constexpr int answerMs = 5000;
constexpr auto traySuffix = ".tray"_L1;

QDir windowsFolder(const QString &dataFolder)
{
    return {dataFolder + u"/windows"_s};
}

} // namespace

WindowChannel::WindowChannel(const QString &dataFolder, Start start, QObject *parent)
    : QObject(parent)
    , m_server(new QLocalServer(this))
{
    const QString name = u"dlo-"_s + QUuid::createUuid().toString(QUuid::Id128);
    m_server->setSocketOptions(QLocalServer::UserAccessOption);
    connect(m_server, &QLocalServer::newConnection, this, &WindowChannel::accept);
    const QDir folder = windowsFolder(dataFolder);
    QFile entry(folder.filePath(start == Start::Tray ? QString(name + traySuffix) : name));
    if (m_server->listen(name) && folder.mkpath(u"."_s) && entry.open(QIODevice::WriteOnly)) {
        m_entry = entry.fileName();
        entry.write(m_server->fullServerName().toUtf8());
    }
}

WindowChannel::~WindowChannel()
{
    if (!m_entry.isEmpty())
        QFile::remove(m_entry);
}

void WindowChannel::accept()
{
    while (QLocalSocket *socket = m_server->nextPendingConnection()) {
        socket->setReadBufferSize(longestTarget);
        connect(socket, &QLocalSocket::disconnected, socket, &QObject::deleteLater);
        connect(socket, &QLocalSocket::readyRead, this, [this, socket] {
            if (!socket->canReadLine())
                return;
            const QString target = QUrl::fromPercentEncoding(socket->readLine().trimmed());
            socket->write("\n");
            socket->disconnectFromServer();
            Q_EMIT received(target);
        });
    }
}

bool WindowChannel::send(const QString &dataFolder, const QString &target)
{
    const QFileInfoList entries = windowsFolder(dataFolder).entryInfoList(QDir::Files, QDir::Time);
    for (const QFileInfo &info : entries) {
        if (target.isEmpty() && !info.fileName().endsWith(traySuffix))
            continue;
        QFile entry(info.filePath());
        const QString name = entry.open(QIODevice::ReadOnly) ? QString::fromUtf8(entry.read(4096)) : QString();
        QLocalSocket socket;
        socket.connectToServer(name);
        if (socket.waitForConnected(answerMs)) {
            platform::yieldForeground();
            socket.write(QUrl::toPercentEncoding(target) + '\n');
            if (socket.waitForReadyRead(answerMs))
                return true;
        } else if (!name.isEmpty() && socket.error() != QLocalSocket::SocketTimeoutError) {
            entry.remove(); // its window was killed
        }
    }
    return false;
}

} // namespace dlo
