// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "base/core/job.h"
#include "views/editor/payload/drafts.h"

namespace dlo {

class CurrentLetter;
class DraftController;
class HeadersView;
class LetterNotice;
class PayloadPanel;

//! Puts the result of a fix into the editor, as an edit that can be undone.
class FixApplier final : public QObject
{
    Q_OBJECT
public:
    FixApplier(const CurrentLetter &current, const PayloadPanel &payload, const HeadersView &headers,
               DraftController &drafts, LetterNotice &notice);

    [[nodiscard]] bool canApply() const; //!< false if that would overwrite an edit
    void apply(const Change &fix);
    [[nodiscard]] bool isApplied() const; //!< the editor has the result of apply(), without further edits

Q_SIGNALS:
    void applied();

private:
    const CurrentLetter &m_current;
    const PayloadPanel &m_payload;
    const HeadersView &m_headers;
    DraftController &m_drafts;
    LetterNotice &m_notice;
    LatestJob<std::expected<Draft, Refusal>> m_job;
    std::optional<LetterKey> m_letter;
    QByteArray m_result; //!< decoded
    std::optional<std::vector<Header>> m_resultHeaders;
};

} // namespace dlo
