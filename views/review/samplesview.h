// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "brokers/broker.h"
#include "redrive/plan/savedplan.h"

#include <QWidget>

#include <functional>
#include <optional>
#include <vector>

class QBoxLayout;
class QTreeWidget;

namespace dlo {

class DiffView;
class PlainLabel;
class Session;
struct SamplePreview;

/*! Examples out of the letters of a plan, as different ones as there are: a list, and of the chosen one what is known
   against it and the payload before and after the change. Works on a worker, and only the latest answer is shown.
   Object names: planSamples, planSampleWords, planSampleDiff. GUI thread. */
class SamplesView : public QWidget
{
    Q_OBJECT
public:
    //! Why a letter is refused whatever is done to its payload; empty: it is not.
    using WhyNot = std::function<QString(const DeadLetter &letter)>;
    static constexpr int mostSamples = 20;

    //! \a showsPayload: what is sent is the payload as it is or as it is changed.
    SamplesView(bool showsPayload, WhyNot whyNot, Session *session, QWidget *parent);

    void setLetters(const PlannedLetters &letters);
    //! By which the payloads are had of letters that are held without, from their file.
    void setWhole(RedrivePlan::LetterFor whole);
    void setIdScheme(IdScheme ids) { m_ids = ids; } //!< see RepublishRules::of()
    void setKeepsRetryState(bool keeps);
    void setEdited(const LetterKey &letter) { m_edited = letter; } //!< the list opens on another one
    void setShowsExcerpt(bool shows) { m_showsExcerpt = shows; } //!< of payloads that the user has not seen in a list
    //! Letters to show in place of those whose payloads are encrypted or missing.
    void setRecovered(const QHash<LetterKey, DeadLetter> &letters);
    //! None: the payloads are sent as they are.
    void setChange(const std::optional<Change> &change);
    void setParts(PlanParts parts) { m_parts = std::move(parts); } //!< each message is then shown with its own change
    //! What \a WhyNot says may be another now.
    void showChosen();
    //! A change is being typed: what is shown is of the one before.
    void setStale();

private:
    void fillList(const std::vector<qsizetype> &samples);
    void showNamesAndErrors();
    void arrange();
    void showPreview(const SamplePreview &preview, const QString &whyNot);
    [[nodiscard]] std::optional<DeadLetter> chosen() const;
    [[nodiscard]] QString words(const SamplePreview &preview) const;

    bool m_showsPayload;
    WhyNot m_whyNot;
    Session *m_session; //!< outlives this: the dialog closes with it
    PlannedLetters m_letters;
    std::optional<Change> m_change;
    PlanParts m_parts;
    RedrivePlan::LetterFor m_whole;
    IdScheme m_ids = IdScheme::Shared;
    LetterKey m_edited;
    bool m_showsExcerpt = false;
    bool m_keepsRetryState = false;
    QHash<LetterKey, DeadLetter> m_recovered;
    QBoxLayout *m_layout;
    QTreeWidget *m_list;
    PlainLabel *m_words;
    DiffView *m_diff;
    LatestJob<std::vector<qsizetype>> m_listing;
    LatestJob<SamplePreview> m_preview;
};

} // namespace dlo
