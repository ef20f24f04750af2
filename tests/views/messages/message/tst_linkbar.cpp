// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letterfixture.h"
#include "payload/masking/displaymask.h"
#include "payload/fields/maskmarker.h"
#include "views/messages/message/linkbar.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

static QString copiedTraceId(const QWidget &pane)
{
    QGuiApplication::clipboard()->clear();
    pane.findChild<QToolButton *>(u"detailsCopy_trace"_s)->click();
    return QGuiApplication::clipboard()->text();
}

//! The links of the message pane. The browser is replaced by a slot.
class LinkBarTest : public test::LetterFixture
{
    Q_OBJECT

    const QString m_trace = u"4bf92f3577b34da6a3ce929d0e0e4736"_s;
    QList<QUrl> m_opened;

    LinkBar *bar() { return m_pane->findChild<LinkBar *>(); }
    QStringList names()
    {
        QStringList shown;
        for (const QAction *action : bar()->actions()) {
            if (action->isVisible() && action->data().isValid())
                shown << action->text();
        }
        return shown;
    }

public Q_SLOTS:
    void browse(const QUrl &url) { m_opened << url; }

private Q_SLOTS:
    void init()
    {
        QDesktopServices::setUrlHandler(u"https"_s, this, "browse");
        m_opened.clear();
        begin();
        for (DeadLetter &letter : m_letters)
            letter.traceId.clear();
        m_letters[0].headers = {{u"traceparent"_s, {}, "00-" + m_trace.toLatin1() + "-00f067aa0ba902b7-01"},
                                {u"tenant"_s, {}, "acme"_ba}};
        m_letters[1].headers = {{u"tenant"_s, {}, "other"_ba}};
        open({.options = {{linksOption,
                           u"Trace = https://a.example/trace/{trace}\n"
                           "R&D = https://b.example/?t={header:tenant}"_s}}});
    }
    void cleanup()
    {
        DisplayMask::instance().setRules({});
        end();
        QDesktopServices::unsetUrlHandler(u"https"_s);
    }

    void showsTheLinksThatHaveValues()
    {
        show(1);
        QTRY_COMPARE(names(), (QStringList{u"Trace"_s, u"R&&D"_s}));
        QWidget *first = bar()->widgetForAction(bar()->actions().constFirst());
        QVERIFY(first->focusPolicy() & Qt::TabFocus);
        QTest::keyClick(first, Qt::Key_Space);
        QCOMPARE(m_opened, QList{QUrl(u"https://a.example/trace/"_s + m_trace)});
        QCOMPARE(copiedTraceId(*m_pane), m_trace);

        show(2);
        bar()->actions().constFirst()->trigger(); // it must not lead to the previous message
        QCOMPARE(m_opened.size(), 1);
        QTRY_COMPARE(names(), QStringList{u"R&&D"_s});
        show(3);
        QTRY_VERIFY(bar()->isHidden());
    }

    void followsMaskingAndTheConnection()
    {
        show(1);
        DisplayMask::instance().setConnection(u"one"_s);
        DisplayMask::instance().setRules({{u"one"_s, MaskRules({}, {u"traceparent"_s})}});
        QTRY_COMPARE(names(), QStringList{u"R&&D"_s});
        QCOMPARE(copiedTraceId(*m_pane), maskmarker::text);
        DisplayMask::instance().setRevealed(true);
        QTRY_COMPARE(names().size(), 2);

        ConnectionProfile profile = m_session->profile();
        profile.options.insert(linksOption, u"New = https://c.example/{trace}"_s);
        m_session->setProfile(profile);
        QTRY_COMPARE(names(), QStringList{u"New"_s});
    }
};

QTEST_MAIN(LinkBarTest)
#include "tst_linkbar.moc"
