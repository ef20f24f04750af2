// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "legibility.h"
#include "views/common/plainlabel.h"

#include <QAbstractButton>
#include <QApplication>
#include <QClipboard>
#include <QDialog>
#include <QDockWidget>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QScopeGuard>
#include <QShortcut>
#include <QTabWidget>
#include <QTranslator>
#include <QTreeWidget>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::actionsBelow;
using test::mnemonicClashes;

namespace {

QStringList textsOf(const QList<QAction *> &actions)
{
    QStringList texts;
    for (const QAction *action : actions)
        texts.append(action->text());
    return texts;
}

QStringList visibleTexts(const QWidget &window)
{
    QStringList texts;
    for (const QWidget *widget : window.findChildren<QWidget *>()) {
        if (!widget->isVisible() || widget->window() != &window)
            continue;
        if (const auto *button = qobject_cast<const QAbstractButton *>(widget))
            texts.append(button->text());
        if (const auto *label = qobject_cast<const QLabel *>(widget); label && label->buddy())
            texts.append(label->text());
        if (const auto *bar = qobject_cast<const QMenuBar *>(widget))
            texts += textsOf(bar->actions());
        if (const auto *tabs = qobject_cast<const QTabBar *>(widget)) {
            for (int i = 0; i < tabs->count(); ++i)
                texts.append(tabs->tabText(i));
        }
    }
    return texts;
}

} // namespace

class TestKeyboard : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::FullWindow> m_fixture;

    MainWindow &window() { return *m_fixture->window; }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::keyClick(window().windowHandle(), key, modifiers);
    }
    bool focusIsIn(const char *name)
    {
        return m_fixture->find<QWidget>(name)->isAncestorOf(QApplication::focusWidget());
    }
    QWidget *palette() { return window().findChild<QWidget *>(u"commandPalette"_s); }
    void searchPalette(const QString &words)
    {
        QTRY_VERIFY(!palette());
        press(Qt::Key_P, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(palette() && palette()->isVisible());
        QCOMPARE(QApplication::focusWidget(), m_fixture->find<QLineEdit>("paletteSearch"));
        QTest::keyClicks(QApplication::focusWidget(), words);
    }
    //! As the user does it: the menu decides what is possible when it opens.
    bool chooseInEditMenu(const char *name)
    {
        Q_EMIT m_fixture->find<QMenu>("menuEdit")->aboutToShow();
        auto *action = m_fixture->find<QAction>(name);
        action->trigger();
        return action->isEnabled();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::FullWindow>();
        m_fixture->showMessages();
    }
    void cleanup() { m_fixture.reset(); }

    void f6CyclesThroughThePanes()
    {
        m_fixture->editor()->setFocus();
        const auto cycle = [this](Qt::KeyboardModifiers modifiers) {
            QList<QWidget *> visited;
            for (int i = 0; i < 4; ++i) {
                press(Qt::Key_F6, modifiers);
                visited.append(QApplication::focusWidget());
            }
            return visited;
        };
        QWidget *tree = m_fixture->find<QWidget>("connectionTree");
        QWidget *table = m_fixture->table();
        QCOMPARE(cycle({}), (QList<QWidget *>{tree, table, m_fixture->editor(), tree}));
        QCOMPARE(cycle(Qt::ShiftModifier), (QList<QWidget *>{m_fixture->editor(), table, tree, m_fixture->editor()}));
        table->setFocus();
        m_fixture->trigger("toggledockLetter");
        QCOMPARE(cycle({}), (QList<QWidget *>{tree, table, tree, table}));

        press(Qt::Key_6, Qt::ControlModifier);
        QWidget *chart = QApplication::focusWidget();
        QWidget *causes = m_fixture->find<QWidget>("connectionCauses");
        QTRY_VERIFY(causes->isVisible());
        QCOMPARE(cycle({}), (QList<QWidget *>{causes, tree, chart, causes}));
    }

    void everyPaneHasAShortcut()
    {
        const std::array panes{"sidebar",   "summaryPage",  "lettersPane", "centreTabs",  "letterPane",
                               "depthPane", "dockActivity", "dockAlerts",  "overviewPage"};
        const std::array tabs{1, 0, 1, 2, 1, 0, 0, 0, 0};
        for (size_t i = 0; i < panes.size(); ++i) {
            press(Qt::Key(Qt::Key_1 + i), Qt::ControlModifier);
            QVERIFY2(focusIsIn(panes.at(i)), panes.at(i));
            QTRY_VERIFY2(window().rect().contains(QApplication::focusWidget()->mapTo(&window(), QPoint(1, 1))),
                         panes.at(i));
            QCOMPARE(m_fixture->find<QTabWidget>("centreTabs")->currentIndex(), tabs.at(i));
        }
        press(Qt::Key_F, Qt::ControlModifier);
        QVERIFY(m_fixture->find<QWidget>("findConnection")->hasFocus());
        press(Qt::Key_2, Qt::ControlModifier);
        press(Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(m_fixture->find<QTabWidget>("centreTabs")->currentIndex(), 1);
        QVERIFY(focusIsIn("centreTabs") && qobject_cast<QLineEdit *>(QApplication::focusWidget()));
    }

    void everyMenuActionIsDescribedAndHasKeysOfItsOwn()
    {
        QSet<QKeySequence> keys;
        QStringList withoutReason;
        for (const QAction *action : test::commandsOf(window())) {
            if ((action->menu() && action->objectName().isEmpty()) || action->objectName().contains(u"CopyCurl"_s))
                continue;
            const QByteArray name = action->text().toUtf8();
            QVERIFY2(!action->objectName().isEmpty(), name.constData());
            QVERIFY2(!action->toolTip().isEmpty() && !action->statusTip().isEmpty(), name.constData());
            QVERIFY2(!action->icon().isNull(), name.constData());
            QVERIFY2(!action->shortcut().isEmpty(), name.constData());
            if (action->isVisible() && !action->isEnabled() && !action->toolTip().contains(u"\nUnavailable: "_s))
                withoutReason.append(action->text());
            keys.insert(action->shortcut());
        }
        QCOMPARE_GE(keys.size(), 60);
        QCOMPARE(withoutReason.join(u", "_s), QString());
    }

    //! Qt runs neither of two shortcuts that are active at once.
    void noShortcutIsAmbiguous()
    {
        QMap<QKeySequence, QString> windowWide;
        QStringList clashes;
        const QList<QAction *> inMenus = test::commandsOf(window());
        for (const QAction *action : inMenus) {
            for (const QKeySequence &keys : action->shortcuts()) {
                if (windowWide.contains(keys))
                    clashes.append(action->text() + u" / "_s + windowWide[keys]);
                windowWide.insert(keys, action->text());
            }
        }
        for (const QAction *action : inMenus) {
            if (action->shortcutContext() == Qt::WidgetShortcut) // only displayed
                windowWide.remove(action->shortcut());
        }
        for (const QWidget *widget : window().findChildren<QWidget *>()) {
            if (widget->window() != &window())
                continue;
            for (QAction *action : widget->actions()) {
                if (!inMenus.contains(action) && windowWide.contains(action->shortcut()))
                    clashes.append(action->text() + u" / "_s + windowWide[action->shortcut()]);
            }
            for (const QShortcut *shortcut : widget->findChildren<QShortcut *>(Qt::FindDirectChildrenOnly)) {
                if (windowWide.contains(shortcut->key()))
                    clashes.append(shortcut->key().toString() + u" / "_s + windowWide[shortcut->key()]);
            }
        }
        QVERIFY2(clashes.isEmpty(), qPrintable(clashes.join(u'\n')));
    }

    void mnemonicsAreUnique_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("firstMenu");
        QTest::newRow("English") << u"en"_s << u"&File"_s;
        QTest::newRow("German") << u"de"_s << u"&Datei"_s;
    }

    void mnemonicsAreUnique()
    {
        QFETCH(QString, language);
        QFETCH(QString, firstMenu);
        QTranslator translator;
        QVERIFY(translator.load(u":/i18n/dead-letter-office_"_s + language));
        QVERIFY(QCoreApplication::installTranslator(&translator));
        cleanup();
        init();
        QCOMPARE(window().menuBar()->actions().first()->text(), firstMenu);
        QStringList clashes;
        for (const QAction *action : actionsBelow(*window().menuBar())) {
            if (action->menu())
                clashes += mnemonicClashes(textsOf(action->menu()->actions()));
        }
        QTest::keyClicks(m_fixture->editor(), u"x"_s); // shows the controls for an edit
        QTRY_VERIFY(window().letterPane()->hasUnsentEdits());
        for (int number = 1; number <= 9; ++number) {
            m_fixture->trigger(qPrintable(u"actionGoToPane%1"_s.arg(number)));
            clashes += mnemonicClashes(visibleTexts(window()));
        }
        window().showPane(Pane::Message);
        auto *tabs = window().letterPane()->findChild<QTabWidget *>();
        for (int i = 0; i < tabs->count(); ++i) {
            tabs->setCurrentIndex(i);
            clashes += mnemonicClashes(visibleTexts(window()));
        }
        m_fixture->trigger("actionPreferences");
        clashes += mnemonicClashes(visibleTexts(*m_fixture->find<QDialog>("preferencesDialog")));
        clashes.removeDuplicates();
        QVERIFY2(clashes.isEmpty(), qPrintable(clashes.join(u'\n')));
    }

    void theEditMenuActsOnTheFocusedWidget()
    {
        QPlainTextEdit *editor = m_fixture->editor();
        const QString original = editor->toPlainText();
        editor->setFocus();
        QVERIFY(!chooseInEditMenu("actionCut"));
        QVERIFY(!chooseInEditMenu("actionUndo"));
        QVERIFY(chooseInEditMenu("actionSelectAll"));
        QVERIFY(chooseInEditMenu("actionCut"));
        QCOMPARE(editor->toPlainText(), QString());
        QCOMPARE(QApplication::clipboard()->text(), original);
        QVERIFY(chooseInEditMenu("actionUndo"));
        QCOMPARE(editor->toPlainText(), original);
        QVERIFY(chooseInEditMenu("actionRedo"));
        QCOMPARE(editor->toPlainText(), QString());
        QVERIFY(chooseInEditMenu("actionPaste"));
        QCOMPARE(editor->toPlainText(), original);
        QVERIFY(chooseInEditMenu("actionFindLetters"));
        QVERIFY(focusIsIn("letterPane") && qobject_cast<QLineEdit *>(QApplication::focusWidget()));

        m_fixture->table()->setFocus();
        QVERIFY(!chooseInEditMenu("actionPaste"));
        QVERIFY(chooseInEditMenu("actionSelectAll"));
        QCOMPARE(m_fixture->table()->selectionModel()->selectedRows().size(), 40);
    }

    void widgetsKeepTheirOwnKeys()
    {
        m_fixture->table()->setFocus();
        press(Qt::Key_A, Qt::ControlModifier);
        QCOMPARE(m_fixture->table()->selectionModel()->selectedRows().size(), 40);

        HttpExchange exchange;
        exchange.verb = "DELETE";
        m_fixture->session->activity().add(exchange);
        press(Qt::Key_7, Qt::ControlModifier);
        auto *activity = m_fixture->find<QTableView>("activityTable");
        activity->selectRow(activity->model()->rowCount() - 1);
        activity->setFocus();
        QApplication::clipboard()->clear();
        press(Qt::Key_C, Qt::ControlModifier);
        QVERIFY(QApplication::clipboard()->text().startsWith(u"DELETE "_s));
        QApplication::clipboard()->clear();
        QVERIFY(chooseInEditMenu("actionCopy"));
        QVERIFY(QApplication::clipboard()->text().startsWith(u"DELETE "_s));
    }

    void thePaletteListsEveryCommandWithItsKeys()
    {
        searchPalette({});
        const auto *list = m_fixture->find<QTreeWidget>("paletteList");
        QSet<QString> listed;
        for (int row = 0; row < list->topLevelItemCount(); ++row)
            listed.insert(list->topLevelItem(row)->text(2));
        for (const QAction *action : test::commandsOf(window())) {
            if (action->isVisible() && !action->shortcut().isEmpty())
                QVERIFY2(listed.contains(action->shortcut().toString(QKeySequence::NativeText)),
                         qPrintable(action->text()));
        }
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Down);
        QCOMPARE(list->currentIndex().row(), 1);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QTRY_VERIFY(!palette());
    }

    void thePaletteActsOnThePreviousPane()
    {
        m_fixture->editor()->setFocus();
        searchPalette(u"ALL sel"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(QApplication::focusWidget(), m_fixture->editor());
        QCOMPARE(m_fixture->editor()->textCursor().selectedText().size(), m_fixture->editor()->toPlainText().size());
        searchPalette(u"next pane"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_VERIFY(!palette());
        QVERIFY(focusIsIn("sidebar"));
    }

    void thePaletteSaysWhyACommandIsUnavailable()
    {
        searchPalette(u"show progress"_s);
        const auto *detail = m_fixture->find<PlainLabel>("paletteDetail");
        QCOMPARE(detail->fullText(), u"Unavailable: This connection has no run or server-side redrive."_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QVERIFY(palette()->isVisible());
        QTest::keyClicks(QApplication::focusWidget(), u" xyzzy"_s);
        QCOMPARE(detail->fullText(), u"Searches the DLQs of all connections, and this computer's history."_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QTRY_VERIFY(focusIsIn("findPage"));
    }

    void saveInTheEditorOpensNothing()
    {
        m_fixture->editor()->setFocus();
        const QString text = m_fixture->editor()->toPlainText();
        press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(!window().findChild<QDialog *>(u"exportDialog"_s));
        QCOMPARE(m_fixture->editor()->toPlainText(), text);
        press(Qt::Key_I, Qt::ControlModifier | Qt::AltModifier);
        QTRY_VERIFY(window().findChild<QDialog *>(u"exportDialog"_s));
    }

    void f1OpensTheManual()
    {
        press(Qt::Key_F1);
        const auto *manual = m_fixture->find<QWidget>("manualWindow");
        QVERIFY(manual->isWindow() && manual->isVisible() && !manual->isModal());
    }
};

QTEST_MAIN(TestKeyboard)
#include "tst_keyboard.moc"
