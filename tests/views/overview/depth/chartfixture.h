// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthkeeper.h"
#include "journal/journal.h"
#include "madecurves.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/fakebroker.h"
#include "views/common/plainlabel.h"
#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthlayer.h"
#include "views/overview/depth/depthpane.h"
#include "triage/watch/depthrecorder.h"
#include "views/overview/depth/depthdrawing.h"

#include <QAction>
#include <QFileDialog>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <ranges>

namespace dlo::test {

//! A visible DepthPane over a real history file and a session with a fake broker and a fixed clock.
class ChartFixture
{
public:
    ChartFixture()
    {
        const ConnectionProfile profile{.id = QStringLiteral("p"),
                                        .name = QStringLiteral("Shop"),
                                        .url = QUrl(QStringLiteral("http://127.0.0.1:1"))};
        [&] { QVERIFY(profiles.load() && profiles.put(profile)); }();
        auto fake = std::make_unique<FakeBroker>();
        broker = fake.get();
        broker->setQueues({{.name = QStringLiteral("orders")}});
        broker->probes.hold();
        workspace.open(profile.id, std::move(fake));
        session = workspace.session(profile.id);
        session->depth().setClock([this] { return now; });
        pane.setSession(session);
        pane.resize(1200, 400);
        pane.show();
        [&] { QVERIFY(QTest::qWaitForWindowExposed(&pane)); }();
    }

    //! Stores the points of \a curves as samples, and waits until the chart has all of them.
    void record(const std::vector<DepthCurve> &curves)
    {
        std::map<EpochMs, std::vector<DepthSample>> polls;
        for (const DepthCurve &curve : curves) {
            for (const DepthPoint &point : curve.runs | std::views::join)
                polls[point.at].push_back(
                    {.key = curve.key, .depth = point.last, .arrived = point.arrived, .redriven = point.redriven});
        }
        pane.setSession(nullptr);
        for (const auto &[at, samples] : polls)
            workspace.depths().keep(session->addressKey(), at, samples);
        pane.setSession(session); // The history answers after it has stored the samples.
        QTRY_VERIFY(!pane.drawing().keys.isEmpty());
    }

    //! Adds \a count dead letters to "orders", evenly spread over \a period.
    void addFailures(const QString &error, int count, const DepthSpan &period)
    {
        for (int i = 0; i < count; ++i) {
            DeadLetter &letter = letters.emplace_back(sampleLetter(int(letters.size())));
            letter.error = error;
            letter.failedAt = period.from + period.length() * i / count;
            letter.enqueuedAt = letter.failedAt;
        }
    }

    //! Lets the session connect, with the recording and background reads of the real program.
    void connectBroker()
    {
        std::ranges::stable_sort(letters, std::ranges::greater(), &DeadLetter::failedAt);
        broker->setLetters(letters);
        recorder.emplace(workspace, workspace.depths());
        broker->openAll();
        QTRY_VERIFY(session->isReady());
    }

    [[nodiscard]] QAction *action(const char *name) const { return pane.findChild<QAction *>(name); }
    [[nodiscard]] QString label(const char *name) const { return pane.findChild<PlainLabel *>(name)->fullText(); }

    QString tooltipAt(EpochMs at)
    {
        const QPointF place(pane.view()->plot().x(at), pane.view()->plot().area.center().y());
        QMouseEvent move(QEvent::MouseMove, place, place, Qt::NoButton, {}, {});
        QCoreApplication::sendEvent(pane.view()->viewport(), &move);
        return pane.view()->tooltip().text();
    }

    //! Saves the chart as \a name in the temporary folder, and returns the pane's message.
    QString save(const QString &name)
    {
        action("depthSave")->trigger();
        auto *dialog = pane.findChild<QFileDialog *>("depthFileDialog");
        Q_EMIT dialog->fileSelected(dir.filePath(name));
        delete dialog;
        return takeNotice(pane);
    }

    static QString takeNotice(const DepthPane &from)
    {
        auto *notice = from.findChild<QWidget *>("depthNotice");
        [&] { QTRY_VERIFY(notice->isVisible()); }();
        QString text;
        for (const auto *line : notice->findChildren<PlainLabel *>())
            text += line->fullText() + u' ';
        notice->hide();
        return text;
    }

    [[nodiscard]] QByteArray contents(const QString &name) const
    {
        QFile file(dir.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    EpochMs now = QDateTime(QDate(2026, 6, 1), QTime(12, 0)).toMSecsSinceEpoch(); //!< a Monday
    QTemporaryDir dir;
    QSettings settings{dir.filePath(QStringLiteral("settings.ini")), QSettings::IniFormat};
    ProfileStore profiles{dir.filePath(QStringLiteral("connections.json"))};
    MemorySecretStore secrets;
    Journal journal{dir.filePath(QStringLiteral("journal.sqlite"))};
    QThreadPool pool;
    Workspace workspace{profiles, secrets, journal, &pool};
    std::optional<DepthRecorder> recorder;
    DepthPane pane{workspace.depths(), settings};
    Session *session = nullptr;
    FakeBroker *broker = nullptr;
    std::vector<DeadLetter> letters;
};

} // namespace dlo::test
