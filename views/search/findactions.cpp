// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/search/findactions.h"

#include "views/common/icons.h"
#include "views/common/namedparts.h"
#include "views/common/windowactions.h"

using namespace Qt::StringLiterals;

namespace dlo {

FindActions::FindActions(QObject *parent)
{
    const auto add = [parent](const char *name, const QString &icon, const QString &text, const QString &keys,
                              const QString &tip) {
        QAction *action
            = iconAction(name, lineIcon(icon), text, QKeySequence(keys, QKeySequence::PortableText), parent);
        action->setAutoRepeat(false);
        action->setStatusTip(tip);
        return action;
    };
    showResults = add("actionShowResults", u"find"_s, tr("&Back to results"), u"Alt+Left"_s,
                      tr("Return to the results of the search"));
    open = add("actionOpenResult", u"letter"_s, tr("&Open result"), u"Alt+Right"_s,
               tr("Show the message in its queue or in the history"));
    cancel = add("actionCancelSearch", u"stop"_s, tr("C&ancel search"), u"Esc"_s,
                 tr("Stop searching and keep what was found"));
    searchMore = add("actionSearchMore", u"queue"_s, tr("&Search the remaining DLQs"), u"Ctrl+Alt+Shift+S"_s,
                     tr("Also search the DLQs where reading counts as a delivery or is audited"));
    retry = add("actionRetrySearch", u"refresh"_s, tr("&Retry search"), u"Shift+F5"_s,
                tr("Search what has failed or was cancelled"));
    allowRenewal = add("actionRenewForSearch", u"queue"_s, tr("Allow re&newal and retry"), u"Ctrl+Alt+Shift+F5"_s,
                       tr("Let reads renew messages near their delivery limit. Redrives and deletes stay locked"));
    connectMore = add("actionConnectForSearch", u"connect"_s, tr("&Connect and search…"), u"Ctrl+Alt+Shift+C"_s,
                      tr("Open a connection that was not searched"));
    details = add("actionSearchDetails", u"info"_s, tr("&What was not searched"), u"Ctrl+Alt+Shift+D"_s,
                  tr("List each DLQ that was not searched, with the reason"));
    close = add("actionCloseSearch", u"clear"_s, tr("C&lose search"), u"Ctrl+Alt+Shift+W"_s,
                tr("End the search and discard its results"));
    redrive = add("actionRedriveFound", u"republish"_s, {}, {},
                  tr("Review a redrive of the open messages in the selected rows, or else in all rows"));
    exportCsv = add("actionExportFound", u"export"_s, {}, {}, tr("Save the search results as a CSV file"));
    cancel->setShortcutContext(Qt::WidgetShortcut); // The page handles the key, which other panes also use.
    details->setCheckable(true);
    disableAll(noSearchReason());
}

void FindActions::disableAll(const QString &reason) const
{
    for (QAction *action :
         {showResults, open, cancel, searchMore, retry, allowRenewal, connectMore, details, close, redrive, exportCsv})
        WindowActions::permit(action, reason);
}

QString FindActions::noSearchReason()
{
    return tr("Search for a message first.");
}

} // namespace dlo
