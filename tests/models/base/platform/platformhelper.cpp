// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The other process of tst_platform. Its first argument is the role.

#include "base/platform/console.h"
#include "base/platform/files.h"
#include "base/platform/interruption.h"
#include "base/platform/processes.h"
#include "support/system.h"

#include <QCoreApplication>
#include <QProcess>

#include <cerrno>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

int print(const QByteArray &bytes)
{
    return platform::writeAll(platform::standardOutput, bytes);
}

int echo(const QStringList &words)
{
    QByteArray input(1 << 20, '\0');
    input.truncate(platform::readAll(0, input.data(), input.size()));
    const QByteArray variable = platform::takeVariable("DLO_VALUE");
    return qEnvironmentVariableIsSet("DLO_VALUE") ? 1 : print(words.join(u'|').toUtf8() + variable + input);
}

int interrupt(int times)
{
    const platform::Interruption interruption(platform::Interruption::Of::Command);
    QObject::connect(&interruption, &platform::Interruption::requested, [times] {
        times > 1 ? test::interruptSelf() : QCoreApplication::exit(platform::Interruption::signal());
    });
    test::interruptSelf();
    char byte = 0;
    return platform::readAll(0, &byte, 1) < 0 && errno == EINTR ? QCoreApplication::exec() : 1;
}

} // namespace

int main(int argc, char **argv)
{
    platform::prepareStandardStreams();
    QStringList words = platform::programArguments(argc, argv);
    const QCoreApplication application(argc, argv);
    const QString role = words.takeFirst();
    if (role == "echo"_L1)
        return echo(words);
    if (role == "interrupt"_L1)
        return interrupt(words.first().toInt());
    if (role == "parent"_L1) {
        QProcess child;
        child.start(QCoreApplication::applicationFilePath(), words);
        return child.waitForReadyRead(-1) && print(child.readAll()) == 0 ? QCoreApplication::exec() : 1;
    }
    const auto lock = platform::createLocked(words.at(0));
    const auto scratch = platform::createScratchFile(words.at(1));
    return lock && *lock && scratch && print("ready") == 0 ? QCoreApplication::exec() : 1;
}
