// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "overviewfixture.h"
#include "views/overview/overviewband.h"
#include "views/overview/overviewcell.h"
#include "views/overview/overviewlayout.h"
#include "views/overview/overviewtile.h"
#include "views/overview/overviewwindow.h"

#include <QAccessible>
#include <QAction>
#include <QFileDialog>
#include <QFontMetricsF>
#include <QImage>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

std::vector<DepthReading> queues(int count, int step = 0)
{
    std::vector<DepthReading> result;
    for (int i = 0; i < count; ++i)
        result.push_back({u"queue-with-a-longer-name-%1"_s.arg(i), {}, 1 + qint64(i) * i * i * i * 7 + i * step});
    return result;
}

QRectF ink(const WallText &text)
{
    return QFontMetricsF(text.font).tightBoundingRect(text.text).translated(text.baseline());
}

//! Texts that stick out of their place to the side, or out of \a widget, or into one another.
QStringList clipped(const QList<WallText> &texts, const QWidget *widget)
{
    QStringList result;
    for (qsizetype i = 0; i < texts.size(); ++i) {
        const QRectF own = ink(texts[i]);
        const bool isInPlace = own.left() >= texts[i].rect.left() - 2 && own.right() <= texts[i].rect.right() + 3;
        bool isFree = true;
        for (qsizetype j = 0; j < i; ++j)
            isFree = isFree && !own.intersects(ink(texts[j]));
        if (!isInPlace || !isFree || !QRectF(widget->rect()).contains(own))
            result.append(texts[i].text);
    }
    return result;
}

} // namespace

//! The overview's window: sizes, keys, pictures.
class TestOverview : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::OverviewFixture> m_fixture;
    std::unique_ptr<OverviewWindow> m_window;

    void makeWindow(QSize size = QSize(1280, 720))
    {
        m_window = std::make_unique<OverviewWindow>(m_fixture->workspace);
        m_window->model().setClock([this] { return m_fixture->now; });
        m_window->resize(size);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    }

    //! Some connections with a number of queues each.
    void openMany(int connections, int queuesEach)
    {
        for (int i = 0; i < connections; ++i) {
            const QString id = m_fixture->addProfile(u"connection %1 of the shop"_s.arg(i), Environment(i % 3));
            m_fixture->open(id, queues(queuesEach));
        }
    }

    WallButton *focused() const { return qobject_cast<WallButton *>(m_window->focusWidget()); }

private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }
    void init() { m_fixture = std::make_unique<test::OverviewFixture>(); }
    void cleanup()
    {
        m_window.reset();
        m_fixture.reset();
    }

    void sizes_data()
    {
        QTest::addColumn<int>("connections");
        QTest::addColumn<int>("queuesEach");
        QTest::addColumn<QSize>("size");
        for (const QSize size : {QSize(1280, 720), QSize(3840, 2160), QSize(1080, 1920)}) {
            for (const int connections : dlo::test::scaled<std::vector<int>>({3}, {1, 3, 12})) {
                for (const int queuesEach : {0, 1, 10, 500}) {
                    QTest::addRow("%dx%d: %d connections, %d queues", size.width(), size.height(), connections,
                                  queuesEach)
                        << connections << queuesEach << size;
                }
            }
        }
    }

    void sizes()
    {
        QFETCH(int, connections);
        QFETCH(int, queuesEach);
        QFETCH(QSize, size);
        openMany(connections, queuesEach);
        makeWindow(size);
        QTRY_COMPARE(m_window->tiles().size(), connections);
        QTRY_COMPARE(m_window->size(), size);
        QCOMPARE(clipped(m_window->texts(), m_window.get()), QStringList());
        QRegion taken;
        for (const OverviewTile *tile : m_window->tiles()) {
            QVERIFY(m_window->rect().contains(tile->geometry()));
            QVERIFY(!taken.intersects(tile->geometry()));
            taken += tile->geometry();
            QVERIFY(queuesEach == 0 || !tile->cells().isEmpty());
            QVERIFY(tile->cells().size() <= queuesEach);
            QList<WallText> texts = tile->texts() + tile->band()->texts();
            QRegion cells;
            for (const OverviewCell *cell : tile->cells()) {
                QVERIFY(tile->rect().contains(cell->geometry()));
                QVERIFY(!cells.intersects(cell->geometry()) && !cell->geometry().intersects(tile->band()->geometry()));
                cells += cell->geometry();
                texts += cell->texts();
                QCOMPARE(clipped(cell->texts(), cell), QStringList());
                const WallText figure = cell->texts().at(1);
                QVERIFY2(figure.font.pixelSize() >= tile->height() / 12,
                         qPrintable(u"%1 of %2"_s.arg(figure.font.pixelSize()).arg(tile->height())));
                QVERIFY(!figure.text.contains(u'…')); // a cut figure is another figure
                QVERIFY(cell->chart().largest > 0 || cell->width() < 3 * cell->height() || cell->entry().depth > 999);
            }
            QCOMPARE(clipped(tile->band()->texts(), tile->band()), QStringList());
            QCOMPARE(clipped(tile->texts(), tile), QStringList());
            for (const WallText &text : std::as_const(texts)) {
                QVERIFY2(text.font.pixelSize() >= overviewlayout::unit(size) / 90,
                         qPrintable(u"%1: %2"_s.arg(text.text).arg(text.font.pixelSize())));
            }
            if (queuesEach == 500)
                QVERIFY(tile->texts().constLast().text.startsWith(u"and %1 more"_s.arg(500 - tile->cells().size())));
        }
    }

    void closedOnesTakeLittleRoom()
    {
        openMany(2, 5);
        for (int i = 0; i < 10; ++i)
            m_fixture->addProfile(u"closed %1"_s.arg(i), Environment(i % 3));
        makeWindow();
        QTRY_COMPARE(m_window->tiles().size(), 12);
        qint64 closed = 0;
        for (const OverviewTile *tile : m_window->tiles().sliced(2)) {
            closed += qint64(tile->width()) * tile->height();
            QVERIFY(tile->cells().isEmpty());
            QVERIFY(tile->band()->accessibleName().contains(u"not connected"_s));
            QCOMPARE(clipped(tile->band()->texts(), tile->band()), QStringList());
        }
        QVERIFY(closed < qint64(m_window->width()) * m_window->height() / 5);
    }

    void isReadAloud()
    {
        const QString id = m_fixture->addProfile(u"payments"_s, Environment::Production);
        m_fixture->open(id, {{u"orders"_s, {}, 1234}, {u"mail"_s, {}, std::nullopt}, {u"empty"_s, {}, 0}});
        makeWindow();
        QTRY_COMPARE(m_window->tiles().size(), 1);
        QTRY_COMPARE(m_window->tiles().first()->cells().size(), 2);
        const OverviewTile *tile = m_window->tiles().first();
        QCOMPARE(tile->cells()[0]->accessibleName(), u"orders, dead letters: 1,234"_s);
        QCOMPARE(tile->cells()[1]->accessibleName(), u"mail, dead letters: unknown"_s);
        QCOMPARE(tile->band()->accessibleName(),
                 u"PRODUCTION · payments, dead letters: 1,234, without dead letters: 1"_s);
        const auto *interface = QAccessible::queryAccessibleInterface(tile->cells()[0]);
        QCOMPARE(interface->role(), QAccessible::PushButton);
        QVERIFY(interface->text(QAccessible::Name).startsWith(u"orders"_s));
    }

    void isDoneByKeys()
    {
        openMany(2, 6);
        makeWindow();
        QTRY_COMPARE(m_window->tiles().size(), 2);
        m_window->activateWindow();
        QTRY_VERIFY(m_window->isActiveWindow());
        QSignalSpy chosen(m_window.get(), &OverviewWindow::queueChosen);
        QTest::keyClick(m_window.get(), Qt::Key_Down); // from nowhere to the first
        QCOMPARE(focused(), m_window->tiles()[0]->band());
        QTest::keyClick(focused(), Qt::Key_Return);
        QTest::keyClick(focused(), Qt::Key_Down);
        QCOMPARE(focused(), m_window->tiles()[0]->cells()[0]);
        QTest::keyClick(focused(), Qt::Key_Return);
        QTest::keyClick(focused(), Qt::Key_Right);
        QVERIFY(focused() != m_window->tiles()[0]->cells()[0]);
        QTest::keyClick(focused(), Qt::Key_Left);
        QCOMPARE(focused(), m_window->tiles()[0]->cells()[0]);
        QTest::keyClick(focused(), Qt::Key_Tab);
        QCOMPARE(focused(), m_window->tiles()[0]->cells()[1]);
        QTest::keyClick(focused(), Qt::Key_Space);
        QTest::mouseClick(m_window->tiles()[1]->cells()[0], Qt::LeftButton);
        const QString first = m_window->tiles()[0]->profileId();
        const QString queue = u"queue-with-a-longer-name-%1"_s;
        QCOMPARE(chosen.size(), 4);
        QCOMPARE(chosen[0], (QVariantList{first, QString(), QString()}));
        QCOMPARE(chosen[1], (QVariantList{first, queue.arg(5), QString()}));
        QCOMPARE(chosen[2], (QVariantList{first, queue.arg(4), QString()}));
        QCOMPARE(chosen[3], (QVariantList{m_window->tiles()[1]->profileId(), queue.arg(5), QString()}));
    }

    void theFocusStaysOnItsQueue()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        Session *session = m_fixture->open(id, {{u"orders"_s, {}, 9}, {u"mail"_s, {}, 5}});
        makeWindow();
        QTRY_VERIFY(!m_window->tiles().isEmpty() && m_window->tiles()[0]->cells().size() == 2);
        m_window->tiles()[0]->cells()[0]->setFocus();
        m_fixture->sample(session, {{u"orders"_s, {}, 9}, {u"mail"_s, {}, 50}});
        QTRY_COMPARE(m_window->tiles()[0]->cells()[0]->entry().key.first, u"mail"_s);
        QCOMPARE(m_window->focusWidget(), m_window->tiles()[0]->cells()[1]);
        m_fixture->sample(session, {{u"orders"_s, {}, 0}, {u"mail"_s, {}, 50}});
        QTRY_COMPARE(m_window->tiles()[0]->cells().size(), 1);
        QCOMPARE(m_window->focusWidget(), m_window->tiles()[0]->band());
    }

    void fillsTheScreen()
    {
        makeWindow();
        auto *fill = m_window->findChild<QAction *>(u"overviewFullScreen"_s);
        QCOMPARE(fill->shortcut(), QKeySequence(Qt::Key_F11));
        fill->trigger();
        QVERIFY(m_window->isFullScreen());
        QTest::keyClick(m_window.get(), Qt::Key_Escape);
        QVERIFY(!m_window->isFullScreen() && m_window->isVisible());
        QTest::keyClick(m_window.get(), Qt::Key_Escape);
        QVERIFY(m_window->isVisible());
    }

    void drawsNothingWhileHidden()
    {
        const QString id = m_fixture->addProfile(u"payments"_s);
        Session *session = m_fixture->open(id, {{u"orders"_s, {}, 5}});
        makeWindow();
        QTRY_VERIFY(!m_window->tiles().isEmpty() && m_window->tiles()[0]->cells().size() == 1);
        m_window->hide();
        const int before = m_window->reflected();
        QSignalSpy changed(&m_window->model(), &OverviewModel::changed);
        m_fixture->sample(session, {{u"orders"_s, {}, 6}});
        QVERIFY(!changed.wait(120));
        QCOMPARE(m_window->reflected(), before);
        m_window->show();
        QTRY_COMPARE(m_window->tiles()[0]->cells()[0]->entry().depth, 6);
        QVERIFY(m_window->reflected() > before);
    }

    void connectionsComeAndGo()
    {
        makeWindow();
        QVERIFY(m_window->texts().constLast().text.startsWith(u"No connections yet"_s));
        const QString id = m_fixture->addProfile(u"payments"_s);
        QTRY_COMPARE(m_window->tiles().size(), 1);
        m_fixture->open(id, queues(3));
        QTRY_COMPARE(m_window->tiles()[0]->cells().size(), 3);
        QVERIFY(m_fixture->workspace.remove(id));
        QTRY_VERIFY(m_window->tiles().isEmpty());
        QTRY_VERIFY(m_window->findChildren<OverviewTile *>().isEmpty());
    }

    void savesPictures()
    {
        openMany(1, 5);
        makeWindow();
        QTRY_VERIFY(!m_window->tiles().isEmpty() && m_window->tiles()[0]->cells().size() == 5);
        const QString png = m_fixture->dir.filePath(u"wall.png"_s);
        m_window->savePicture(png);
        QCOMPARE(QImage(png).size(), m_window->size() * m_window->devicePixelRatio());
        const QString svg = m_fixture->dir.filePath(u"wall.SVG"_s);
        m_window->savePicture(svg);
        QFile file(svg);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QXmlStreamReader xml(&file);
        QString words;
        while (!xml.atEnd()) {
            if (xml.readNext() == QXmlStreamReader::Characters)
                words += xml.text();
        }
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QVERIFY(words.contains(u"queue-with-a-longer-name-4"_s));
        auto *banner = m_window->findChild<QWidget *>(u"overviewBanner"_s);
        QVERIFY(banner->isHidden());
        m_window->savePicture(m_fixture->dir.filePath(u"no such folder/wall.png"_s));
        QVERIFY(banner->isVisible());
        m_window->findChild<QAction *>(u"overviewSave"_s)->trigger();
        auto *dialog = m_window->findChild<QFileDialog *>(u"overviewPictureDialog"_s);
        QVERIFY(dialog);
        QCOMPARE(dialog->defaultSuffix(), u"png"_s);
        dialog->reject();
    }

    void isMirrored()
    {
        openMany(2, 6);
        makeWindow();
        QTRY_COMPARE(m_window->tiles().size(), 2);
        const QRect left = m_window->tiles()[0]->geometry();
        m_window->setLayoutDirection(Qt::RightToLeft);
        const QRect right = m_window->tiles()[0]->geometry();
        QCOMPARE(right, QRect(m_window->width() - left.right() - 1, left.top(), left.width(), left.height()));
        for (const OverviewCell *cell : m_window->tiles()[0]->cells()) {
            QCOMPARE(clipped(cell->texts(), cell), QStringList());
            QVERIFY(cell->texts().first().rect.right() > cell->width() / 2);
        }
    }
};

QTEST_MAIN(TestOverview)
#include "tst_overview.moc"
#include "support/scale.h"
