// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "messages/names/messagenamer.h"
#include "payload/masking/displaymask.h"
#include "support/await.h"
#include "views/common/plainlabel.h"
#include "views/messages/export/tickettext.h"

#include <QHeaderView>
#include <QListWidget>
#include <QMenu>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestNamedMessages : public QObject
{
    Q_OBJECT

    using Model = LetterTableModel;
    std::unique_ptr<test::FullWindow> m_app;
    Session *m_session = nullptr;

    static DeadLetter message(int number, const QByteArray &payload, const QString &queue = u"orders"_s)
    {
        DeadLetter letter = test::sampleLetter(number, queue);
        letter.payload = Slice::of(payload);
        return letter;
    }
    QString names() const
    {
        QStringList cells;
        for (int row = 0; row < m_session->letters().rowCount(); ++row)
            cells.append(m_session->letters().index(row, Model::Name).data().toString());
        return cells.join(u' ');
    }
    QString title() const
    {
        return m_session->letters().headerData(Model::Name, Qt::Horizontal, Qt::DisplayRole).toString();
    }
    QString heading() const { return m_app->find<PlainLabel>("letterName")->fullText(); }
    bool shows(int column) const { return !m_app->table()->isColumnHidden(column); }
    void choose(const QString &text) const
    {
        Q_EMIT m_app->find<QMenu>("columnMenu")->aboutToShow();
        const auto actions = m_app->find<QMenu>("nameFieldMenu")->actions();
        const auto action = std::ranges::find(actions, text, &QAction::text);
        QVERIFY(action != actions.end());
        (*action)->trigger();
    }
    void maskOrders() const
    {
        DisplayMask::instance().setRules({{m_session->profile().id, MaskRules({u"/orderId"_s}, {})}});
    }

private Q_SLOTS:
    void init()
    {
        m_app = std::make_unique<test::FullWindow>();
        m_app->window->resize(1366, 768);
        m_app->show();
        m_session = m_app->open(m_app->addProfile(u"shop"_s),
                                {message(3, R"({"orderId":"ORD-8813","invoiceNo":"INV-100"})"), message(2, "{}"),
                                 message(1, R"({"orderId":"ORD-8812","invoiceNo":"INV-200"})")});
        QTRY_COMPARE(title(), u"orderId"_s);
        m_app->table()->selectRow(0);
        QTRY_COMPARE(heading(), u"ORD-8813"_s);
    }
    void cleanup()
    {
        DisplayMask::instance().setRules({});
        m_app.reset();
    }

    void theNameComesFirstAndSortsAcrossQueues()
    {
        QCOMPARE(m_app->table()->horizontalHeader()->logicalIndex(0), Model::Name);
        QVERIFY(shows(Model::Name) && !shows(Model::TransactionId));
        QCOMPARE(names(), u"ORD-8813 tx-2 ORD-8812"_s);
        m_app->table()->sortByColumn(Model::Name, Qt::AscendingOrder);
        m_session->letters().append({message(4, R"({"refundId":"GS-100"})", u"refunds"_s)});
        QTRY_COMPARE(names(), u"GS-100 ORD-8812 ORD-8813 tx-2"_s);
        QTRY_COMPARE(title(), u"Message"_s);
    }

    void theHeaderMenuChoosesAFieldOrTheId()
    {
        choose(u"/invoiceNo"_s);
        QCOMPARE(names(), u"INV-100 tx-2 INV-200"_s);
        QCOMPARE(heading(), u"INV-100"_s);
        QTRY_COMPARE(title(), u"invoiceNo"_s);
        QTRY_COMPARE(MessageNamer(offlineDecoder(m_app->journal.file(), m_session->addressKey()))
                         .nameOf(m_session->letters().entry(0))
                         .text,
                     u"INV-100"_s);
        choose(u"&Broker's ID"_s);
        QTRY_VERIFY(!shows(Model::Name) && shows(Model::TransactionId));
        QCOMPARE(heading(), u"tx-3"_s);
        choose(u"&Automatic (orderId)"_s);
        QTRY_VERIFY(shows(Model::Name));
        QCOMPARE(heading(), u"ORD-8813"_s);
    }

    void aRightClickInThePayloadChoosesThatField()
    {
        QPlainTextEdit *editor = m_app->editor();
        QTRY_VERIFY(editor->toPlainText().contains(u"INV-100"));
        const QPoint point = editor->cursorRect(editor->document()->find(u"INV-"_s)).center();
        QTest::mouseClick(editor->viewport(), Qt::RightButton, {}, point);
        Q_EMIT editor->customContextMenuRequested(point);
        auto *action = m_app->find<QAction>("payloadNameField");
        QTRY_COMPARE(action->text(), u"Name messages b&y invoiceNo"_s);
        action->trigger();
        QCOMPARE(heading(), u"INV-100"_s);
    }

    void maskingFallsBackToTheId()
    {
        maskOrders();
        QCOMPARE(names(), u"tx-3 tx-2 tx-1"_s);
        QCOMPARE(heading(), u"tx-3"_s);
        DisplayMask::instance().setRevealed(true);
        QCOMPARE(names(), u"ORD-8813 tx-2 ORD-8812"_s);
        QCOMPARE(heading(), u"ORD-8813"_s);
    }

    void anUnknownOutcomeHasItsName()
    {
        const DeadLetter letter = m_session->letters().letter(2).value();
        m_app->broker->pushes.failNext({.kind = ErrorKind::Timeout, .mayHaveHappened = true});
        const auto request = RedriveRequest::republish(letter, letter.payload.bytes(), letter.home(), true);
        QCOMPARE(test::await(m_session->redriver().execute(request)).outcome, Outcome::Unknown);
        QTRY_COMPARE(m_session->policy().unfinished().size(), 1);
        m_app->trigger("actionUnfinished");
        const QAbstractItemModel *model = m_app->find<QTableView>("historyMessages")->model();
        const auto row = [model] { return model->index(0, 0).data().toString(); };
        QTRY_COMPARE(row(), u"ORD-8812"_s);
        maskOrders();
        QVERIFY(!row().contains(u"8812"));
    }

    void theTicketNamesItsSampleUnlessItWasDecrypted()
    {
        Ticket ticket;
        ticket.sample = m_session->letters().letter(0).value();
        ticket.loaded = m_session->letters().store().snapshot();
        QVERIFY(ticketText(ticket).contains(u"| orderId | ID |"));
        ticket.sample.protection = Protection::DecryptedByBroker;
        QVERIFY(!ticketText(ticket).contains(u"8813"));
    }

    void theTicketDoesNotQuoteAnOmittedPayload()
    {
        Ticket ticket;
        ticket.sample = {.error = u"Mr Quill is unknown"_s, .payload = Slice::of(R"({"who":"Zoltan Quill"})"_ba)};
        ticket.sample.protection = Protection::DecryptedByBroker;
        ticket.link.kind = u"queen"_s;
        const QString text = ticketText(ticket);
        QVERIFY2(text.contains(u"Mr ***MASKED*** is unknown") && !text.contains(u"Quill"), qPrintable(text));
        ticket.includesDecrypted = true;
        QVERIFY(ticketText(ticket).contains(u"Mr Quill is unknown"));
    }
};

QTEST_MAIN(TestNamedMessages)
#include "tst_namedmessages.moc"
