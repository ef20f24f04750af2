// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoreApplication>
#include <QTest>

namespace dlo::test {

using TestMain = int (*)(int argc, char **argv);

//! Makes \a main what `test_<folder> NAME [ARGUMENT ...]` runs. Called before main() by the generated batches.
bool registerTest(const char *name, TestMain main);

//! QTest::qExec(), except that a warning which no QTest::ignoreMessage() announced fails the test function.
int runTestObject(QObject &object, int argc, char **argv);

//! For QTRY_VERIFY and QTRY_COMPARE, in milliseconds.
int tryTimeout();

template <typename Test, typename Application>
int runTestClass(int argc, char **argv)
{
    const Application application(argc, argv);
    QCoreApplication::setAttribute(Qt::AA_Use96Dpi);
    Test test;
    return runTestObject(test, argc, argv);
}

} // namespace dlo::test

// Test classes share an executable, so these define an entry point that the batch registers, instead of main().
#define DLO_TEST_MAIN(Test, Application)                                                                               \
    int runTest(int argc, char **argv)                                                                                 \
    {                                                                                                                  \
        return dlo::test::runTestClass<Test, Application>(argc, argv);                                                 \
    }
#undef QTEST_MAIN
#undef QTEST_GUILESS_MAIN
#undef QTEST_APPLESS_MAIN
#define QTEST_MAIN(Test) DLO_TEST_MAIN(Test, QApplication)
#define QTEST_GUILESS_MAIN(Test) DLO_TEST_MAIN(Test, QCoreApplication)

// A timeout only ends a wait that would never end. Qt's 5 s can pass on a loaded machine under sanitizers.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(expression) QTRY_VERIFY_WITH_TIMEOUT(expression, dlo::test::tryTimeout())
#define QTRY_VERIFY2(expression, message) QTRY_VERIFY2_WITH_TIMEOUT(expression, message, dlo::test::tryTimeout())
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, dlo::test::tryTimeout())
