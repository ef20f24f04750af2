// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/failures/failurerules.h"
#include "payload/fields/messagedecoder.h"
#include "base/core/job.h"
#include "payload/masking/maskrules.h"

#include <QScrollArea>

class QFormLayout;
class QPlainTextEdit;

namespace dlo {

class PlainLabel;

//! What a message says about its own failure, with the stack trace. Reads and masks it on a worker.
class FailureView : public QScrollArea
{
    Q_OBJECT
public:
    explicit FailureView(QWidget *parent = nullptr);

    void showLetter(const DeadLetter &letter, const FailureRules &rules, const MaskRules &masks);
    void clear();

Q_SIGNALS:
    void failureRead(bool hasFailure);

private:
    struct Texts
    {
        Failure failure = {}; //!< masked, without the wrapped payload
        QString shownTrace = {};
        bool isTraceCut = false;
        std::optional<int> deliveriesLeft = std::nullopt;
        int copyNumber = 1;
        int copyCount = 1;
        int redrives = 0;

        [[nodiscard]] bool isEmpty() const
        {
            return failure.format.isEmpty() && !deliveriesLeft && copyCount == 1 && redrives == 0;
        }
    };
    [[nodiscard]] static Texts textsOf(const DeadLetter &letter, const FailureRules &rules, const MaskRules &masks,
                                       const MessageDecoder &decoder);
    PlainLabel *addRow(QLatin1StringView name, const QString &title);
    void setRow(PlainLabel *value, const QString &text);
    void showTexts(const Texts &texts);
    void showCounts();
    void showTimes();
    [[nodiscard]] static QString reasonText(const DeadLettering &entry);
    [[nodiscard]] static QString historyText(const DeadLettering &entry);

    QFormLayout *m_form;
    PlainLabel *m_error;
    PlainLabel *m_type;
    PlainLabel *m_time;
    PlainLabel *m_attempts;
    PlainLabel *m_origin;
    PlainLabel *m_task;
    PlainLabel *m_taskDue;
    PlainLabel *m_taskExpiry;
    PlainLabel *m_redrives;
    PlainLabel *m_deliveries;
    PlainLabel *m_copies;
    PlainLabel *m_history;
    PlainLabel *m_format;
    PlainLabel *m_wrapped;
    QWidget *m_traceArea;
    PlainLabel *m_traceTitle;
    QPlainTextEdit *m_trace;
    LatestJob<Texts> m_job;
    Texts m_texts;
    LetterKey m_key;
    MaskRules m_masks;
};

} // namespace dlo
