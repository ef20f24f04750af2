// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/testmain.h"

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

void failOnWarnings(QtMsgType type, const QMessageLogContext &context, const QString &text)
{
    // The offscreen platform has no window manager, and says so for each window.
    if (type == QtWarningMsg && text.startsWith("This plugin does not support"_L1))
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
    const auto &tests = dlo::test::registry();
    if (const auto test = tests.find(argc > 1 ? argv[1] : ""); test != tests.end())
        return test->second(argc - 1, argv + 1);
    std::fprintf(stderr, "usage: %s TEST [ARGUMENT ...], where TEST is one of:\n", argv[0]);
    for (const auto &test : tests)
        std::fprintf(stderr, "  %s\n", test.first.c_str());
    return 2;
}
