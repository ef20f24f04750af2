// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "combinedfixture.h"
#include "views/redrive/restorecontroller.h"
#include "views/review/send/preflightpanel.h"
#include "journal/entries/restores.h"
#include "triage/history/actionhistory.h"

namespace dlo::test {

//! Deletes the messages that ServerFixture::search() finds, and brings them back.
class RestoreFixture : public ServerFixture
{
protected:
    void beginRestores()
    {
        begin();
        m_notice.clear();
        Workspace *workspace = &m_window->workspace;
        m_restores = new RestoreController(*workspace, *m_window->redrives, &m_window->widget);
        connect(workspace, &Workspace::currentChanged, m_window->redrives, &BulkRedriveController::setSession);
        connect(m_restores, &RestoreController::connectRequested, workspace,
                [this, workspace](const QString &id) { workspace->open(id, m_endpoint.credential, false); });
        connect(m_restores, &RestoreController::notified, this,
                [this](Banner::Kind, const sentences::Message &message) {
                    m_notice = QString(message.what + u' ' + message.next).trimmed();
                });
    }
    void expectResult(const char *start) const
    {
        QTRY_VERIFY2(m_window->card->status().text.startsWith(QString::fromUtf8(start)),
                     qPrintable(m_window->card->status().text));
    }
    //! Waits for the dry run of the open review.
    void expectReview(const QString &result, const QStringList &warnings = {}) const
    {
        QTRY_VERIFY2(shown("planConfirm"), qPrintable(m_notice));
        QTRY_VERIFY(!review()->isChecking() && review()->dialog()->preflight().report());
        QStringList found;
        for (const Finding &finding : review()->dialog()->preflight().report()->findings) {
            if (finding.hasRemedy())
                found += finding.code();
        }
        QCOMPARE(found.join(u' '), warnings.join(u' '));
        QVERIFY2(text("dryRunResult").contains(result), qPrintable(text("dryRunResult") + text("planRefusals")));
    }
    void confirm() const
    {
        press("planConfirm");
        QTRY_VERIFY(!review());
    }
    //! \a wayBack is part of what the review says about undoing it.
    void deleteFound(int count, const char *wayBack)
    {
        search(count);
        m_window->workspace.setCurrent(session());
        m_found.front().choices = {.action = RedriveAction::Remove, .reason = QStringLiteral("a mistake")};
        ask();
        QTRY_VERIFY(shown("planConfirm"));
        QVERIFY2(text("deleteWayBack").contains(QLatin1StringView(wayBack)), qPrintable(text("deleteWayBack")));
        confirm();
        expectResult(QByteArray(QByteArray::number(count) + " d").constData());
        QTRY_VERIFY(shown("runCardUndo"));
        m_deleteRun = await(m_window->journal.runs())->front().id;
        QVERIFY(!await(actionhistory::areAllRecovered(&m_window->journal, {.run = m_deleteRun})));
    }
    void undoDelete(int count, const QStringList &warnings = {})
    {
        press("runCardUndo");
        expectReview(QStringLiteral("%1 ready").arg(count), warnings);
        QCOMPARE(shown("planConfirm")->text().left(8), QStringLiteral("&Restore"));
        confirm();
        const QString result = QStringLiteral("%1 restored").arg(count);
        QTRY_COMPARE(m_window->card->status().text, result);
        QTRY_COMPARE(m_window->card->status().kind, RunStatus::Kind::Clean);
        const RunRecord run = await(m_window->journal.runs())->front();
        QVERIFY(run.isRestore && !RestoreController::canRestore(run));
        QVERIFY(isRestore(await(m_window->journal.entries())->front()));
        QVERIFY(std::ranges::none_of(*await(m_window->journal.followed(run.broker, 0)), &isRestore));
    }
    void expectNothingToRestore(int count)
    {
        m_restores->bringBackRun(m_deleteRun, TrashSelection::Purpose::Restore);
        QTRY_COMPARE(
            m_notice,
            QStringLiteral("There is nothing to restore. Left out: %1 already restored or redriven.").arg(count));
        m_restores->bringBackRun(m_deleteRun, TrashSelection::Purpose::Redrive);
        QTRY_COMPARE(
            m_notice,
            QStringLiteral("There is nothing to redrive. Left out: %1 already restored or redriven.").arg(count));
        QVERIFY(await(actionhistory::areAllRecovered(&m_window->journal, {.run = m_deleteRun})));
    }
    //! What the last search has listed of each message, sorted.
    [[nodiscard]] QStringList failures() const
    {
        QStringList all;
        for (const LetterEntry &entry : m_found.front().letters) {
            const DeadLetter letter = entry.letter();
            all += QStringList{letter.address.queue, letter.sourceQueue, letter.error,
                               QString::fromUtf8(letter.payload.view())}
                       .join(u'|');
        }
        all.sort();
        return all;
    }
    void expectOpen(int count) const
    {
        const auto finder = searchWorkspace(
            m_window->workspace, FindQuery::parse(QStringLiteral("wanted"), QDateTime::currentDateTime()).value());
        finder->confirmReads();
        QTRY_COMPARE(finder->results()->openMessageCount(), count);
        QTRY_VERIFY(!finder->isRunning());
        QCOMPARE(finder->results()->count(FindState::Deleted), 0);
        for (const FindRow &row : finder->results()->rows)
            QVERIFY(!row.hit()->isRepeatFailure);
    }
    void redriveFound(int count, const QStringList &warnings = {})
    {
        search(count);
        ask();
        expectReview(QStringLiteral("%1 ready").arg(count), warnings);
        confirm();
        expectResult(QByteArray(QByteArray::number(count) + " republished").constData());
    }

    RestoreController *m_restores = nullptr;
    QString m_notice;
    qint64 m_deleteRun = 0;
};

} // namespace dlo::test
