// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/journalnotice.h"

#include "triage/workspace/workspace.h"
#include "views/common/namedparts.h"
#include "views/review/send/questiondialog.h"

#include <QAction>
#include <QDir>
#include <QFileInfo>
#include <QPointer>

namespace dlo {

namespace {
using namespace Qt::StringLiterals;
} // namespace

JournalNotice::JournalNotice(Workspace &workspace, QWidget *window)
    : Banner(window)
    , m_workspace(workspace)
    , m_window(window)
    , m_retry(namedAction("actionJournalRetry", tr("Re&try"), tr("Try to open the journal again"), this))
    , m_aside(namedAction("actionJournalAside", tr("&Start new journal…"),
                          tr("Rename the journal file and start an empty one"), this))
{
    setObjectName(u"journalNotice"_s);
    connect(m_retry, &QAction::triggered, this, [this] { m_workspace.journal().ready(); });
    connect(m_aside, &QAction::triggered, this, &JournalNotice::ask);
    connect(&workspace.journal(), &Journal::openErrorChanged, this, &JournalNotice::reflect);
    reflect();
}

void JournalNotice::reflect()
{
    const auto &error = m_workspace.journal().openError();
    setClosable(!error);
    if (!error) {
        dismiss();
        return;
    }
    show(Kind::Error, sentences::ofJournal(*error, m_workspace.journal().file()),
         sentences::canBeKeptAside(*error) ? m_aside : m_retry);
}

void JournalNotice::ask()
{
    if (m_window->findChild<QDialog *>("keepAsideDialog"_L1))
        return;
    auto *dialog = new QuestionDialog(
        {.name = u"keepAside"_s,
         .title = tr("Start a new journal?"),
         .subject = tr("Start a new journal?"),
         .lines
         = {tr("%1 and its related files get a dated name in the same folder. Their contents are not changed or "
               "deleted. "
               "An empty journal replaces them.")
                .arg(QDir::toNativeSeparators(m_workspace.journal().file())),
            tr("The new journal has no record of messages already sent. Actions that are incomplete or have an unknown "
               "outcome are no longer listed, so their messages can be sent a second time without warning."),
            tr("Deleted messages remain only in the old file.")},
         .confirm = tr("&Start new journal")},
        nullptr, m_window);
    connect(dialog, &ConfirmationDialog::confirmed, this, &JournalNotice::keepAside);
    dialog->open();
}

QCoro::Task<void> JournalNotice::keepAside()
{
    const QPointer<JournalNotice> self(this);
    m_aside->setEnabled(false);
    const auto kept = co_await m_workspace.keepJournalAside();
    if (!self)
        co_return;
    m_aside->setEnabled(true);
    if (kept) {
        setClosable(true);
        show(Kind::Success,
             {QFileInfo::exists(*kept)
                  ? tr("New journal started. The old file is kept as %1.").arg(QDir::toNativeSeparators(*kept))
                  : tr("New journal started. The old file no longer existed."),
              tr("Earlier actions are no longer tracked. Check whether a message was already sent before you redrive "
                 "it.")});
        co_return;
    }
    // Still not usable (reflect() has said why), or usable by itself meanwhile.
    auto message = sentences::ofError(kept.error());
    const auto &trouble = m_workspace.journal().openError();
    if (trouble) {
        const auto reason = sentences::ofJournal(*trouble, m_workspace.journal().file());
        if (kept.error().kind != ErrorKind::Conflict)
            message = reason;
        else
            message.what += u' ' + reason.what;
    }
    setClosable(!trouble);
    show(Kind::Error, message, trouble ? (sentences::canBeKeptAside(*trouble) ? m_aside : m_retry) : nullptr);
}

} // namespace dlo
