// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/lettercsv.h"
#include "messages/exchange/lettersreader.h"
#include "support/loopwatch.h"
#include "support/scale.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "views/messages/export/exportdialog.h"
#include "views/messages/list/lettertableview.h"
#include "windowfixture.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QDate>
#include <QDir>
#include <QFileDialog>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSemaphore>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

//! Holds the export's worker at its second row.
class HeldColumns : public CsvColumns
{
public:
    [[nodiscard]] QStringList names() const override { return {}; }
    void add(CsvRow &, const DeadLetter &) const override { m_rows.acquire(); }
    void release() { m_rows.release(1000); }

private:
    mutable QSemaphore m_rows{1};
};

} // namespace

class TestExportDialog : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;
    LetterTableView *m_table = nullptr;
    QTemporaryDir m_out;
    std::shared_ptr<HeldColumns> m_held;

    void openWith(const std::vector<DeadLetter> &letters, const QString &name = u"payments"_s)
    {
        m_session = m_fixture->open(m_fixture->addProfile(name), letters);
        m_table = m_fixture->find<LetterTableView>("letterTable");
        [&] { QTRY_COMPARE(m_table->model()->rowCount(), int(letters.size())); }();
        m_table->setFocus();
    }
    QAction *action() const { return m_fixture->find<QAction>("actionExport"); }
    ExportDialog *dialog() const { return m_fixture->window->findChild<ExportDialog *>(u"exportDialog"_s); }
    //! By the keys of the action, as soon as it is enabled; waits until the letters are counted.
    ExportDialog *openDialog()
    {
        [&] { QTRY_VERIFY(action()->isEnabled()); }();
        QTest::keyClick(m_table, Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
        [&] { QTRY_VERIFY(dialog() && dialog()->isVisible()); }();
        [&] { QTRY_VERIFY(part<QPushButton>("exportStart")->isEnabled()); }();
        dialog()->activateWindow();
        [&] { QTRY_COMPARE(QApplication::activeWindow(), dialog()); }();
        return dialog();
    }
    template <typename T>
    T *part(const char *name) const
    {
        T *found = dialog()->findChild<T *>(QString::fromLatin1(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    QString path(const QString &name = u"out.jsonl"_s) const { return m_out.filePath(name); }
    void type(const QString &file) const
    {
        auto *line = part<QLineEdit>("exportFile");
        line->setFocus();
        line->selectAll();
        QTest::keyClicks(line, file);
    }
    //! Enter, as the person would; gives what is said then.
    QString run(const char *where = "exportFile")
    {
        part<Banner>("exportBanner")->dismiss();
        QTest::keyClick(part<QWidget>(where), Qt::Key_Return);
        [&] { QTRY_VERIFY(part<Banner>("exportBanner")->isVisible()); }();
        QStringList said;
        for (const auto *label : part<Banner>("exportBanner")->findChildren<PlainLabel *>())
            said << label->fullText();
        return said.join(u' ');
    }
    void startHeldExport()
    {
        openWith(test::sampleLetters(20));
        (new ExportDialog({.shown = m_table->shownLetters(), .columns = m_held}, m_fixture->settings,
                          m_fixture->window.get()))
            ->show();
        part<QRadioButton>("exportAsCsv")->click();
        QTRY_VERIFY(part<QPushButton>("exportStart")->isEnabled());
        part<QPushButton>("exportStart")->click();
        QTRY_VERIFY(part<QProgressBar>("exportProgress")->value() > 0);
    }
    static std::vector<DeadLetter> read(const QString &name)
    {
        std::vector<DeadLetter> letters;
        QFile file(name);
        [&] { QVERIFY2(file.open(QIODevice::ReadOnly), qPrintable(name)); }();
        LettersReader reader(file);
        while (const auto item = reader.next())
            letters.push_back(std::get<ReadLetter>(*item).letter);
        [&] { QVERIFY(reader.head() && reader.ending().isWhole()); }();
        return letters;
    }
    QStringList files() const { return QDir(m_out.path()).entryList(QDir::Files | QDir::Hidden); }
    static QByteArray contentOf(const QString &name)
    {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_held = std::make_shared<HeldColumns>();
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->settings.setValue(u"export/folder"_s, m_out.path());
        m_fixture->window->resize(1400, 900);
        m_fixture->window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_fixture->window.get()));
    }
    void cleanup()
    {
        m_held->release();
        m_fixture.reset();
        for (const auto &name : files())
            QFile::remove(path(name));
    }

    void omitsAFilterThatMayQuoteDecryptedText()
    {
        const QTemporaryDir folder;
        const auto decoders = std::make_shared<QueueDecoders>(folder.filePath(u"journal"_s), QString(), nullptr);
        QVERIFY(decoders->save(u"other"_s, {.steps = {DecoderId::Decrypt}}));
        QVERIFY(decoders->chainOf(u"other"_s));
        openWith(test::sampleLetters(2));
        (new ExportDialog({.shown = m_table->shownLetters(),
                           .head = {.filter = u"hushhush"_s},
                           .decoder = MessageDecoder({.decoders = decoders})},
                          m_fixture->settings, m_fixture->window.get()))
            ->show();
        QTRY_VERIFY(part<QPushButton>("exportStart")->isEnabled());
        type(path());
        run();
        QCOMPARE(read(path()).size(), 2);
        QVERIFY(!contentOf(path()).contains("hushhush"));
    }

    void theActionSaysWhyItCannot()
    {
        QVERIFY(!action()->isEnabled());
        QVERIFY(action()->toolTip().contains(u"No connection is open."_s));
        openWith({});
        QTRY_VERIFY(action()->toolTip().contains(u"The message list is empty."_s));
        QVERIFY(!action()->isEnabled());
        m_fixture->broker->setLetters(test::sampleLetters(3));
        m_fixture->find<QAction>("actionRefresh")->trigger();
        QTRY_VERIFY(action()->isEnabled());
        QVERIFY(!action()->toolTip().contains(u"Unavailable"_s));
        QVERIFY(m_table->actions().contains(action()));
        m_fixture->find<QAction>("actionDisconnect")->trigger();
        QTRY_VERIFY(!action()->isEnabled());
    }

    void exportsTheSelectionByKeyboard()
    {
        openWith(test::sampleLetters(20));
        for (int i = 0; i < 3; ++i)
            QTest::keyClick(m_table, Qt::Key_J, i == 0 ? Qt::NoModifier : Qt::ShiftModifier);
        QCOMPARE(m_table->selectedCount(), 3);
        const QDate before = QDate::currentDate();
        openDialog();
        QVERIFY(part<QRadioButton>("exportSelected")->isChecked());
        QCOMPARE(part<QRadioButton>("exportSelected")->text(), u"&Selected messages (3)"_s);
        QCOMPARE(part<QRadioButton>("exportShown")->text(), u"&All messages in the list (20)"_s);
        QVERIFY(part<PlainLabel>("exportNote")->fullText().startsWith(u"3 messages, "_s));
        const auto pathOn
            = [this](QDate day) { return path(u"dead-letters-%1.jsonl"_s.arg(day.toString(Qt::ISODate))); };
        const QString proposed = part<QLineEdit>("exportFile")->text();
        QVERIFY2(proposed == pathOn(before) || proposed == pathOn(QDate::currentDate()), qPrintable(proposed));
        type(path());
        const auto said = run();
        QVERIFY2(said.contains(u"3 messages exported to "_s + path()), qPrintable(said));
        const auto letters = read(path());
        QCOMPARE(letters.size(), 3U);
        for (int row = 0; row < 3; ++row) {
            QCOMPARE(letters[size_t(row)].key(), m_session->letters().letter(row)->key());
            QCOMPARE(letters[size_t(row)].payload.bytes(), m_session->letters().letter(row)->payload.bytes());
        }
        const auto head = contentOf(path()).split('\n').first();
        QVERIFY(head.contains("\"connection\":\"payments\"") && head.contains("\"address\":\"http://127.0.0.1:1\""));
        QCOMPARE(part<QPushButton>("exportCancel")->text(), u"&Close"_s);
        QKeyEvent held(QEvent::KeyPress, Qt::Key_Return, Qt::NoModifier, u"\r"_s, true);
        QApplication::sendEvent(dialog(), &held);
        QVERIFY(dialog()->isVisible());
        QTest::keyClick(dialog(), Qt::Key_Return);
        QTRY_VERIFY(!dialog());
    }

    void exportsWhatTheFilterShows()
    {
        openWith(test::sampleLetters(200));
        m_session->letters().setFilter(m_session->letters().letter(7)->transactionId);
        QTRY_VERIFY(m_table->model()->rowCount() < 200);
        const int shown = m_table->model()->rowCount();
        m_table->selectRow(0); // one letter is what one looks at, not what one has chosen
        openDialog();
        QVERIFY(part<QRadioButton>("exportShown")->isChecked());
        QCOMPARE(part<QRadioButton>("exportShown")->text(), u"&All messages matching the filter (%1)"_s.arg(shown));
        QCOMPARE(part<QRadioButton>("exportSelected")->text(), u"&Selected messages (1)"_s);
        // What it counts is what it writes, whatever becomes of the list meanwhile.
        m_session->letters().setFilter({});
        QTRY_COMPARE(m_table->model()->rowCount(), 200);
        type(u'"' + path() + u'"'); // as Explorer copies a path
        run();
        QCOMPARE(int(read(path()).size()), shown);
    }

    void lateIncidentSourcesKeepTheResult()
    {
        openWith(test::sampleLetters(2));
        openDialog();
        type(path());
        run();
        dialog()->setIncidentSources({});
        QVERIFY(part<Banner>("exportBanner")->isVisible());
        QVERIFY(part<QPushButton>("exportCancel")->isDefault());
    }

    void decryptedTextIsAskedFor()
    {
        auto letters = test::decryptedLetters(3);
        letters[1].payload = Slice::of("{\"the\":\"secret\"}");
        letters[2].protection = Protection::Envelope;
        letters.push_back(test::sampleLetter(9));
        letters.back().payload = {};
        openWith(letters);
        openDialog();
        QVERIFY(part<QCheckBox>("exportDecrypted")->isVisible());
        QVERIFY(!part<QCheckBox>("exportDecrypted")->isChecked());
        QVERIFY(part<PlainLabel>("exportOfDecrypted")->fullText().contains(u"2 messages with a decrypted payload"_s));
        QVERIFY(part<PlainLabel>("exportOfPayloads")->fullText().contains(u"1 payload could not be decrypted"_s));
        QVERIFY(part<PlainLabel>("exportOfPayloads")->fullText().contains(u"1 message will be exported without"_s));
        type(path());
        auto said = run();
        QVERIFY2(said.contains(u"Exported 2 messages without the decrypted payloads"_s), qPrintable(said));
        QCOMPARE(part<Banner>("exportBanner")->kind(), Banner::Kind::Warning);
        QVERIFY(!contentOf(path()).contains("secret"));
        QCOMPARE(read(path()).size(), 4U);

        QTest::keyClick(part<QCheckBox>("exportDecrypted"), Qt::Key_Space);
        said = run();
        QVERIFY2(said.contains(u"already exists"_s), qPrintable(said));
        QVERIFY(!contentOf(path()).contains("secret")); // not yet
        QVERIFY(part<QCheckBox>("exportReplace")->hasFocus());
        QTRY_VERIFY(!part<QScrollArea>("exportScroll")->verticalScrollBar()->isVisible()); // it has grown
        QTest::keyClick(part<QCheckBox>("exportReplace"), Qt::Key_Space);
        said = run();
        QVERIFY2(said.contains(u"4 messages exported"_s) && !said.contains(u"without the decrypted"_s),
                 qPrintable(said));
        QVERIFY(contentOf(path()).contains("secret"));
        QVERIFY(!part<QCheckBox>("exportReplace")->isVisible()); // it is asked each time
        for (const auto *label : dialog()->findChildren<PlainLabel *>())
            QVERIFY2(!label->isVisible() || label->height() >= label->heightForWidth(label->width()),
                     qPrintable(label->objectName())); // nothing is cut, however much is said
    }

    void aTableHasNoPayloads()
    {
        auto letters = test::decryptedLetters(2);
        letters[0].error = u"=HYPERLINK(\"http://x\")"_s;
        letters[0].payload = Slice::of("{\"the\":\"secret\"}");
        openWith(letters);
        openDialog();
        part<QRadioButton>("exportAsLetters")->setFocus();
        QTest::keyClick(part<QRadioButton>("exportAsLetters"), Qt::Key_Down);
        QVERIFY(part<QRadioButton>("exportAsCsv")->isChecked());
        QVERIFY(part<QLineEdit>("exportFile")->text().endsWith(u".csv"_s));
        QVERIFY(!part<QCheckBox>("exportDecrypted")->isVisible());
        QVERIFY(part<PlainLabel>("exportOfFormat")->fullText().contains(u"apostrophe"_s));
        type(path(u"out.csv"_s));
        QTRY_VERIFY(part<QPushButton>("exportStart")->isEnabled());
        run();
        const auto table = contentOf(path(u"out.csv"_s));
        QCOMPARE(table.count("\r\n"), 3);
        QVERIFY(table.contains("\"'=HYPERLINK(\"\"http://x\"\")\""));
        QVERIFY(!table.contains("secret"));
    }

    void saysWhyItWasNotWritten()
    {
        openWith(test::sampleLetters(3));
        openDialog();
        type(path(u"missing/out.jsonl"_s));
        auto said = run();
        QVERIFY2(said.contains(u"Could not write"_s) && said.contains(u"Reason: "_s), qPrintable(said));
        QCOMPARE(part<Banner>("exportBanner")->kind(), Banner::Kind::Error);
        type(m_out.path());
        said = run();
        QVERIFY2(said.contains(u"is a folder"_s), qPrintable(said));
        part<QLineEdit>("exportFile")->clear();
        QVERIFY(!part<QPushButton>("exportStart")->isEnabled());
        QCOMPARE(part<PlainLabel>("exportWhyNot")->fullText(), u"Choose a file."_s);
        QCOMPARE(files(), QStringList());
    }

    void theFileDialogTakesAndGivesTheName()
    {
        openWith(test::sampleLetters(3));
        openDialog();
        QTest::mouseClick(part<QWidget>("exportBrowse"), Qt::LeftButton);
        auto *chooser = part<QFileDialog>("exportFileDialog");
        QCOMPARE(chooser->acceptMode(), QFileDialog::AcceptSave);
        QCOMPARE(chooser->selectedFiles().first(), part<QLineEdit>("exportFile")->text());
        QFile there(path(u"there.jsonl"_s));
        QVERIFY(there.open(QIODevice::WriteOnly));
        there.close();
        Q_EMIT chooser->fileSelected(path(u"there.jsonl"_s)); // it has asked whether it may be replaced
        chooser->reject();
        QCOMPARE(part<QLineEdit>("exportFile")->text(), path(u"there.jsonl"_s));
        const auto said = run();
        QVERIFY2(said.contains(u"3 messages exported"_s), qPrintable(said));
        type(path(u"there.jsonl"_s));
        QVERIFY(run().contains(u"already exists"_s)); // once only
    }

    void stopLeavesNoFile()
    {
        startHeldExport();
        QVERIFY(dialog()->isExporting());
        QVERIFY(part<PlainLabel>("exportOfProgress")->fullText().contains(u" of 20"_s));
        QCOMPARE(part<QPushButton>("exportCancel")->text(), u"St&op"_s);
        QTest::keyClick(dialog(), Qt::Key_Escape);
        QVERIFY(dialog()); // it stays and says what became of it
        m_held->release();
        QTRY_VERIFY(!dialog()->isExporting());
        QStringList said;
        for (const auto *label : part<Banner>("exportBanner")->findChildren<PlainLabel *>())
            said << label->fullText();
        QVERIFY2(said.join(u' ').contains(u"No file was written."_s), qPrintable(said.join(u' ')));
        QCOMPARE(files(), QStringList());
    }

    void theWindowMayGoMeanwhile()
    {
        startHeldExport();
        m_fixture->window.reset();
        m_held->release();
        QVERIFY(QThreadPool::globalInstance()->waitForDone(dlo::test::tryTimeout())); // it was stopped
        QCOMPARE(files(), QStringList());
    }

    void theWindowNeverStandsStill()
    {
        constexpr int many = test::scaled(5'000, 50'000);
        auto letters = test::sampleLetters(many);
        openWith(letters);
        QTest::keyClick(m_table, Qt::Key_A, Qt::ControlModifier);
        QTRY_VERIFY(
            m_fixture->find<PlainLabel>("lettersSummary")->fullText().contains(u"%1,000 selected"_s.arg(many / 1000)));
        test::LoopWatch watch;
        openDialog();
        watch.report("dialog");
        type(path());
        run();
        watch.report();
        QCOMPARE(contentOf(path()).count('\n'), many + 2);
    }

    void textFromOutsideIsPlain()
    {
        const auto queue = u"<b>orders</b>/../../\u202ex"_s;
        auto letters = test::sampleLetters(2, queue, u"<i>g</i>"_s);
        openWith(letters, u"<img src=x>"_s);
        m_session->loader().load({.queue = queue});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        openDialog();
        const QFileInfo proposed(part<QLineEdit>("exportFile")->text());
        QCOMPARE(proposed.path(), m_out.path());
        QVERIFY(proposed.fileName().startsWith(u"b-orders-b-x-dead-letters-"_s));
        type(path(u"<b>out</b>.jsonl"_s).replace(u"</"_s, u"<"_s));
        const auto said = run();
        QVERIFY2(said.contains(u"<b>out<b>.jsonl"_s), qPrintable(said));
        for (const auto *label : dialog()->findChildren<QLabel *>()) {
            if (label->text().contains(u'<'))
                QCOMPARE(label->textFormat(), Qt::PlainText);
        }
    }

    void everythingHasANameAndAPlace()
    {
        openWith(test::decryptedLetters(3));
        openDialog();
        for (const auto *widget : dialog()->findChildren<QAbstractButton *>())
            QVERIFY2(!widget->isVisible() || !widget->text().isEmpty() || !widget->accessibleName().isEmpty(),
                     qPrintable(widget->objectName()));
        // By Tab alone every control that can be used is reached.
        QSet<QString> reached;
        for (int i = 0; i < 40; ++i) {
            QTest::keyClick(dialog()->focusWidget(), Qt::Key_Tab);
            reached.insert(dialog()->focusWidget()->objectName());
        }
        for (const auto &name : {u"exportShown"_s, u"exportAsLetters"_s, u"exportDecrypted"_s, u"exportFile"_s,
                                 u"exportBrowse"_s, u"exportStart"_s, u"exportCancel"_s})
            QVERIFY2(reached.contains(name), qPrintable(name));
    }
};

QTEST_MAIN(TestExportDialog)
#include "tst_exportdialog.moc"
#include "payload/chain/queuedecoders.h"
