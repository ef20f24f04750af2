// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/fixes/fixactions.h"

#include "views/common/icons.h"
#include "views/common/windowactions.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct FixMenu
{
    Q_DECLARE_TR_FUNCTIONS(dlo::FixMenu)
};

} // namespace

FixActions::FixActions(QObject *owner)
{
    const auto add = [owner](const char *name, const QString &icon, const QString &text, const QString &tip,
                             const QList<QKeySequence> &keys) {
        auto *action = new QAction(lineIcon(icon), text, owner);
        action->setObjectName(name);
        action->setShortcuts(keys);
        WindowActions::describe(action, tip);
        return action;
    };
    review = add("actionApplyFix", u"run"_s, FixMenu::tr("&Review fix for all…"),
                 FixMenu::tr("Review the fix for the messages with the same failure cause"),
                 {Qt::CTRL | Qt::SHIFT | Qt::Key_Return, Qt::CTRL | Qt::SHIFT | Qt::Key_Enter});
    applyHere = add("actionApplyFixHere", u"edit"_s, FixMenu::tr("&Apply fix here"),
                    FixMenu::tr("Apply the fix in the editor, without sending anything"), {Qt::CTRL | Qt::Key_Period});
    choose = add("actionChooseFix", u"help"_s, FixMenu::tr("&Choose between fixes"),
                 FixMenu::tr("Show the fixes that fit, with their results"), {Qt::Key_F4});
    lookUp = add("actionFixFromCsv", u"import"_s, FixMenu::tr("Take &values from a CSV file…"),
                 FixMenu::tr("Save a CSV template, and give each message its own value"), {Qt::SHIFT | Qt::Key_F4});
    dismiss = add("actionDismissFix", u"clear"_s, FixMenu::tr("&Dismiss fix"), FixMenu::tr("Dismiss this suggestion"),
                  {Qt::CTRL | Qt::ALT | Qt::Key_Period});
}

} // namespace dlo
