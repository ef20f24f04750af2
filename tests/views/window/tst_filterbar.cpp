// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/lettertablemodel.h"
#include "messages/search/searchmemory.h"
#include "support/fakebroker.h"
#include "views/messages/list/filterbar.h"

#include <QApplication>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The filter line as hands on a keyboard find it.
class TestFilterBar : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<QWidget> m_window;
    std::unique_ptr<LetterTableModel> m_letters;
    FilterBar *m_bar = nullptr;
    QLineEdit *m_line = nullptr;

    template <typename T>
    T *find(const char *name) const
    {
        T *found = m_window->findChild<T *>(QString::fromLatin1(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    bool offers() const { return find<QWidget>("searchSuggestions")->isVisible(); }
    QStringList offered() const
    {
        QStringList texts;
        const auto *model = find<QListView>("searchSuggestionList")->model();
        for (int row = 0; row < model->rowCount(); ++row)
            texts << model->index(row, 0).data().toString();
        return offers() ? texts : QStringList();
    }
    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier)
    {
        QTest::keyClick(qApp->focusWidget() ? qApp->focusWidget() : m_window.get(), key, modifiers);
    }
    void type(const QString &text) { QTest::keyClicks(m_line, text); }
    //! As it is when it is opened.
    QMenu *openMenu()
    {
        auto *menu = find<QMenu>("filterMenuEntries");
        Q_EMIT menu->aboutToShow();
        return menu;
    }
    static QAction *entry(const QMenu *menu, const QString &text)
    {
        for (QAction *action : menu->actions()) {
            if (QString(action->text()).remove(u'&') == text)
                return action;
        }
        return nullptr;
    }
    void nameIs(const QString &name)
    {
        auto *dialog = find<QDialog>("filterNameDialog");
        auto *edit = dialog->findChild<QLineEdit *>(u"filterName"_s);
        edit->selectAll();
        QTest::keyClicks(edit, name);
        QTest::keyClick(edit, Qt::Key_Return);
    }

private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_settings = std::make_unique<QSettings>(m_dir->filePath(u"settings.ini"_s), QSettings::IniFormat);
        m_letters = std::make_unique<LetterTableModel>(nullptr);
        std::vector<DeadLetter> letters;
        letters.reserve(20);
        for (int i = 1; i <= 20; ++i)
            letters.push_back(test::sampleLetter(i, i % 4 == 0 ? u"rare queue"_s : u"orders"_s));
        m_letters->append(std::move(letters));
        makeBar();
    }
    void cleanup()
    {
        m_window.reset();
        m_letters.reset();
    }

    void suggestsFieldsAndValues()
    {
        type(u"qu"_s);
        QTRY_COMPARE(offered(), QStringList(u"queue:"_s));
        QVERIFY(m_line->hasFocus());
        key(Qt::Key_Down);
        key(Qt::Key_Return); // takes it, and does not leave
        QCOMPARE(m_line->text(), u"queue:"_s);
        QTRY_COMPARE(offered(), QStringList({u"orders"_s, u"\"rare queue\""_s}));
        key(Qt::Key_Down);
        key(Qt::Key_Down);
        key(Qt::Key_Tab);
        QCOMPARE(m_line->text(), u"queue:\"rare queue\""_s);
        QVERIFY(!offers());
        QVERIFY(m_line->hasFocus());
        QTRY_COMPARE(m_letters->rowCount(), 5);
        QTest::keyClick(m_line, Qt::Key_Z, Qt::ControlModifier); // as if it had been typed
        QVERIFY(m_line->text() != u"queue:\"rare queue\""_s);
    }

    void enterAndTabAreTheLinesOwn()
    {
        QSignalSpy left(m_bar, &FilterBar::left);
        type(u"queue:or"_s);
        QTRY_COMPARE(offered(), QStringList(u"orders"_s));
        key(Qt::Key_Return); // nothing was chosen
        QCOMPARE(left.size(), 1);
        QCOMPARE(m_line->text(), u"queue:or"_s);
        QVERIFY(!offers());
        m_line->setFocus();
        type(u"d"_s);
        QTRY_VERIFY(offers());
        key(Qt::Key_Tab);
        QCOMPARE(m_line->text(), u"queue:ord"_s);
        QVERIFY(!m_line->hasFocus());
        QVERIFY(!offers());
    }

    void escapeClosesTheSuggestionsFirst()
    {
        QSignalSpy left(m_bar, &FilterBar::left);
        type(u"queue:o"_s);
        QTRY_VERIFY(offers());
        key(Qt::Key_Escape);
        QVERIFY(!offers());
        QCOMPARE(m_line->text(), u"queue:o"_s);
        QCOMPARE(left.size(), 0);
        key(Qt::Key_Escape);
        QCOMPARE(m_line->text(), QString());
        QCOMPARE(left.size(), 1);
    }

    void suggestionsCanBeAskedFor()
    {
        key(Qt::Key_Down);
        QTRY_VERIFY(offered().contains(u"failed:"_s));
        key(Qt::Key_Up);
        key(Qt::Key_Escape);
        key(Qt::Key_Space, Qt::ControlModifier);
        QTRY_VERIFY(offers());
        QCOMPARE(m_line->text(), QString());
        key(Qt::Key_Escape);
        type(u"/order"_s);
        QTRY_COMPARE(offered(), QStringList(u"/orderId"_s));
        const auto *list = find<QListView>("searchSuggestionList");
        QTest::mouseClick(list->viewport(), Qt::LeftButton, Qt::NoModifier,
                          list->visualRect(list->model()->index(0, 0)).center());
        QCOMPARE(m_line->text(), u"/orderId"_s);
        QVERIFY(m_line->hasFocus());
    }

    void anotherListIsAnotherVocabulary()
    {
        type(u"queue:o"_s);
        QTRY_VERIFY(offers());
        m_bar->setLetters(nullptr);
        QVERIFY(!offers());
        QVERIFY(!m_line->isEnabled());
        LetterTableModel others(nullptr);
        others.append({test::sampleLetter(1, u"other"_s)});
        m_bar->setLetters(&others);
        m_line->setFocus();
        type(u"queue:"_s);
        QTRY_COMPARE(offered(), QStringList(u"other"_s));
        m_bar->setLetters(nullptr);
    }

    void usedLinesAreRemembered()
    {
        type(u"queue:orders"_s);
        key(Qt::Key_Return);
        m_line->clear();
        type(u"retries:many"_s); // cannot be read
        key(Qt::Key_Return);
        m_line->clear();
        type(u"tx-1"_s); // stays, without Enter
        QTRY_COMPARE(SearchMemory(*m_settings).lines().size(), 2);
        const auto *history = openMenu()->findChild<QMenu *>(u"filterHistory"_s);
        QCOMPARE(history->actions().size(), 2);
        QCOMPARE(history->actions().at(0)->text(), u"tx-1"_s);
        history->actions().at(1)->trigger();
        QCOMPARE(m_line->text(), u"queue:orders"_s);
        QCOMPARE(m_letters->filter(), u"queue:orders"_s);
        entry(openMenu(), u"Clear history"_s)->trigger();
        QVERIFY(!openMenu()->findChild<QAction *>(u"filterForget"_s)->isEnabled());
        QVERIFY(SearchMemory(*m_settings).lines().isEmpty());
    }

    void filtersAreSavedUnderNames()
    {
        QVERIFY(!find<QAction>("filterSave")->isEnabled());
        type(u"queue:orders"_s);
        key(Qt::Key_Return);
        entry(openMenu(), u"Save filter…"_s)->trigger();
        nameIs(u"mine & yours"_s);
        QCOMPARE(SearchMemory(*m_settings).named().size(), 1);
        m_line->setText(u"tx-2"_s);
        m_bar->apply();
        auto *saved = entry(openMenu(), u"mine  yours"_s); // the "&" is doubled for the menu
        QVERIFY(saved);
        QCOMPARE(saved->text(), u"mine && yours"_s);
        saved->trigger();
        QCOMPARE(m_letters->filter(), u"queue:orders"_s);
    }

    void aNameIsReplacedAfterAQuestion()
    {
        m_line->setText(u"tx-2"_s);
        m_bar->apply();
        entry(openMenu(), u"Save filter…"_s)->trigger();
        nameIs(u"mine"_s);
        m_line->setText(u"tx-3"_s);
        m_bar->apply();
        entry(openMenu(), u"Save filter…"_s)->trigger();
        QTRY_VERIFY(m_window->findChildren<QDialog *>(u"filterNameDialog"_s).size() == 1);
        nameIs(u"MINE"_s);
        auto *dialog = find<QDialog>("filterNameDialog");
        QVERIFY(dialog->isVisible());
        QVERIFY(dialog->findChild<QLabel *>(u"filterNameNote"_s)->text().contains(u"already"_s));
        QCOMPARE(SearchMemory(*m_settings).named().front().line, u"tx-2"_s);
        dialog->findChild<QPushButton *>(u"filterNameSave"_s)->click();
        QCOMPARE(SearchMemory(*m_settings).named().front().line, u"tx-3"_s);
        QCOMPARE(SearchMemory(*m_settings).named().size(), 1);
    }

    void namedFiltersAreRenamedAndDeleted()
    {
        {
            SearchMemory memory(*m_settings);
            memory.save(u"one"_s, u"tx-1"_s);
            memory.save(u"two"_s, u"tx-2"_s);
        }
        makeBar();
        openMenu()->findChild<QMenu *>(u"filterRename"_s)->actions().at(0)->trigger();
        nameIs(u"two"_s); // another one has it
        auto *dialog = find<QDialog>("filterNameDialog");
        QVERIFY(dialog->isVisible());
        nameIs(u"three"_s);
        QCOMPARE(SearchMemory(*m_settings).named().front().name, u"three"_s);
        openMenu()->findChild<QMenu *>(u"filterDelete"_s)->actions().at(0)->trigger();
        auto *question = find<QMessageBox>("filterDeleteQuestion");
        QCOMPARE(question->defaultButton(), question->button(QMessageBox::Cancel));
        question->button(QMessageBox::Cancel)->click();
        QCOMPARE(SearchMemory(*m_settings).named().size(), 2);
        QTRY_VERIFY(!m_window->findChild<QMessageBox *>(u"filterDeleteQuestion"_s));
        openMenu()->findChild<QMenu *>(u"filterDelete"_s)->actions().at(0)->trigger();
        for (auto *button : find<QMessageBox>("filterDeleteQuestion")->findChildren<QPushButton *>()) {
            if (QString(button->text()).remove(u'&') == u"Remove"_s)
                button->click();
        }
        QCOMPARE(SearchMemory(*m_settings).named().size(), 1);
    }

    void offersThePhraseForPastedText()
    {
        DeadLetter letter = test::sampleLetter(21);
        letter.error = u"<b>user</b> not found in run()"_s;
        m_letters->append({letter});
        m_line->setText(u"<b>user</b> not found"_s);
        auto *reading = find<QLabel>("filterReading");
        QTRY_VERIFY(reading->isVisible());
        QCOMPARE(reading->text(), u"Read as: \"<b>user</b>\" and not \"found\""_s);
        QCOMPARE(reading->textFormat(), Qt::PlainText);
        QTRY_COMPARE(m_letters->rowCount(), 0);
        auto *phrase = find<QPushButton>("filterPhrase");
        for (int tabs = 0; tabs < 3 && !phrase->hasFocus(); ++tabs)
            key(Qt::Key_Tab);
        key(Qt::Key_Space);
        QCOMPARE(m_line->text(), u"\"<b>user</b> not found\""_s);
        QTRY_COMPARE(m_letters->rowCount(), 1);
        QVERIFY(!reading->isVisible());
        QVERIFY(m_line->hasFocus());

        m_line->setText(u"found in run()"_s);
        key(Qt::Key_Return);
        QVERIFY(find<QLabel>("filterProblem")->isVisible());
        QVERIFY(phrase->isVisible() && phrase->isEnabled());
        key(Qt::Key_Return, Qt::ShiftModifier);
        QCOMPARE(m_letters->filter(), u"\"found in run()\""_s);
        QVERIFY(!phrase->isVisible());
    }

    void offersACorrection()
    {
        m_line->setText(u"customer.id = 17"_s);
        key(Qt::Key_Return);
        QVERIFY(find<QLabel>("filterProblem")->text().endsWith(u"Suggestion: /customer/id = 17"_s));
        QTest::mouseClick(find<QPushButton>("filterCorrect"), Qt::LeftButton);
        QCOMPARE(m_letters->filter(), u"/customer/id = 17"_s);
        QVERIFY(!find<QWidget>("filterHint")->isVisible());
    }

    void theMenuIsReachedByKeys()
    {
        auto *menu = find<QMenu>("filterMenuEntries");
        key(Qt::Key_Tab);
        QVERIFY(find<QToolButton>("filterMenu")->hasFocus());
        QVERIFY(!find<QToolButton>("filterMenu")->accessibleName().isEmpty());
        m_line->setFocus();
        QTimer::singleShot(0, menu, [menu] { // showMenu() comes back when the menu is closed
            QVERIFY(menu->isVisible());
            QTest::keyClick(menu, Qt::Key_Escape);
        });
        key(Qt::Key_Down, Qt::AltModifier);
        QTRY_VERIFY(!menu->isVisible());
        QVERIFY(!menu->actions().isEmpty());
    }

private:
    void makeBar()
    {
        m_window = std::make_unique<QWidget>();
        m_window->resize(900, 500);
        auto *column = new QVBoxLayout(m_window.get());
        m_bar = new FilterBar(*m_settings);
        column->addWidget(m_bar);
        column->addStretch(1);
        m_bar->setLetters(m_letters.get());
        m_window->show();
        m_window->activateWindow();
        [&] { QVERIFY(QTest::qWaitForWindowActive(m_window.get())); }();
        m_line = find<QLineEdit>("letterFilter");
        m_line->setFocus();
        openMenu();
    }
};

QTEST_MAIN(TestFilterBar)
#include "tst_filterbar.moc"
