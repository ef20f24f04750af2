// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>
#include <QCoroTask>
#include <QSize>

namespace dlo {
class Application;
}

namespace dlo::tour {

class Driver;

/*! A deploy has sent orders with an unknown version. Finds the cause, fixes one message, applies the fix to the rest
   and waits for the verification. Then checks the broker, and prints the effort and the room that the window offered.
 */
class Incident
{
public:
    static constexpr QSize windowSize{1366, 768};

    Incident(Application &office, Driver &driver);

    QCoro::Task<bool> run();

private:
    //! The DLQ of "orders", as the broker has it.
    struct DeadLetters
    {
        QByteArrayList broken; //!< payloads with version 7, one for each consumer group; sorted
        QByteArrayList others; //!< sorted
        int billing = 0;
        int audit = 0;
    };

    QCoro::Task<bool> openPractice();
    QCoro::Task<bool> selectGroup();
    QCoro::Task<bool> selectCause();
    QCoro::Task<bool> edit();
    QCoro::Task<bool> republish();
    QCoro::Task<bool> applyToSimilar();
    QCoro::Task<bool> verify();
    bool checkBroker();
    bool report(int clicks, int dialogs);

    [[nodiscard]] DeadLetters deadLetters() const;
    [[nodiscard]] int similar() const { return int(m_expected.size()) - 1; }
    //! The dead letters of "audit" that the open dialog says it will delete too.
    [[nodiscard]] int announcedForAudit(const char *effects) const;
    void measureRoom();

    Application &m_office;
    Driver &m_driver;
    DeadLetters m_before;
    QByteArrayList m_expected; //!< the repaired payloads; sorted
    int m_announced = 0;
    int m_rows = 0; //!< when the first message has opened
    int m_lines = 0; //!< likewise
};

} // namespace dlo::tour
