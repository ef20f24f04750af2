// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/httpmessage.h"

#include <QDir>
#include <QFile>
#include <QTest>

// Answers of SQS as files, tests/data/sqs/<name>.http: status line, header fields, an empty line, and the body to the
// last byte. Written after brokers-http.md section 2; the digests in them were not computed by this program.
namespace dlo::test {

inline HttpResponse sqsRecorded(const QString &name)
{
    QFile file(QStringLiteral(DLO_TEST_DATA "/sqs/") + name + QStringLiteral(".http"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no recorded answer %s", qPrintable(name));
    const QByteArray all = file.readAll();
    const auto end = all.indexOf("\n\n");
    HttpResponse response;
    const auto lines = all.left(end).split('\n');
    response.status = lines.first().split(' ').value(1).toInt();
    for (const auto &line : lines.mid(1)) {
        const auto colon = line.indexOf(':');
        response.headers.emplace_back(line.left(colon), line.mid(colon + 1).trimmed());
    }
    response.body = all.mid(end + 2);
    return response;
}

inline QStringList allSqsRecorded()
{
    QStringList names;
    for (const auto &file : QDir(QStringLiteral(DLO_TEST_DATA "/sqs")).entryList({QStringLiteral("*.http")}))
        names += file.chopped(5);
    return names;
}

} // namespace dlo::test
