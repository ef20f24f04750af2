// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/trash/trashwindow.h"

#include "trashfixture.h"
#include "masking/displaymask.h"
#include "support/preflightwait.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/send/reviewdialog.h"
#include "views/redrive/runpane.h"
#include "views/review/sentbeforeform.h"
#include "views/trash/retentionform.h"
#include "views/trash/trashcontroller.h"
#include "views/trash/trashmodel.h"
#include "support/pushrequest.h"

#include <QCheckBox>
#include <QClipboard>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTabBar>
#include <QTableView>
#include <QTabWidget>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;

//! The window with the trash, by its keys and buttons.
class TrashWindowTest : public test::TrashFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }
    void empty();
    void searchByKeyboard();
    void takesFiltersAndLists();
    void namesMessagesUnlessMasked();
    void showsAnEntryOutsideTheTrash();
    void showsALetter();
    void putsBackTheExactBytes();
    void oneMessageOffersTheFullForm();
    void severalMessagesGetTheFullForm();
    void retentionChangesOnlyWhenApplied();
    void mnemonicsAreUnique();
    void putBackTwiceIsRefused();
    void whyNotPutBack_data();
    void whyNotPutBack();
    void nothingIsSentWhileReadOnly();
    void emptiesTheSelected();
    void emptyingAsksFirst();
    void theRule();
    void exports();
    void showsAnEntry();
    void reachedByTab();

private:
    TrashWindow *open()
    {
        m_workspace->setCurrent(session());
        auto *window = new TrashWindow(*m_workspace, *m_archive, *m_keeper, m_window.get());
        window->show();
        return window;
    }
    //! As the main window opens it, with the newest message selected.
    void openFromADelete()
    {
        m_workspace->setCurrent(session());
        auto *many = new BulkRedriveController(*m_journal, m_window.get());
        many->setSession(session());
        new TrashController(*m_workspace, *m_settings, *many, m_window.get());
        Q_EMIT many->trashRequested();
        QTRY_VERIFY(find<QPushButton>("trashPutBack")->isEnabled());
    }
    [[nodiscard]] QTableView *table() const { return find<QTableView>("trashTable"); }
    [[nodiscard]] QString text(const char *name) const { return find<QLabel>(name)->text(); }
    void waitForRows(int rows)
    {
        QTRY_COMPARE(table()->model()->rowCount(), rows);
        QTRY_VERIFY(text("trashState").contains("shown"_L1));
    }
};

void TrashWindowTest::empty()
{
    open();
    QTRY_VERIFY(text("trashEmpty").contains("The trash is empty"_L1));
    QVERIFY(!table()->isVisible());
    QVERIFY(!find<QPushButton>("trashPutBack")->isEnabled());
    QVERIFY(!find<QPushButton>("trashEmptyNow")->isEnabled());
    QTRY_VERIFY(text("trashAmount").contains("no messages"_L1));
    QVERIFY(text("trashAmount").contains("Kept indefinitely"_L1));
}

void TrashWindowTest::searchByKeyboard()
{
    for (int i = 0; i < 5; ++i)
        QVERIFY(removed(sampleLetter(i)) > 0);
    auto *window = open();
    QVERIFY(QTest::qWaitForWindowActive(window));
    waitForRows(5);
    QTRY_COMPARE(window->focusWidget(), find<QLineEdit>("trashSearch"));
    QTest::keyClicks(window->focusWidget(), u"tx-3"_s);
    QTest::keyClick(window->focusWidget(), Qt::Key_Return);
    waitForRows(1);
    QVERIFY(window->isVisible()); // Enter searches and closes nothing
    QTest::keyClicks(window->focusWidget(), u" nowhere"_s);
    QTRY_VERIFY(text("trashEmpty").contains("No matches"_L1));
    QVERIFY(!text("trashState").contains("not fully searched"_L1));
    DeadLetter secret = sampleLetter(9);
    secret.protection = Protection::DecryptedByBroker;
    QVERIFY(removed(secret) > 0);
    QTest::keyClick(window->focusWidget(), Qt::Key_Return);
    QTRY_VERIFY(text("trashState").contains("not fully searched"_L1));
}

void TrashWindowTest::takesFiltersAndLists()
{
    for (int i = 20405; i < 20410; ++i)
        QVERIFY(removed(sampleLetter(i)) > 0);
    open();
    waitForRows(5);
    auto *line = find<QLineEdit>("trashSearch");
    line->setText(u"/orderId = 20407"_s);
    waitForRows(1);
    line->setText(u"/orderId ="_s);
    QTRY_VERIFY(find<QLabel>("filterProblem")->isVisible());
    QCOMPARE(table()->model()->rowCount(), 1);
    line->clear();
    QGuiApplication::clipboard()->setText(u"orderId\n20405\n20409\n99999\n"_s);
    QTest::keySequence(line, QKeySequence::Paste);
    waitForRows(2);
    QVERIFY(!find<QLabel>("filterProblem")->isVisible());
}

void TrashWindowTest::namesMessagesUnlessMasked()
{
    QVERIFY(removed(sampleLetter(20406)) > 0);
    const qint64 id = removed(sampleLetter(20407));
    open()->showEntry(id);
    const auto name = [this] { return table()->model()->index(0, TrashModel::Letter).data().toString(); };
    QTRY_COMPARE(name(), u"20407"_s);
    QTRY_COMPARE(text("trashLetterHeading"), u"20407 · orders"_s);
    const auto unmask = qScopeGuard([] { DisplayMask::instance().setRules({}); });
    DisplayMask::instance().setRules({{u"one"_s, MaskRules({u"/orderId"_s}, {})}});
    QSignalSpy renamed(table()->model(), &QAbstractItemModel::dataChanged);
    QCOMPARE(name(), sampleLetter(20407).name());
    QTRY_VERIFY(!renamed.isEmpty());
    QCOMPARE(name(), sampleLetter(20407).name());
}

void TrashWindowTest::showsAnEntryOutsideTheTrash()
{
    const qint64 id = act(sampleLetter(20407), RedriveAction::Push, Step::Done);
    QVERIFY(removed(sampleLetter(1)) > 0);
    open()->showEntry(id);
    QTRY_VERIFY(text("trashLetterHeading").contains("20407"_L1));
    QVERIFY(!find<QPushButton>("trashPutBack")->isEnabled());
}

void TrashWindowTest::showsALetter()
{
    DeadLetter letter = sampleLetter(1);
    letter.error = u"<i>bad</i> %1"_s;
    QVERIFY(removed(letter, u"<b>not wanted</b> %2"_s) > 0);
    open();
    waitForRows(1);
    table()->selectRow(0);
    QTRY_VERIFY(find<QWidget>("trashLetterTabs")->isVisible());
    QTRY_COMPARE(text("trashLetterHeading"), u"1 · orders"_s);
    QVERIFY(text("trashLetterWhat").contains("<b>not wanted</b> %2"_L1));
    QVERIFY(text("trashLetterError").contains("<i>bad</i> %1"_L1));
    QCOMPARE(find<QLabel>("trashLetterError")->textFormat(), Qt::PlainText);
    const auto *tabs = find<QTabWidget>("trashLetterTabs");
    QCOMPARE(tabs->tabText(1), u"&Headers"_s);
    QVERIFY(letter.headers.empty() && !tabs->isTabVisible(1));
}

void TrashWindowTest::putsBackTheExactBytes()
{
    DeadLetter letter = sampleLetter(1);
    const QByteArray payload("{ \"p\" : 1.10,\n\"p\":1e400 , \"z\":\"\\u00e9\" }");
    letter.payload = Slice::of(payload);
    QVERIFY(removed(letter) > 0);
    openFromADelete();
    QCOMPARE(find<QPushButton>("trashPutBack")->text(), u"&Republish to orders…"_s);
    QTest::keyClick(find<QPushButton>("trashPutBack"), Qt::Key_Space);
    QTRY_VERIFY(find<QDialog>("planDialog"));
    QTRY_COMPARE(text("planSummary"), u"1 message → orders"_s);
    QVERIFY(!find<QWidget>("planSamples")->isVisible());
    QTRY_VERIFY(find<QPushButton>("planConfirm")->isEnabled());
    find<QPushButton>("planConfirm")->click();
    QTRY_COMPARE(m_broker->stored().size(), size_t(1));
    QCOMPARE(m_broker->stored().front().payload, payload);
    QCOMPARE(m_broker->stored().front().to.queue, u"orders"_s);
    QCOMPARE(m_broker->stored().front().to.partition, letter.address.partition.value());
    const auto *result = find<QWidget>("trashBanner")->findChild<QLabel *>(u"bannerText"_s);
    QTRY_COMPARE(result->text(), u"1 message republished."_s);

    // A second copy needs to be asked for.
    QTRY_VERIFY(!find<QDialog>("planDialog"));
    QTRY_VERIFY(find<QPushButton>("trashPutBack")->isEnabled());
    find<QPushButton>("trashPutBack")->click();
    QTRY_VERIFY(find<QDialog>("planDialog"));
    test::waitForPreflights(m_window.get());
    QVERIFY(!find<QPushButton>("planConfirm")->isEnabled());
    auto *anyway = m_window->findChild<SentBeforeForm *>()->findChild<QCheckBox *>();
    QTRY_VERIFY(anyway->isVisible());
    anyway->click();
    QTRY_VERIFY(find<QPushButton>("planConfirm")->isEnabled());
}

void TrashWindowTest::oneMessageOffersTheFullForm()
{
    QVERIFY(removed(sampleLetter(1)) > 0);
    openFromADelete();
    find<QPushButton>("trashPutBack")->click();
    QTRY_VERIFY(find<ReviewDialog>("planDialog"));
    QVERIFY(find<QWidget>("stepAdd")->isVisible() && find<QWidget>("planAdvanced")->isVisible());
    QVERIFY(m_broker->stored().empty());
}

void TrashWindowTest::severalMessagesGetTheFullForm()
{
    QVERIFY(removed(sampleLetter(1)) > 0);
    QVERIFY(removed(sampleLetter(2, u"a&b"_s)) > 0);
    openFromADelete();
    auto *republish = find<QPushButton>("trashPutBack");
    QCOMPARE(republish->text(), u"&Republish to a&&b…"_s);
    table()->selectAll();
    QCOMPARE(republish->text(), u"&Republish to queue…"_s);
    republish->click();
    QTRY_VERIFY(find<ReviewDialog>("planDialog"));
    QVERIFY(find<QWidget>("planSamples")->isVisible());
}

void TrashWindowTest::retentionChangesOnlyWhenApplied()
{
    m_keeper->setRule({.days = 30});
    auto *form = new RetentionForm(*m_keeper, m_window.get());
    QVERIFY(text("trashRuleWarning").contains("permanently deleted"_L1));
    find<QCheckBox>("trashRuleBySize")->click();
    find<QSpinBox>("trashRuleSize")->setValue(2);
    QCOMPARE(m_keeper->rule(), (TrashRule{.days = 30}));
    form->apply();
    QCOMPARE(m_keeper->rule(), (TrashRule{.days = 30, .bytes = 2'097'152}));
}

void TrashWindowTest::mnemonicsAreUnique()
{
    QVERIFY(removed(sampleLetter(1)) > 0);
    openFromADelete();
    const auto *window = find<QDialog>("trashWindow");
    QTRY_VERIFY(find<QWidget>("trashLetterTabs")->isVisible());
    QStringList texts;
    for (const QWidget *widget : window->findChildren<QWidget *>()) {
        if (const auto *button = qobject_cast<const QAbstractButton *>(widget); button && button->isVisible())
            texts.append(button->text());
        else if (const auto *label = qobject_cast<const QLabel *>(widget);
                 label && label->buddy() && label->isVisible())
            texts.append(label->text());
        else if (const auto *tabs = qobject_cast<const QTabBar *>(widget))
            for (int tab = 0; tab < tabs->count(); ++tab)
                texts.append(tabs->tabText(tab));
    }
    QSet<QKeySequence> used;
    for (const QString &each : std::as_const(texts)) {
        const auto key = QKeySequence::mnemonic(each);
        QVERIFY2(key.isEmpty() || !used.contains(key), qPrintable(each));
        used.insert(key);
    }
    QVERIFY(used.size() > 5);
}

void TrashWindowTest::putBackTwiceIsRefused()
{
    QVERIFY(removed(sampleLetter(1)) > 0);
    const auto kept = await(m_archive->trash({}));
    const auto letter = await(m_archive->letter(kept->letters.front().entry.id));
    QVERIFY(letter);
    const Destination to{u"orders"_s, letter->address.partition.value()};
    const auto first = await(session()->redriver().execute(test::pushRequest(*letter, letter->payload.bytes(), to)));
    QCOMPARE(first.outcome, Outcome::Done);
    const auto second = await(session()->redriver().execute(test::pushRequest(*letter, letter->payload.bytes(), to)));
    QCOMPARE(second.outcome, Outcome::Refused);
    QCOMPARE(codeName(second), u"sent-before"_s);
    QCOMPARE(m_broker->stored().size(), size_t(1));
}

void TrashWindowTest::whyNotPutBack_data()
{
    QTest::addColumn<RedriveAction>("action");
    QTest::addColumn<Step>("step");
    QTest::addColumn<bool>("elsewhere");
    QTest::addColumn<QString>("why");
    QTest::newRow("deleted") << RedriveAction::Remove << Step::Done << false << QString();
    QTest::newRow("replayed") << RedriveAction::Replay << Step::Done << false << u"duplicate"_s;
    QTest::newRow("unknown") << RedriveAction::Remove << Step::Unknown << false << u"may still be in the DLQ"_s;
    QTest::newRow("of another broker") << RedriveAction::Remove << Step::Done << true << u"“payments” first"_s;
}

void TrashWindowTest::whyNotPutBack()
{
    QFETCH(RedriveAction, action);
    QFETCH(Step, step);
    QFETCH(bool, elsewhere);
    QFETCH(QString, why);
    QVERIFY(act(sampleLetter(1), action, step, u"r"_s, elsewhere ? u"queen http://other:80"_s : QString()) > 0);
    open();
    waitForRows(1);
    table()->selectRow(0);
    QTRY_COMPARE(find<QPushButton>("trashPutBack")->isEnabled(), why.isEmpty());
    QVERIFY(text("trashWhyNot").contains(why));
}

void TrashWindowTest::nothingIsSentWhileReadOnly()
{
    end();
    begin(true);
    QVERIFY(removed(sampleLetter(1)) > 0);
    auto *window = open();
    QSignalSpy asked(window, &TrashWindow::putBackRequested);
    waitForRows(1);
    table()->selectRow(0);
    QTRY_VERIFY(!text("trashWhyNot").isEmpty());
    QVERIFY(!find<QPushButton>("trashPutBack")->isEnabled());
    QVERIFY(session()->writeLock().unlock(u"payments"_s));
    QTRY_VERIFY(find<QPushButton>("trashPutBack")->isEnabled());
    session()->writeLock().lock();
    QTRY_VERIFY(!find<QPushButton>("trashPutBack")->isEnabled());
    QCOMPARE(asked.count(), 0);
}

void TrashWindowTest::emptiesTheSelected()
{
    QVERIFY(removed(sampleLetter(1)) > 0);
    QVERIFY(removed(sampleLetter(2)) > 0);
    open();
    waitForRows(2);
    table()->selectRow(1);
    QTRY_VERIFY(find<QPushButton>("trashEmptyNow")->isEnabled());
    QTest::keyClick(find<QPushButton>("trashEmptyNow"), Qt::Key_Space);
    auto *question = find<QMessageBox>("trashEmptyQuestion");
    QVERIFY(question);
    QVERIFY(question->informativeText().contains("cannot be undone"_L1));
    QVERIFY(question->informativeText().contains("2 messages"_L1));
    find<QPushButton>("trashEmptySelected")->click();
    QTRY_VERIFY(find<QWidget>("trashBanner")->isVisible());
    QTRY_COMPARE(table()->model()->index(1, TrashModel::Size).data().toString(), u"Erased"_s);
    QVERIFY(table()->model()->index(0, TrashModel::Size).data().toString() != u"Erased"_s);
}

void TrashWindowTest::emptyingAsksFirst()
{
    QVERIFY(removed(sampleLetter(1)) > 0);
    open();
    waitForRows(1);
    QTRY_VERIFY(find<QPushButton>("trashEmptyNow")->isEnabled());
    find<QPushButton>("trashEmptyNow")->click();
    auto *question = find<QMessageBox>("trashEmptyQuestion");
    QVERIFY(question);
    QVERIFY(!find<QPushButton>("trashEmptySelected")); // nothing is
    QCOMPARE(question->defaultButton(), question->button(QMessageBox::Cancel));
    QTest::keyClick(question, Qt::Key_Return);
    QTRY_VERIFY(!find<QMessageBox>("trashEmptyQuestion"));
    QCOMPARE(await(m_archive->survey()).value().letters, 1);
}

void TrashWindowTest::theRule()
{
    open();
    find<QPushButton>("trashRule")->click();
    QVERIFY(find<QDialog>("trashRuleDialog"));
    QVERIFY(!find<QSpinBox>("trashRuleDays")->isEnabled());
    QTest::keyClick(find<QWidget>("trashRuleByAge"), Qt::Key_Space);
    find<QSpinBox>("trashRuleDays")->setValue(30);
    find<QPushButton>("trashRuleOk")->click();
    QCOMPARE(m_keeper->rule(), (TrashRule{.days = 30}));
    QTRY_VERIFY(text("trashAmount").contains("Retention: 30 days"_L1));
}

void TrashWindowTest::exports()
{
    QVERIFY(removed(sampleLetter(1)) > 0);
    auto *window = open();
    for (const auto &[name, begin] : {std::pair(u"j.jsonl"_s, "{\"format\""_ba), {u"j.CSV"_s, "\xEF\xBB\xBFid,"_ba}}) {
        const auto file = m_dir->filePath(name);
        window->exportTo(file);
        QTRY_VERIFY(find<QWidget>("trashBanner")->isVisible() && find<QPushButton>("trashExport")->isEnabled());
        QFile read(file);
        QVERIFY(read.open(QIODevice::ReadOnly));
        const auto all = read.readAll();
        QVERIFY(all.startsWith(begin));
        QVERIFY(all.contains("tx-1"));
    }
}

void TrashWindowTest::showsAnEntry()
{
    constexpr int count = 2 * int(TrashModel::atOnce) + 20;
    const JournalEntry deletion{.broker = session()->broker(), .action = RedriveAction::Remove, .step = Step::Done};
    std::vector<DeadLetter> letters(count);
    std::vector<EntryClaim> claims(count);
    for (std::size_t i = 0; i < letters.size(); ++i) {
        letters[i] = sampleLetter(int(i));
        claims[i] = {&deletion, &letters[i]};
    }
    const auto ids = await(m_journal->claimAll(claims)).value();
    auto *window = open();
    find<QLineEdit>("trashSearch")->setText(u"nowhere"_s);
    window->showEntry(*ids[505]); // beyond the first page, and not what is searched for
    QTRY_COMPARE(text("trashLetterHeading"), u"505 · orders"_s);
    QVERIFY(find<QLineEdit>("trashSearch")->text().isEmpty());
    window->showEntry(*ids[5]); // too far down to scroll to
    waitForRows(1);
    QTRY_COMPARE(text("trashLetterHeading"), u"5 · orders"_s);
    QVERIFY(find<QPushButton>("trashPutBack")->isEnabled());
}

void TrashWindowTest::reachedByTab()
{
    QVERIFY(removed(sampleLetter(1)) > 0);
    auto *window = open();
    QVERIFY(QTest::qWaitForWindowActive(window));
    waitForRows(1);
    table()->selectRow(0);
    QTRY_VERIFY(find<QPushButton>("trashPutBack")->isEnabled() && find<QPushButton>("trashEmptyNow")->isEnabled());
    QSet<QString> reached;
    for (int i = 0; i < 60; ++i) {
        if (window->focusWidget())
            reached.insert(window->focusWidget()->objectName());
        QTest::keyClick(window->focusWidget() ? window->focusWidget() : window, Qt::Key_Tab);
    }
    for (const auto *name : {"trashSearch", "trashConnection", "trashTime", "trashTable", "trashPutBack", "trashExport",
                             "trashRule", "trashEmptyNow", "trashClose"})
        QVERIFY2(reached.contains(QLatin1StringView(name)), name);
}

QTEST_MAIN(TrashWindowTest)
#include "tst_trashwindow.moc"
