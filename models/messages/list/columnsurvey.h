// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "base/core/job.h"
#include "messages/groups/letterfollower.h"
#include "messages/list/payloadpreview.h"

#include <QHash>
#include <QSet>

namespace dlo {

/*! What the loaded messages have in each LetterTableModel::Column, so that the list can show what differs. The filter
   does not count: columns would come and go while the user types. */
struct ColumnSurvey
{
    static constexpr size_t sampleSize = 256; //!< messages, spread over the list

    QSet<int> empty = {}; //!< in every message
    QSet<int> constant = {}; //!< the same in each of at least two messages
    QSet<int> varied = {};
    QHash<int, QString> longest = {}; //!< of the sample; only to measure, because it is not masked
    PayloadPreview commonFields = {}; //!< that an eighth of the sample has, such as a currency; not masked either

    //! For a worker. Record keys are judged by the sample. Nothing if it was cancelled.
    [[nodiscard]] static std::optional<ColumnSurvey> of(const EntryList &letters, const std::atomic_bool &cancelled,
                                                        const MessageDecoder &decoder = {});

    bool operator==(const ColumnSurvey &) const = default;
};

//! Surveys a table's messages on a worker whenever they change. An empty table is not surveyed. GUI thread.
class ColumnSurveyor final : public QObject
{
    Q_OBJECT
public:
    explicit ColumnSurveyor(QObject *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none

Q_SIGNALS:
    void surveyed(const dlo::ColumnSurvey &survey);

private:
    void start();

    LetterFollower m_follower;
    LatestJob<ColumnSurvey> m_job;
};

} // namespace dlo
