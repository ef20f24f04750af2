// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoreApplication>

class QAction;

namespace dlo {

//! The menu entries of the search page. They exist before the page does, and FindController enables them.
struct FindActions
{
    explicit FindActions(QObject *parent);

    void disableAll(const QString &reason) const;
    [[nodiscard]] static QString noSearchReason();

    QAction *showResults;
    QAction *open;
    QAction *cancel;
    QAction *searchMore;
    QAction *retry;
    QAction *allowRenewal;
    QAction *connectMore;
    QAction *details;
    QAction *close;
    // On the search page, these take the menu entries and the keys of the message list's actions.
    QAction *redrive;
    QAction *exportCsv;

    Q_DECLARE_TR_FUNCTIONS(dlo::FindActions)
};

} // namespace dlo
