// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "views/common/banner.h"
#include "views/common/colours.h"
#include "views/common/style.h"
#include "views/common/theme.h"
#include "views/window/noticeoverlay.h"

#include <QAbstractButton>
#include <QDockWidget>
#include <QLineEdit>
#include <QMenu>
#include <QScopeGuard>
#include <QScrollBar>
#include <QTabWidget>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Nothing jumps or hides what the user needs, and the window's style is usable in both palettes.
class TestSteadyLayout : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::FullWindow> m_fixture;

    [[nodiscard]] QRect placeOf(const QWidget *widget) const
    {
        return {widget->mapTo(m_fixture->window.get(), QPoint()), widget->size()};
    }
    [[nodiscard]] NoticeOverlay *notices() const { return m_fixture->find<NoticeOverlay>("noticeOverlay"); }
    void showNotice() const
    {
        m_fixture->window->showError({.kind = ErrorKind::Network});
        QTRY_VERIFY(notices()->height() > 0);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { m_fixture = std::make_unique<test::FullWindow>(); }
    void cleanup() { m_fixture.reset(); }

    void aNoticeFloatsUntilItWouldHideTheLastRows()
    {
        m_fixture->showMessages();
        LetterTableView *table = m_fixture->table();
        const QRect before = placeOf(table);
        showNotice();
        QCOMPARE(placeOf(table), before);
        QVERIFY(placeOf(table->viewport()).contains(placeOf(notices())));
        table->scrollToBottom();
        QTRY_VERIFY(!placeOf(table).intersects(placeOf(notices())));
        QCOMPARE(placeOf(table).top(), before.top());
        m_fixture->find<Banner>("windowNotice")->dismiss();
        QTRY_COMPARE(placeOf(table), before);
        QVERIFY(notices()->isFloating());
    }

    void aNoticeLeavesTheCurrentRowVisible()
    {
        m_fixture->showMessages();
        showNotice();
        LetterTableView *table = m_fixture->table();
        table->selectRow(table->rowAt(table->viewport()->height() - 2 * table->rowHeight(0)));
        QTRY_VERIFY(!notices()->isFloating());
    }

    void aNoticeFollowsThePageAndMovesNothing()
    {
        m_fixture->window->resize(1366, 740);
        m_fixture->show();
        const auto verifyNoticeAvoids = [this](const char *name) {
            QCoreApplication::sendPostedEvents();
            const auto *widget = m_fixture->find<QWidget>(name);
            const QRect before = placeOf(widget);
            showNotice();
            QVERIFY2(notices()->isVisible() && notices()->isFloating(), name);
            QVERIFY(notices()->isAncestorOf(m_fixture->window->childAt(placeOf(notices()).center())));
            QVERIFY(!before.intersects(placeOf(notices())));
            QCOMPARE(placeOf(widget).topLeft(), before.topLeft());
            m_fixture->find<Banner>("windowNotice")->dismiss();
            QTRY_COMPARE(notices()->height(), 0);
        };
        verifyNoticeAvoids("startPractice");
        m_fixture->showMessages();
        verifyNoticeAvoids("buttonRedrive");
        m_fixture->window->showPane(Pane::Causes);
        verifyNoticeAvoids("depthPane");
        m_fixture->window->showPane(Pane::Overview);
        verifyNoticeAvoids("overviewHeadline");
    }

    void theMessageTabsStayInPlace()
    {
        m_fixture->window->resize(1366, 740);
        m_fixture->show();
        auto letters = test::sampleLetters(3);
        letters[0].error = u"short"_s;
        letters[1].error = u"a much longer error "_s.repeated(7);
        letters[2].error = QString(120, u'f');
        m_fixture->open(m_fixture->addProfile(u"shop"_s), letters);
        QTRY_COMPARE(m_fixture->table()->model()->rowCount(), 3);
        QSet<int> tops;
        QSet<QString> titles;
        for (int row = 0; row < 3; ++row) {
            m_fixture->table()->selectRow(row);
            const auto *title = m_fixture->find<QLabel>("letterError");
            QTRY_VERIFY(title->isVisible() && !titles.contains(title->text()));
            QCoreApplication::sendPostedEvents();
            QTRY_VERIFY(title->heightForWidth(title->width()) <= title->height());
            titles.insert(title->text());
            tops.insert(placeOf(m_fixture->find<QTabWidget>("letterTabs")).top());
        }
        QCOMPARE(tops.size(), 1);
    }

    void theSelectedQueueStaysInViewWhenItEmpties()
    {
        m_fixture->showMessages();
        std::vector<Queue> queues{{.name = u"orders"_s}};
        std::vector<DepthReading> depths{{u"orders"_s, {}, 900}};
        for (int i = 1; i <= 60; ++i) {
            queues.push_back({.name = u"queue-%1"_s.arg(i)});
            depths.push_back({queues.back().name, {}, i});
        }
        m_fixture->broker->setQueues(queues);
        m_fixture->broker->depths.answer(depths);
        m_fixture->session->refresh();
        auto *tree = m_fixture->find<QTreeView>("connectionTree");
        const QPersistentModelIndex connection = tree->model()->index(0, 0);
        QTRY_COMPARE(tree->model()->index(1, 0, connection).data().toString(), u"queue-60"_s);
        tree->setCurrentIndex(tree->model()->index(0, 0, connection));
        QCOMPARE(tree->visualRect(tree->currentIndex()).height(), style::rowHeight(tree->font()));
        depths.front() = {u"orders"_s, {}, 0};
        m_fixture->broker->depths.answer(depths);
        m_fixture->session->depth().sampleNow();
        QTRY_COMPARE(tree->currentIndex().row(), 60);
        QTRY_VERIFY(tree->viewport()->rect().contains(tree->visualRect(tree->currentIndex())));
    }

    void aDockButtonIsShownAndTakesTheFocus()
    {
        m_fixture->showMessages();
        m_fixture->window->showPane(Pane::Activity);
        auto *dock = m_fixture->find<QDockWidget>("dockActivity");
        auto *close = dock->findChild<QAbstractButton *>(u"qt_dockwidget_closebutton"_s);
        const auto isBlank = [close] {
            const QImage image = close->grab().toImage();
            QImage blank = image;
            blank.fill(image.pixelColor(0, 0));
            return image == blank;
        };
        dock->setAttribute(Qt::WA_UnderMouse, false);
        QVERIFY(!isBlank());
        QVERIFY(close->focusPolicy() & Qt::TabFocus);
        close->setFocus();
        QVERIFY(!isBlank());
        QTest::keyClick(close, Qt::Key_Space);
        QVERIFY(dock->isHidden());
    }

    void aScrollBarPagesAndDrags()
    {
        QScrollBar bar(Qt::Vertical);
        bar.setRange(0, 1'000'000);
        bar.setPageStep(20);
        bar.resize(bar.sizeHint().width(), 300);
        QTest::mouseClick(&bar, Qt::LeftButton, {}, {5, 200});
        QCOMPARE(bar.value(), 20);
        QTest::mousePress(&bar, Qt::LeftButton, {}, {5, 10});
        QTest::mouseMove(&bar, {5, 299});
        QTest::mouseRelease(&bar, Qt::LeftButton, {}, {5, 299});
        QCOMPARE(bar.value(), bar.maximum());
    }

    void darkMenusAndFieldsHaveAnEdge()
    {
        theme::apply(theme::Choice::Dark);
        const auto restore = qScopeGuard([] { theme::apply(theme::Choice::System); });
        QMenu menu;
        menu.addAction(u"entry"_s);
        menu.adjustSize();
        QLineEdit field;
        for (QWidget *widget : std::initializer_list<QWidget *>{&menu, &field}) {
            const QImage image = widget->grab().toImage();
            QCOMPARE_GE(
                colours::contrast(image.pixelColor(0, image.height() / 2), theme::darkPalette().window().color()), 2.9);
        }
        QVERIFY(!menu.style()->styleHint(QStyle::SH_EtchDisabledText));
    }
};

QTEST_MAIN(TestSteadyLayout)
#include "tst_steadylayout.moc"
