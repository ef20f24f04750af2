// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/progressdialog.h"

#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/redrive/movepane.h"
#include "views/redrive/runpane.h"
#include "views/text/visibletext.h"

#include <QTabWidget>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

ProgressDialog::ProgressDialog(Session *session, QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_tabs(new QTabWidget(this))
{
    setObjectName("progressDialog"_L1);
    auto *connection = connectionLabel("runConnection"_L1, session->profile(), this);
    m_tabs->setAccessibleName(tr("Runs and server-side redrives on this connection"));
    m_tabs->setDocumentMode(true);
    m_tabs->setTabBarAutoHide(true);
    m_tabs->setElideMode(Qt::ElideMiddle);
    auto *column = dialogColumn(this);
    column->setSpacing(4);
    column->addWidget(connection);
    column->addWidget(m_tabs, 1);
    connect(m_tabs, &QTabWidget::currentChanged, this, [this] {
        if (const QWidget *pane = m_tabs->currentWidget())
            setWindowTitle(pane->windowTitle());
        Q_EMIT lineChanged();
    });
    connect(session, &QObject::destroyed, this, &QObject::deleteLater);
    resize(700, 320);
}

ProgressDialog::~ProgressDialog()
{
    m_tabs->disconnect(this); // its pages go after this has
}

Session *ProgressDialog::session() const
{
    return m_session;
}

RunPane *ProgressDialog::run() const
{
    return m_run;
}

RunPane *ProgressDialog::blockingRun() const
{
    for (ProgressPane *pane : openPanes()) {
        if (auto *own = qobject_cast<RunPane *>(pane); own && !own->run()->isInBackground())
            return own;
    }
    return nullptr;
}

void ProgressDialog::addRun(RunPane *pane)
{
    for (ProgressPane *other : panes()) {
        if (qobject_cast<RunPane *>(other) && !other->isOpen())
            delete other;
    }
    m_run = pane;
    add(pane);
    m_tabs->setCurrentWidget(pane);
    resize(size().expandedTo({1000, 520})); // for its table
}

void ProgressDialog::addMoves()
{
    for (const MoveTask &task : m_session->moves().tasks()) {
        if (!m_moves.contains(task.queue))
            add(*m_moves.insert(task.queue, new MovePane(task.queue, m_session, this)));
    }
}

void ProgressDialog::add(ProgressPane *pane)
{
    connect(pane, &ProgressPane::progressed, this, &ProgressDialog::lineChanged);
    connect(pane, &ProgressPane::closeRequested, this, &QDialog::reject);
    m_tabs->addTab(pane, actionText(pane->windowTitle()));
    Q_EMIT lineChanged();
}

void ProgressDialog::present(ProgressPane *pane)
{
    m_tabs->setCurrentWidget(pane ? pane : foremost());
    show();
    raise();
    activateWindow();
}

QList<ProgressPane *> ProgressDialog::panes() const
{
    QList<ProgressPane *> all;
    for (int tab = 0; tab < m_tabs->count(); ++tab) {
        if (auto *pane = qobject_cast<ProgressPane *>(m_tabs->widget(tab)))
            all.append(pane);
    }
    return all;
}

QList<ProgressPane *> ProgressDialog::openPanes() const
{
    auto open = panes();
    open.removeIf([](const ProgressPane *pane) { return !pane->isOpen(); });
    return open;
}

ProgressPane *ProgressDialog::foremost() const
{
    const auto open = openPanes();
    if (open.isEmpty()) {
        const auto all = panes();
        return all.isEmpty() ? nullptr : std::ranges::max(all, {}, &ProgressPane::endedAt);
    }
    const auto urgent = std::ranges::find_if(open, [](const ProgressPane *pane) { return pane->status().isUrgent(); });
    if (urgent != open.cend())
        return *urgent;
    auto *inFront = qobject_cast<ProgressPane *>(m_tabs->currentWidget());
    return open.contains(inFront) ? inFront : open.first();
}

QString ProgressDialog::line() const
{
    const ProgressPane *pane = foremost();
    if (!pane)
        return {};
    const auto others = openPanes().size() - 1;
    return others > 0 ? tr("%1 · %2 more in progress", "how far one redrive is, and how many others go on")
                            .arg(pane->status().text, QLocale().toString(others))
                      : pane->status().text;
}

} // namespace dlo
