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

/*! The first lesson: a deploy has sent orders with a wrong date format. Goes from the cause through the suggested fix
    and its review to Held, checks the broker, and prints the effort and the room that the window offered. Then repairs
    a second cause from one edit. */
class Incident
{
public:
    static constexpr QSize windowSize{1366, 768};

    Incident(Application &office, Driver &driver);

    QCoro::Task<> run();

private:
    QCoro::Task<> openPractice();
    QCoro::Task<> showOverview();
    QCoro::Task<> selectQueue();
    QCoro::Task<> findSuggestion();
    QCoro::Task<> reviewSuggestion();
    QCoro::Task<> verify();
    bool report(int clicks, int dialogs);
    QCoro::Task<> repairFromEdit();

    //! Chooses the cause that names \a field. \a repair returns other payloads unchanged.
    QCoro::Task<> selectCause(QLatin1StringView field, QByteArray (*repair)(const QByteArray &));
    [[nodiscard]] bool isOffered() const;
    QCoro::Task<> openReview();
    QCoro::Task<> checkBroker();
    [[nodiscard]] QByteArrayList deadPayloads() const; //!< sorted
    void measureRoom();

    Application &m_office;
    Driver &m_driver;
    qsizetype m_count = 0; //!< messages of the selected cause
    QByteArrayList m_repaired; //!< what all redrives so far must deliver; sorted
    QByteArrayList m_remaining; //!< what must stay in the DLQ; sorted
    int m_rows = 0; //!< when the first message has opened
    int m_lines = 0; //!< likewise
};

} // namespace dlo::tour
