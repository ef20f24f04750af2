// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "messages/groups/groupby.h"
#include "payload/masking/displaymask.h"
#include "triage/notes/decisionstore.h"
#include "triage/sharing/filebroker.h"
#include "support/await.h"
#include "views/common/banner.h"
#include "views/messages/list/filterbar.h"
#include "views/redrive/fixes/fixcontroller.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/message/draftcontroller.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QToolButton>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Links and incident files, between two windows with folders of their own.
class TestHandOver : public QObject
{
    Q_OBJECT

    std::unique_ptr<FullWindow> m_ours;
    const QString m_cause = u"unknown payload version <*>"_s;

    static std::vector<DeadLetter> letters()
    {
        auto all = sampleLetters(6);
        for (DeadLetter &letter : all)
            letter.payload = Slice::of(R"({"version":7,"email":"ana@example.org"})"_ba);
        all.back().error = u"timeout"_s;
        all.push_back(sampleLetter(9, u"payments"_s, u"ledger"_s));
        return all;
    }
    [[nodiscard]] DeepLink link() const
    {
        DeepLink link = DeepLink::to(m_ours->session->profile());
        link.queue = u"orders"_s;
        return link;
    }
    static QString notice(const FullWindow &window)
    {
        QStringList texts;
        const auto *banner = window.find<Banner>("windowNotice");
        for (const QLabel *label : banner->findChildren<QLabel *>())
            texts << label->text();
        return banner->isVisible() ? texts.join(u' ') : QString();
    }
    static QString shownId(const FullWindow &window)
    {
        return window.window->letterPane()->letter().value_or(DeadLetter()).rowId;
    }
    void setNote(FullWindow &window, const CauseNote &note) const
    {
        window.workspace.decisions().setNotes(window.workspace.current()->decisionScope(),
                                              {{{GroupBy().id(), causeNoteKey(m_cause), u"orders"_s}, note}});
    }
    [[nodiscard]] CauseNote noteIn(FullWindow &window) const
    {
        const auto notes = window.workspace.decisions().causeNotes(window.workspace.current()->decisionScope());
        return notes.find(u"orders"_s, m_cause, {m_cause});
    }
    static void finishSaving(const FullWindow &window, const QString &file)
    {
        QTRY_VERIFY(window.window->findChild<QDialog *>(u"exportDialog"_s));
        window.find<QLineEdit>("exportFile")->setText(file);
        QTRY_VERIFY(window.find<QPushButton>("exportStart")->isEnabled());
        window.find<QPushButton>("exportStart")->click();
        QTRY_VERIFY(window.find<Banner>("exportBanner")->isVisible());
        QCOMPARE(window.find<Banner>("exportBanner")->kind(), Banner::Kind::Success);
        delete window.find<QDialog>("exportDialog");
    }
    static void openFile(FullWindow &window, const QString &file, int count)
    {
        window.window->openLinkOrFile(file);
        QTRY_VERIFY(FileBroker::of(window.workspace.current()));
        QTRY_COMPARE(window.workspace.current()->letters().rowCount(), count);
    }

private Q_SLOTS:
    void init()
    {
        m_ours = std::make_unique<FullWindow>();
        m_ours->window->resize(1366, 740);
        m_ours->show();
        m_ours->session = m_ours->open(m_ours->addProfile(u"Shop"_s), letters());
        QGuiApplication::clipboard()->clear();
    }
    void cleanup() { m_ours.reset(); }

    void aCopiedLinkOpensItsMessage_data()
    {
        QTest::addColumn<QByteArray>("field");
        QTest::addColumn<bool>("isPasted");
        QTest::newRow("pasted into the filter") << "letterFilter"_ba << true;
        QTest::newRow("typed into the filter") << "letterFilter"_ba << false;
        QTest::newRow("pasted into the tree") << "findConnection"_ba << true;
        QTest::newRow("palette") << "paletteSearch"_ba << false;
    }
    void aCopiedLinkOpensItsMessage()
    {
        QFETCH(QByteArray, field);
        QFETCH(bool, isPasted);
        auto *list = m_ours->window->findChild<LettersPane *>();
        list->showLetter(letters().at(2).key());
        m_ours->trigger("actionCopyLink");
        m_ours->session->loader().load({.queue = u"payments"_s});
        list->filterBar().setText(u"hides everything"_s);
        if (field == "paletteSearch")
            m_ours->trigger("actionCommandPalette");
        auto *line = m_ours->find<QLineEdit>(field.constData());
        line->clear();
        if (isPasted) {
            line->paste();
        } else {
            line->setText(QGuiApplication::clipboard()->text());
            QTest::keyClick(line, Qt::Key_Return);
        }
        QTRY_COMPARE(m_ours->session->loader().query().queue, u"orders"_s);
        QTRY_COMPARE(m_ours->table()->selectedCount(), 1);
        QCOMPARE(m_ours->table()->selectedLetters().front().rowId(), u"row-4"_s);
        QCOMPARE(list->filterBar().text(), QString());
    }

    void theTicketLinksToTheCause()
    {
        m_ours->workspace.setCurrent(m_ours->session);
        setNote(*m_ours, {.owner = u"Ana"_s, .ticket = u"https://t.example/7"_s});
        m_ours->window->findChild<LettersPane *>()->showLetter(letters().front().key());
        m_ours->trigger("actionCopyForTicket");
        QTRY_VERIFY(QGuiApplication::clipboard()->text().contains(u"Owner: Ana"_s));
        QVERIFY(QGuiApplication::clipboard()->text().contains(u"<https://t.example/7>"_s));
        m_ours->window->openLinkOrFile(QGuiApplication::clipboard()->text());
        QTRY_COMPARE(m_ours->session->loader().query().queue, u"orders"_s);
        QTRY_COMPARE(m_ours->session->letters().total(), 6);
        QTRY_COMPARE(m_ours->session->letters().rowCount(), 5);
        QTRY_COMPARE(m_ours->find<QLineEdit>("letterFilter")->text(), QString()); // it has become a chip
        QTRY_COMPARE(m_ours->table()->selectedCount(), 1);
    }

    void aFilterIsLinkedUnlessItMayBePrivate()
    {
        auto *list = m_ours->window->findChild<LettersPane *>();
        list->filterBar().setText(u"ana@example.org"_s);
        m_ours->trigger("actionCopyLink");
        QCOMPARE(DeepLink::parse(QGuiApplication::clipboard()->text())->filter, u"ana@example.org"_s);
        DisplayMask::instance().setRules({{m_ours->session->profile().id, MaskRules({u"/email"_s}, {})}});
        m_ours->trigger("actionCopyLink");
        QCOMPARE(DeepLink::parse(QGuiApplication::clipboard()->text())->filter, QString());
    }

    void aTimeRangeIsLinked()
    {
        const EpochMs at = letters().at(2).failedAt.value_or(0);
        m_ours->window->findChild<LettersPane *>()->showFailedBetween(at - 1000, at);
        m_ours->table()->clearSelection();
        m_ours->trigger("actionCopyLink");
        m_ours->window->openLinkOrFile(QGuiApplication::clipboard()->text());
        QTRY_VERIFY(!m_ours->session->letters().failedBetween());
        QTRY_COMPARE(m_ours->session->letters().rowCount(), 2);
    }

    void aMessageNewerThanTheListIsFoundAndAMissingOneIsReported()
    {
        DeepLink wanted = link();
        wanted.message = u"row-77"_s;
        m_ours->window->openLinkOrFile(wanted.toString());
        QTRY_VERIFY(notice(*m_ours).contains(u"was not found in orders"_s));
        auto more = letters();
        more.push_back(sampleLetter(77, u"orders"_s, u"billing"_s));
        m_ours->broker->setLetters(more);
        m_ours->window->openLinkOrFile(wanted.toString());
        QTRY_COMPARE(shownId(*m_ours), u"row-77"_s);
    }

    void aLinkToADeletedMessageStatesItsFate()
    {
        const DeadLetter letter = letters().front();
        QCOMPARE(await(m_ours->session->redriver().execute(RedriveRequest::remove(letter, u"test order"_s))).outcome,
                 Outcome::Done);
        DeepLink wanted = link();
        wanted.message = letter.rowId;
        m_ours->window->openLinkOrFile(wanted.toString());
        QTRY_VERIFY(notice(*m_ours).contains(u"It was deleted."_s));
        QVERIFY(notice(*m_ours).contains(u"Reason: “test order”. It is in the trash."_s));
    }

    void aLinkNeverAddsAConnection()
    {
        m_ours->window->openLinkOrFile(u"dlo://kafka?broker=kafka://127.0.0.1:1&queue=q"_s);
        QVERIFY(notice(*m_ours).contains(u"You have no connection to"_s));
        DeepLink elsewhere = link();
        elsewhere.address = u"http://127.0.0.1:2"_s;
        m_ours->window->openLinkOrFile(elsewhere.toString());
        QCOMPARE(m_ours->session->loader().query().queue, std::nullopt);
        m_ours->find<QDialog>("linkConnection")->accept();
        QTRY_COMPARE(m_ours->session->loader().query().queue, u"orders"_s);
        QCOMPARE(m_ours->profiles.profiles().size(), 1);
        QCOMPARE(m_ours->workspace.sessions().size(), 1);
    }

    void aLinkWaitsForAnOpenDialog()
    {
        QDialog question(m_ours->window.get());
        question.open();
        m_ours->window->openLinkOrFile(u"dlo://queen?"_s);
        QCOMPARE(notice(*m_ours), QString());
        question.reject();
        QTRY_VERIFY(notice(*m_ours).contains(u"incomplete"_s));
    }

    void aDeveloperFixesAMaskedIncidentAndSendsItBack()
    {
        const QString sent = m_ours->dir.filePath(u"sent.jsonl"_s);
        const QString reply = m_ours->dir.filePath(u"reply.jsonl"_s);
        DisplayMask::instance().setRules({{m_ours->session->profile().id, MaskRules({u"/email"_s}, {})}});
        m_ours->workspace.setCurrent(m_ours->session);
        setNote(*m_ours, {u"Since the deploy"_s});
        m_ours->window->openLinkOrFile(link().toString());
        QTRY_COMPARE(m_ours->session->letters().total(), 6);
        QTRY_VERIFY(m_ours->find<QAction>("actionSaveIncident")->isEnabled());
        m_ours->trigger("actionSaveIncident");
        QVERIFY(m_ours->find<QCheckBox>("exportMasked")->isChecked());
        finishSaving(*m_ours, sent);
        {
            FullWindow theirs;
            theirs.show();
            openFile(theirs, sent, 6);
            const QString id = theirs.workspace.current()->profile().id;
            QCOMPARE(noteIn(theirs).text, u"Since the deploy"_s);
            theirs.table()->selectRow(0);
            QTRY_VERIFY(theirs.editor()->toPlainText().contains(u"***MASKED***"_s) && !theirs.editor()->isReadOnly());
            for (const char *action : {"actionRedrive", "actionDelete", "actionImportLetters", "actionOpenPlan"})
                QVERIFY2(!theirs.find<QAction>(action)->isEnabled(), action);

            setNote(theirs, {u"Send version 3"_s, u"Ben"_s});
            QVERIFY(!theirs.window->close());
            delete theirs.find<QMessageBox>("closeQuestion");
            QTextCursor seven = theirs.editor()->document()->find(u"7"_s);
            seven.insertText(u"3"_s);
            QTRY_VERIFY(theirs.find<QPushButton>("fixReviewAll")->text().startsWith(u"Save fix for 5 message"_s));
            theirs.find<QPushButton>("fixReviewAll")->click();
            finishSaving(theirs, reply);
            QTRY_VERIFY(!theirs.window->letterPane()->draftController().hasUnsavedEdits());
            QVERIFY(!QFile::exists(theirs.dir.filePath(u"connections.json"_s)));
            QVERIFY(!QFile::exists(theirs.dir.filePath(u"decoders"_s)));
            QVERIFY(theirs.workspace.close(id));
            QTRY_VERIFY(theirs.profiles.profiles().empty());
        }
        openFile(*m_ours, reply, 6);
        m_ours->table()->selectRow(0);
        QTRY_VERIFY(m_ours->find<QLabel>("fixTitle")->text().contains(u"/version from 7 to 3"_s));
        m_ours->find<QToolButton>("bandIncident")->click();
        QTRY_VERIFY(m_ours->find<QPlainTextEdit>("incidentCauses")->toPlainText().contains(u"/version from 7 to 3"_s));
        QVERIFY(m_ours->window->findChild<FixController *>()->saved().fixes().empty());
        m_ours->find<QPushButton>("incidentContinue")->click();
        QTRY_COMPARE(m_ours->workspace.current(), m_ours->session);
        QCOMPARE(noteIn(*m_ours), CauseNote(u"Since the deploy · Send version 3"_s, u"Ben"_s));
        const auto *offer = m_ours->find<QPushButton>("fixReviewAll");
        QTRY_VERIFY(offer->isVisible() && offer->text().endsWith(u"all 5…"_s));
    }

    void aFixReturnsToACauseThatNamesAMaskedValue()
    {
        auto blocked = sampleLetters(3);
        const QStringList names{u"Li Wei"_s, u"Jonas"_s, u"Grace"_s};
        for (qsizetype at = 0; DeadLetter & letter : blocked) {
            letter.error = u"Customer %1 is blocked"_s.arg(names.at(at));
            letter.payload = Slice::of(u"{\"version\":7,\"name\":\"%1\"}"_s.arg(names.at(at++)).toUtf8());
        }
        m_ours->broker->setLetters(blocked);
        m_ours->session->loader().load({.queue = u"orders"_s});
        QTRY_COMPARE(m_ours->session->letters().rowCount(), 3);
        DisplayMask::instance().setRules({{m_ours->session->profile().id, MaskRules({u"/name"_s}, {})}});
        const QString sent = m_ours->dir.filePath(u"sent.jsonl"_s);
        const QString reply = m_ours->dir.filePath(u"reply.jsonl"_s);
        QTRY_VERIFY(m_ours->find<QAction>("actionSaveIncident")->isEnabled());
        m_ours->trigger("actionSaveIncident");
        finishSaving(*m_ours, sent);

        openFile(*m_ours, sent, 3);
        m_ours->table()->selectRow(0);
        QTRY_VERIFY(m_ours->editor()->toPlainText().contains(u"***MASKED***"_s) && !m_ours->editor()->isReadOnly());
        m_ours->editor()->document()->find(u"7"_s).insertText(u"3"_s);
        QTRY_VERIFY(m_ours->find<QPushButton>("fixReviewAll")->isVisible());
        const QString edited = shownId(*m_ours);
        m_ours->table()->selectRow(1); // the edit still counts
        QTRY_VERIFY(shownId(*m_ours) != edited);
        m_ours->trigger("actionSaveIncident");
        finishSaving(*m_ours, reply);

        m_ours->workspace.setCurrent(m_ours->session);
        openFile(*m_ours, reply, 3);
        m_ours->find<QToolButton>("bandIncident")->click();
        m_ours->find<QPushButton>("incidentContinue")->click();
        QTRY_COMPARE(m_ours->workspace.current(), m_ours->session);
        const auto *offer = m_ours->find<QPushButton>("fixReviewAll");
        QTRY_VERIFY(offer->isVisible() && offer->text().endsWith(u"all 3…"_s));
    }

    void whatLooksPrivateIsHiddenWithAClick()
    {
        auto all = sampleLetters(3);
        for (DeadLetter &letter : all)
            letter.payload = Slice::of(R"({"to":"ana@example.org","lastName":"Quill","remark":"gate code"})"_ba);
        m_ours->broker->setLetters(all);
        m_ours->session->loader().load({.queue = u"orders"_s});
        QTRY_COMPARE(m_ours->session->letters().rowCount(), 3);
        QTRY_VERIFY(m_ours->find<QAction>("actionSaveIncident")->isEnabled());
        m_ours->trigger("actionSaveIncident");
        QAbstractItemModel *rules = m_ours->find<QTreeView>("maskReviewRules")->model();
        const auto row = [rules](int at) {
            return u"%1: %2"_s.arg(rules->index(at, 0).data().toString(), rules->index(at, 1).data().toString());
        };
        QTRY_COMPARE(row(0), u"E-mail addresses: 3 hidden"_s);
        QCOMPARE(row(1), u"Card numbers: none found"_s);
        QCOMPARE(row(6), u"Names, addresses and IDs: 3 hidden"_s);
        QCOMPARE(rules->rowCount(), 7);
        QVERIFY(rules->setData(rules->index(6, 0), Qt::Unchecked, Qt::CheckStateRole));
        QTRY_COMPARE(row(7), u"lastName: 3 readable"_s);
        QVERIFY(rules->setData(rules->index(7, 0), Qt::Checked, Qt::CheckStateRole));
        QTRY_COMPARE(row(7), u"lastName: 3 hidden"_s);
        QTest::keyClicks(m_ours->find<QLineEdit>("maskReviewField"), u"remark"_s);
        QVERIFY(!m_ours->find<QPushButton>("exportStart")->isEnabled());
        QTest::keyClick(m_ours->find<QLineEdit>("maskReviewField"), Qt::Key_Return);
        QFile sent(m_ours->dir.filePath(u"sent.jsonl"_s));
        finishSaving(*m_ours, sent.fileName());

        m_ours->window->findChild<LettersPane *>()->showLetter(all.front().key());
        m_ours->trigger("actionCopyForTicket");
        QTRY_VERIFY(QGuiApplication::clipboard()->text().contains(u"Masking rules: "_s));
        QVERIFY(sent.open(QFile::ReadOnly));
        const QByteArray both = sent.readAll() + QGuiApplication::clipboard()->text().toUtf8();
        for (const char *value : {"ana@", "Quill", "gate code"})
            QVERIFY2(!both.contains(value), value);
        openFile(*m_ours, sent.fileName(), 3);
        m_ours->find<QToolButton>("bandIncident")->click();
        QVERIFY(m_ours->find<QLabel>("incidentMasking")
                    ->text()
                    .endsWith(u"lastName, remark. Other private data may remain."));
    }

    void aFixMadeOnADumpAsksWhereItBelongs()
    {
        QFile dump(m_ours->dir.filePath(u"dump.jsonl"_s));
        QVERIFY(dump.open(QIODevice::WriteOnly) && dump.write("{\"version\":7}\n{\"version\":7}\n") > 0
                && dump.flush());
        openFile(*m_ours, dump.fileName(), 2);
        m_ours->table()->selectRow(0);
        QTRY_VERIFY(m_ours->editor()->toPlainText().contains(u'7') && !m_ours->editor()->isReadOnly());
        m_ours->editor()->document()->find(u"7"_s).insertText(u"3"_s);
        auto *offer = m_ours->find<QPushButton>("fixReviewAll");
        QTRY_VERIFY(offer->isVisible());
        offer->click();
        const QString reply = m_ours->dir.filePath(u"reply.jsonl"_s);
        finishSaving(*m_ours, reply);

        m_ours->workspace.setCurrent(m_ours->session);
        openFile(*m_ours, reply, 2);
        m_ours->find<QToolButton>("bandIncident")->click();
        m_ours->find<QPushButton>("incidentContinue")->click();
        m_ours->find<QComboBox>("incidentSourceQueue")->setEditText(u"orders"_s);
        m_ours->find<QDialog>("incidentSource")->accept();
        QTRY_COMPARE(m_ours->workspace.current(), m_ours->session);
        QTRY_VERIFY(offer->isVisible() && offer->text().endsWith(u"all 6…"_s));
    }

    void aLinkToAFinishedCauseSaysSo()
    {
        DeepLink finished = link();
        finished.cause = u"fixed long ago"_s;
        m_ours->window->openLinkOrFile(finished.toString());
        QTRY_VERIFY(notice(*m_ours).contains(u"no open messages with the linked failure cause"_s));
        QTRY_COMPARE(m_ours->session->letters().rowCount(), 6);
    }

    void aFileThatCannotBeReadOpensNothing()
    {
        m_ours->window->openLinkOrFile(m_ours->dir.filePath(u"missing.jsonl"_s));
        QTRY_VERIFY(notice(*m_ours).contains(u"missing.jsonl"_s));
        QCOMPARE(m_ours->profiles.profiles().size(), 1);

        QFile healthy(m_ours->dir.filePath(u"payloads.jsonl"_s));
        QVERIFY(healthy.open(QIODevice::WriteOnly) && healthy.write("{}\n") > 0 && healthy.flush());
        openFile(*m_ours, healthy.fileName(), 1);
        QCOMPARE(notice(*m_ours), QString());
    }
};

QTEST_MAIN(TestHandOver)
#include "tst_handover.moc"
