// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "brokers/broker.h"
#include "journal/verdict.h"
#include "views/messages/message/currentletter.h"
#include "triage/repair/messageedit.h"
#include "views/editor/payload/payloadtext.h"

#include <QHash>

namespace dlo {

class DraftController;
class EditTracker;
class HeadersView;
class LetterActions;
class LetterNotice;
class PayloadPanel;
class PayloadViews;
class RedriveController;

/*! Turns the replay, republish, delete and resolve actions into requests to RedriveController. Validates a republish
   before its dialog opens, large payloads on a worker, and removes the draft once it has been sent. */
class SendController : public QObject
{
    Q_OBJECT
public:
    SendController(const CurrentLetter &current, PayloadPanel &payload, HeadersView &headers, DraftController &drafts,
                   const EditTracker &edits, const LetterActions &actions, RedriveController &flow,
                   LetterNotice &notice);

    [[nodiscard]] bool isPreparing() const { return m_preparing; }
    void cancel(); //!< the preparation of a republish
    void finish(const Verdict &verdict, const QString &connection); //!< an action has ended

Q_SIGNALS:
    void stateChanged();
    void attentionNeeded(QWidget *editor); //!< the payload or the headers must be corrected
    void editSent(const dlo::MessageEdit &edit);

private:
    struct Prepared
    {
        payloadtext::Comparison comparison = {};
        std::optional<Broker::Refusal> refusal = std::nullopt;
        bool isEnvelope = false;
    };
    struct Sent
    {
        QByteArray payload = {};
        std::optional<std::vector<Header>> headers = std::nullopt; //!< if they were edited
        std::optional<MessageEdit> edit = std::nullopt;
    };

    void replay(bool elsewhere);
    void republish();
    [[nodiscard]] bool validateHeaders();
    void prepare();
    void confirm(const Prepared &prepared);
    void refusePayload(const QString &why);
    void revalidatePayload();
    void record(const LetterKey &key, const QByteArray &payload, const std::optional<std::vector<Header>> &headers);

    const CurrentLetter &m_current;
    PayloadPanel &m_payload;
    PayloadViews &m_views;
    HeadersView &m_headers;
    DraftController &m_drafts;
    const EditTracker &m_edits;
    const LetterActions &m_actions;
    RedriveController &m_flow;
    LetterNotice &m_notice;
    std::optional<MessageEdit> m_confirming; //!< the edit that the last republish dialog showed
    QHash<LetterId, Sent> m_sent; //!< confirmed republishes that have not succeeded yet
    quint64 m_preparation = 0;
    LatestJob<bool> m_validation;
    bool m_preparing = false;
};

} // namespace dlo
