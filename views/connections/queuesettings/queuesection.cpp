// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/queuesection.h"

#include "session/profilestore.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/style.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QFormLayout>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

QueueSection::QueueSection(Session &session, const QString &title, const QString &hint)
    : m_session(&session)
    , m_form(new QFormLayout(this))
{
    setWindowTitle(title);
    PlainLabel *label = wrappedLabel("sectionHint", this, hint);
    style::setMuted(label);
    m_form->setContentsMargins(0, style::gap, 0, 0);
    m_form->setSpacing(style::gap);
    m_form->addRow(label);
}

QString QueueSection::errorText(const Error &error)
{
    return sentences::ofError(error).text().trimmed();
}

const Queue *QueueSection::findQueue(const QString &name) const
{
    if (!m_session)
        return nullptr;
    const auto found = std::ranges::find(m_session->queues(), name, &Queue::name);
    return found == m_session->queues().end() ? nullptr : &*found;
}

QString QueueSection::saveOptions(ProfileStore &profiles, const std::function<void(Options &)> &change)
{
    const auto saved = profiles.changeOptions(QString(m_session->profile().id), change);
    return saved ? QString() : errorText(saved.error());
}

QCoro::Task<QString> QueueSection::saveQueue(ProfileStore *profiles, QString queue, QString destination,
                                             void (*change)(Options &, const Broker &, const queuemarking::Check &))
{
    using enum queuemarking::Check::Problem;
    const QPointer self(this);
    auto checked = co_await queuemarking::check(m_session->client(), queue, destination);
    if (!self || !window()->isVisible() || !m_session || !m_session->isReady())
        co_return tr("No connection is open.");
    if (!checked)
        co_return errorText(checked.error());
    if (checked->problem == OwnDestination)
        co_return tr("A DLQ cannot be its own default destination.");
    if (checked->problem != None)
        co_return tr("The broker has no queue named %1.")
            .arg(visible(checked->problem == NoQueue ? checked->queue : checked->destination));
    if (findQueue(checked->queue)) // it is in the sidebar, so it needs no confirmation
        checked->unverified.removeAll(checked->queue);
    if (std::exchange(m_unverified, checked->unverified) != checked->unverified && !m_unverified.isEmpty())
        co_return tr("This connection cannot check that %1 exists. Check the spelling, then confirm again to save.")
            .arg(visible(m_unverified.join(u", "_s)));
    QString problem
        = saveOptions(*profiles, [&](Options &options) { change(options, *m_session->client(), *checked); });
    if (problem.isEmpty())
        Q_EMIT queueSaved(checked->queue);
    co_return problem;
}

} // namespace dlo
