// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/lossnotice.h"

#include "brokers/deliverystore.h"
#include "journal/entries/journalrescues.h"
#include "session/session.h"
#include "views/common/namedparts.h"

#include <QAction>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

LossNotice::LossNotice(QWidget *parent)
    : Banner(parent)
    , m_acknowledge(namedAction("lettersDismissLoss", tr("Dismiss"), this))
{
    setObjectName(u"lettersLoss"_s);
    setClosable(false);
    dismiss();
    connect(m_acknowledge, &QAction::triggered, this, [this] {
        if (m_log)
            m_log->dismiss();
    });
}

void LossNotice::setSession(Session *session)
{
    if (m_session)
        m_session->disconnectFrom(this);
    m_session = session;
    if (session) {
        connect(session, &Session::permissionsChanged, this, &LossNotice::updateUi);
        connect(session, &Session::stateChanged, this, &LossNotice::loadLosses);
        connect(session, &Session::brokerChanged, this, &LossNotice::loadLosses);
    }
    loadLosses();
}

void LossNotice::loadLosses()
{
    if (m_log)
        m_log->disconnect(this);
    const Broker *broker = m_session ? m_session->client() : nullptr;
    m_log = broker ? &broker->deliveryStore()->lossLog() : nullptr;
    if (m_log) {
        connect(m_log, &LossLog::changed, this, &LossNotice::updateUi);
        m_log->load();
    }
    updateUi();
}

QString LossNotice::describe(const Loss &loss)
{
    switch (loss.kind) {
    case Loss::Kind::Dropped:
        return tr("The broker has probably dropped %Ln message(s) from %1, which could not be saved. Export the "
                  "list before you refresh it.",
                  nullptr, int(loss.count))
            .arg(loss.queue);
    case Loss::Kind::Moved:
        return tr("%Ln message(s) left %1 during a read. Check the target of its redrive policy.", nullptr,
                  int(loss.count))
            .arg(loss.queue);
    case Loss::Kind::Unknown:
        break;
    }
    return tr("An earlier read has lost messages, but its report is damaged.");
}

void LossNotice::updateUi()
{
    const auto dropped
        = m_session ? countDropped(m_session->policy().unfinished(), m_session->broker()) : QMap<QString, int>();
    const LossLog::Losses unsaved = m_log ? m_log->losses() : LossLog::Losses();
    QStringList what;
    for (const Loss &loss : unsaved)
        what += describe(loss);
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
             m_resolve, unsaved.isEmpty() ? nullptr : m_acknowledge);
}

} // namespace dlo
