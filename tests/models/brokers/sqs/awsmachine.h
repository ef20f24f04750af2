// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/sqs/awscredentials.h"
#include "support/rawserver.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

namespace dlo::test::aws {

using namespace dlo::sqs;
using namespace Qt::StringLiterals;

constexpr EpochMs start = 1'790'000'000'000; // 2026-09-21T14:13:20Z
constexpr EpochMs minute = 60'000;

//! A machine with the files and variables that a test gives it, and a server for STS. Its PATH has
//! only the scripts that the test writes.
struct Machine
{
    QTemporaryDir home;
    AwsEnvironment environment;
    EpochMs now = start;
    RawServer server;
    HttpClient http;

    Machine()
    {
        environment.home = home.path();
        environment.variables
            = {{u"AWS_ENDPOINT_URL"_s, server.url("").toString()}, {u"PATH"_s, home.filePath(u".aws/bin"_s)}};
    }
    void write(const QString &path, const QByteArray &text) const
    {
        const QString whole = home.path() + u"/.aws/"_s + path;
        QDir().mkpath(QFileInfo(whole).path());
        QFile file(whole);
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(text), text.size());
    }
    [[nodiscard]] QByteArray read(const QString &path) const
    {
        QFile file(home.filePath(u".aws/"_s + path));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    void script(const QString &name, const QByteArray &text) const
    {
        write(u"bin/"_s + name, "#!/bin/sh\ncd \"$HOME/.aws\"\n" + text + '\n');
        QVERIFY(QFile::setPermissions(home.filePath(u".aws/bin/"_s + name),
                                      QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
    }
    std::shared_ptr<AwsCredentials> credentials(const QString &profile = {},
                                                Credential credential = {.kind = CredentialKind::Ambient})
    {
        return std::make_shared<AwsCredentials>(&http, std::make_shared<AwsClock>([this] { return now; }),
                                                std::move(credential), profile, environment);
    }
    void answer(const QByteArray &body, const QByteArray &status = "200 OK")
    {
        server.then({RawStep::read(), RawStep::write(RawServer::answer(body, status, "Connection: close\r\n")),
                     RawStep::close()});
    }
};

} // namespace dlo::test::aws
