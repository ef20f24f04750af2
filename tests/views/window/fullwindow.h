// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrulestore.h"
#include "views/messages/message/letterpane.h"
#include "views/messages/list/lettertableview.h"
#include "triage/watch/alertwatch.h"
#include "windowfixture.h"

#include <QAction>
#include <QPlainTextEdit>

namespace dlo::test {

//! A window with alerts, as the program builds it.
class FullWindow : public WindowFixture
{
public:
    FullWindow()
    {
        [this] { QVERIFY(rules.load()); }();
        window->setAlerts(watch);
    }
    ~FullWindow() { window.reset(); }
    Q_DISABLE_COPY_MOVE(FullWindow)

    void restart()
    {
        makeWindow();
        window->setAlerts(watch);
    }

    void show()
    {
        window->show();
        window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(window.get()));
    }

    //! At 1366×768 less a title bar, with the first of 40 messages in the editor.
    void showMessages()
    {
        window->resize(1366, 740);
        show();
        session = open(addProfile(QStringLiteral("payments")), sampleLetters(40));
        QTRY_COMPARE(table()->model()->rowCount(), 40);
        table()->selectRow(0);
        QTRY_VERIFY(editor()->isVisible() && !editor()->isReadOnly() && !editor()->toPlainText().isEmpty());
    }

    void trigger(const char *action) const { find<QAction>(action)->trigger(); }
    [[nodiscard]] LetterTableView *table() const { return find<LetterTableView>("letterTable"); }
    [[nodiscard]] QPlainTextEdit *editor() const { return find<QPlainTextEdit>("payloadEditor"); }

    AlertRuleStore rules{dir.filePath(QStringLiteral("alerts.json"))};
    AlertWatch watch{workspace, rules};
    Session *session = nullptr;
};

} // namespace dlo::test
