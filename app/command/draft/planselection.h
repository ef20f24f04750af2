// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/draft/planoptions.h"
#include "command/letterfilter.h"
#include "redrive/plan/plandraft.h"
#include "redrive/preflight/preflightcheck.h"

namespace dlo {

class NameLookup;

//! Reads the dead letters that a command's options select for a plan. Errors have been reported when they are returned.
class PlanSelection
{
public:
    explicit PlanSelection(CommandContext &context);

    //! Call it first, before the broker is opened.
    [[nodiscard]] ExitCode readArguments();
    [[nodiscard]] const planoptions::Request &request() const { return m_request; }
    [[nodiscard]] const LetterFilter &filter() const { return m_filter; }
    void needCauses() { m_filter.needCauses(); }
    //! Keeps the others too where they could be read again without side effects.
    void keepList() { m_keepsList = true; }

    QCoro::Task<ExitCode> read(CommandConnection *connection);
    [[nodiscard]] const std::vector<LetterEntry> &selected() const { return m_selected; }
    //! All that were read. It has no entries unless they were kept.
    [[nodiscard]] const LoadedList &list() const { return m_list; }
    //! The broker did not hand out all that were asked for in a readable form, or rows of an edited export were left
    //! out.
    [[nodiscard]] bool lacksSome() const { return m_lacksSome; }

    //! Of \a letters, which are among the selected ones.
    QCoro::Task<std::expected<PlanDraft, ExitCode>> draft(CommandConnection *connection, PlannedLetters letters,
                                                          PlanChoices choices);

private:
    void noteRead(const DeadLetter &letter);
    [[nodiscard]] std::vector<LetterEntry> pack(std::vector<DeadLetter> matches);
    QCoro::Task<ExitCode> readStream(LetterStream *stream);
    QCoro::Task<ExitCode> takeNamed(LetterStream *stream, NameLookup *names, QSet<QString> missing);
    QCoro::Task<ExitCode> keepPassed(Broker *broker);
    QCoro::Task<std::expected<EditedExport::Fix, ExitCode>> fixOfExport(Broker *broker);

    CommandContext &m_context;
    LetterFilter m_filter;
    planoptions::Request m_request;
    std::vector<LetterEntry> m_selected;
    std::vector<DeadLetter> m_sample; //!< the first that were read, which show the queue's Base64 style
    std::vector<DeadLetter> m_unpacked; //!< the latest of m_listed
    EntryList m_listed;
    qsizetype m_listedBytes = 0;
    quint32 m_position = 0;
    LoadedList m_list;
    bool m_keepsList = false;
    bool m_lacksSome = false;
};

} // namespace dlo
