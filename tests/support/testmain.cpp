// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/testmain.h"

#include "base/core/language.h"
#include "base/platform/processes.h"

#include <cstdio>
#include <map>
#include <mutex>
#include <string>

using namespace Qt::StringLiterals;

namespace dlo::test {
namespace {

std::map<std::string, TestMain> &registry()
{
    static std::map<std::string, TestMain> tests;
    return tests;
}

QtMessageHandler qtTestHandler = nullptr;

bool isCausedByTheTestSetup(const QString &warning)
{
    // The offscreen platform has no window manager and no tray. QAbstractItemModelTester asks for a QPixmap even
    // without QtGui. On Windows, QLockFile warns of a missing folder besides returning the error.
    return warning.startsWith("This plugin does not support"_L1) || warning.contains("::systemTrayWindowChanged"_L1)
        || warning.startsWith("Got unexpected locking error"_L1)
        || warning == "Trying to construct an instance of an invalid type, type id: 4097"_L1;
}

void failOnWarnings(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    if (isCausedByTheTestSetup(text))
        return;
    static std::recursive_mutex mutex;
    const std::lock_guard lock(mutex);
    // Qt Test forgets this after each test function, and checks the ignored messages first.
    if (type == QtWarningMsg)
        QTest::failOnWarning();
    qtTestHandler(type, context, text);
}

} // namespace

bool registerTest(const char *name, TestMain main)
{
    return registry().emplace(name, main).second;
}

int tryTimeout()
{
    const int wanted = qEnvironmentVariableIntValue("DLO_TEST_TIMEOUT_MS");
    return wanted > 0 ? wanted : 90'000;
}

int runTestObject(QObject &object, int argc, char **argv)
{
    QTest::qInit(&object, argc, argv);
    qtTestHandler = qInstallMessageHandler(failOnWarnings);
    const int failures = QTest::qRun();
    qInstallMessageHandler(qtTestHandler);
    QTest::qCleanup();
    return failures;
}

} // namespace dlo::test

int main(int argc, char **argv)
{
    qAddPreRoutine(dlo::language::installEnglishPlurals);
    const auto &tests = dlo::test::registry();
    if (const auto test = tests.find(argc > 1 ? argv[1] : ""); test != tests.end())
        return dlo::platform::finishProcess(test->second(argc - 1, argv + 1));
    std::fprintf(stderr, "usage: %s TEST [ARGUMENT ...], where TEST is one of:\n", argv[0]);
    for (const auto &test : tests)
        std::fprintf(stderr, "  %s\n", test.first.c_str());
    return 2;
}
