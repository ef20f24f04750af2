// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/lossnotice.h"

#include "journal/entries/journalrescues.h"
#include "session/session.h"

#include <QAction>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

LossNotice::LossNotice(QWidget *parent)
    : Banner(parent)
    , m_acknowledge(new QAction(tr("Dismiss"), this))
{
    setObjectName(u"lettersLoss"_s);
    setClosable(false);
    dismiss();
    m_acknowledge->setObjectName(u"lettersDismissLoss"_s);
    connect(m_acknowledge, &QAction::triggered, this, [this] {
        m_unsaved.clear();
        updateUi();
    });
}

void LossNotice::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    m_isLoading = session && session->loader().state() == LetterLoader::State::Loading;
    if (session) {
        connect(session, &Session::permissionsChanged, this, &LossNotice::updateUi);
        connect(&session->loader(), &LetterLoader::changed, this, &LossNotice::collectUnsaved);
    }
    updateUi();
}

void LossNotice::collectUnsaved()
{
    const LetterLoader &loader = m_session->loader();
    const bool wasLoading = std::exchange(m_isLoading, loader.state() == LetterLoader::State::Loading);
    if (!wasLoading || loader.state() != LetterLoader::State::Complete)
        return;
    const QString queue = loader.query().queue.value_or(m_session->profile().name);
    const ReadReport &report = loader.report();
    if (const qint64 count = report.renewals.dropped - report.renewals.saved; count > 0)
        m_unsaved += tr("The broker has probably dropped %Ln message(s) from %1, which could not be saved. Export the "
                        "list before you refresh it.",
                        nullptr, int(count))
                         .arg(queue);
    if (report.moved > 0)
        m_unsaved += tr("%Ln message(s) left %1 during a read. Check the target of its redrive policy.", nullptr,
                        int(report.moved))
                         .arg(queue);
    updateUi();
}

void LossNotice::updateUi()
{
    const auto dropped
        = m_session ? countDropped(m_session->policy().unfinished(), m_session->broker()) : QMap<QString, int>();
    QStringList what = m_unsaved;
    for (const auto &[queue, count] : dropped.asKeyValueRange())
        what += tr("The broker has probably dropped %Ln message(s) from %1 at the delivery limit.", nullptr, count)
                    .arg(queue);
    const QString text = what.join(u' ');
    if (std::exchange(m_shown, text) == text)
        return;
    if (text.isEmpty())
        dismiss();
    else if (dropped.isEmpty())
        show(Kind::Warning, {text, {}}, m_acknowledge);
    else
        show(Kind::Error,
             {text,
              tr("Copies are saved on this computer. Resolve the unfinished actions, then restore the messages from "
                 "the trash.")},
             m_resolve, m_unsaved.isEmpty() ? nullptr : m_acknowledge);
}

} // namespace dlo
