// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/diagnose/editfiles.h"
#include "messages/diagnosis/diagnosis.h"
#include "triage/repair/fixoffer.h"

namespace dlo {

//! The failure causes of some messages, each with the offer that the window would make. For a worker.
class DiagnosisReport
{
public:
    //! In one queue and consumer group.
    struct Cause
    {
        QString text = {};
        QString title = {};
        FailureClass failureClass = FailureClass::Unclassified; //!< if all its messages have the same
        EntryList letters = {};
        LetterEntry shown = {}; //!< the edited message, or the first open one
        std::optional<FixOffer> offer = std::nullopt;

        [[nodiscard]] bool hasFix() const { return offer && !offer->question && !offer->fix.change.isNone(); }
    };

    struct Message
    {
        Diagnosis diagnosis = {};
        std::optional<QByteArray> repaired = std::nullopt; //!< only if the fix changes it, and no fault remains
        std::optional<QByteArray> repairedText = std::nullopt; //!< if \c repaired is encoded
        bool isDecrypted = false;
        std::optional<PayloadFault> remainingFault = std::nullopt; //!< in what the fix makes of it
    };

    //! \a sources: the rules and the known fixes. With \a edit, only its offers count.
    DiagnosisReport(EntryList letters, FixSources sources, std::optional<EditFiles> edit);

    void findOffers(const std::atomic_bool &cancelled);
    //! Of the open question of causes()[cause].
    void answer(std::size_t cause, const Change &answer, const std::atomic_bool &cancelled);

    [[nodiscard]] const MessageDecoder &decoder() const { return m_sources.rules.decoder(); }
    [[nodiscard]] const EntryList &letters() const { return m_letters; }
    [[nodiscard]] const std::vector<Cause> &causes() const { return m_causes; } //!< in the order of letters()
    [[nodiscard]] std::size_t causeAt(std::size_t row) const { return m_causeOfRow[row]; }
    [[nodiscard]] Message message(const LetterEntry &entry, const Cause &cause) const;
    //! They are one cause, perhaps in two consumer groups, or an edit applies to both.
    [[nodiscard]] bool areRelated(const Cause &one, const Cause &other) const;
    [[nodiscard]] bool isDecrypted(const LetterEntry &entry) const;

private:
    void group(const std::atomic_bool &cancelled);
    void findOffer(Cause &cause, const std::optional<Change> &answer, const std::atomic_bool &cancelled) const;

    EntryList m_letters;
    FixSources m_sources;
    std::optional<EditFiles> m_edit;
    std::vector<Cause> m_causes;
    std::vector<std::size_t> m_causeOfRow;
};

} // namespace dlo
