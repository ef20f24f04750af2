// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "base/core/job.h"
#include "messages/groups/letterfollower.h"

namespace dlo {

//! The identifying fields of the queues in a list.
struct NameSurvey
{
    QStringList fields = {}; //!< those in use, as FieldPath texts
    QMap<QString, QStringList> candidates = {}; //!< by DLQ, the best first
    QString longest = {}; //!< name of the sample; only to measure, because it is not masked
    bool repeatsKey = false; //!< each name of the sample equals its record key

    //! Also updates the guesses in the NameFields of \a decoder. For a worker; nothing if it was cancelled.
    [[nodiscard]] static std::optional<NameSurvey> of(const EntryList &letters, const LetterStore::Counts &counts,
                                                      const MessageDecoder &decoder, const std::atomic_bool &cancelled);
    [[nodiscard]] QString title() const; //!< empty unless all fields have the same
    bool operator==(const NameSurvey &) const = default;
};

//! Surveys a table's messages on a worker whenever they or their fields change, and saves the guesses. GUI thread.
class NameSurveyor final : public QObject
{
    Q_OBJECT
public:
    explicit NameSurveyor(QObject *parent = nullptr);
    void setLetters(LetterTableModel *letters); //!< null: none

Q_SIGNALS:
    void surveyed(const dlo::NameSurvey &survey);

private:
    void start();

    LetterFollower m_follower;
    LatestJob<NameSurvey> m_job;
};

} // namespace dlo
