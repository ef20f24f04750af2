// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/columnsurvey.h"

#include "messages/diagnosis/cause.h"
#include "messages/list/lettercell.h"

#include <algorithm>
#include <functional>
#include <tuple>

namespace dlo {

namespace {

void surveySample(ColumnSurvey &survey, const EntryList &letters, const MessageDecoder &decoder)
{
    using enum LetterTableModel::Column;
    const size_t count = std::min(letters.size(), ColumnSurvey::sampleSize);
    const size_t commonFrom = std::max<size_t>(2, count / 8);
    QHash<std::pair<QString, QString>, size_t> occurrences;
    QSet<QString> keys;
    for (size_t i = 0; i < count; ++i) {
        const LetterEntry &letter = letters[i * letters.size() / count];
        const QString key = lettercell::recordKey(letter.headers());
        keys.insert(key);
        const FailureCause cause = causeOfError(letter.error());
        for (const auto &[column, text] :
             {std::pair(Key, key), std::pair(Error, cause.isRule ? cause.key : lettercell::firstLine(letter.error())),
              std::pair(TransactionId, letter.transactionId()), std::pair(MessageId, letter.messageId()),
              std::pair(Queue, letter.failedQueue())}) {
            if (text.size() > survey.longest.value(column).size())
                survey.longest.insert(column, lettercell::firstLine(text));
        }
        // Only the emphasis of fields depends on this, which is not worth a request.
        FieldReader message(letter, decoder);
        const PayloadPreview fields = previewOf(decoder.isQuick(letter) ? message.text() : message.stored());
        for (const PreviewField &field : fields) {
            if (++occurrences[{field.name, field.value}] == commonFrom)
                survey.commonFields.append(field);
        }
    }
    if (keys.size() > 1)
        survey.varied.insert(Key);
    else if (keys.contains(QString()))
        survey.empty.insert(Key);
    else if (count > 1)
        survey.constant.insert(Key);
}

} // namespace

std::optional<ColumnSurvey> ColumnSurvey::of(const EntryList &letters, const std::atomic_bool &cancelled,
                                             const MessageDecoder &decoder)
{
    using enum LetterTableModel::Column;
    ColumnSurvey survey;
    if (letters.empty())
        return survey;
    // Each search ends at the first message that settles it.
    const auto any = [&](const auto &test) {
        return std::ranges::any_of(letters, [&](const LetterEntry &letter) { return cancelled || test(letter); });
    };
    const auto findValue = [&](int column, const auto &hasValue) {
        if (!any(hasValue))
            survey.empty.insert(column);
    };
    const auto compare = [&](int column, const auto &valueOf) {
        const auto &first = valueOf(letters[0]);
        if (any([&](const LetterEntry &letter) { return valueOf(letter) != first; }))
            survey.varied.insert(column);
        else if (letters.size() > 1)
            survey.constant.insert(column);
    };
    findValue(FailedAt, [](const LetterEntry &letter) { return letter.failureTime().has_value(); });
    findValue(EnqueuedAt, [](const LetterEntry &letter) { return letter.enqueuedAt().has_value(); });
    findValue(Error, [](const LetterEntry &letter) { return !letter.error().isEmpty(); });
    findValue(TransactionId, [](const LetterEntry &letter) { return !letter.transactionId().isEmpty(); });
    findValue(MessageId, [](const LetterEntry &letter) { return !letter.messageId().isEmpty(); });
    findValue(Group, [](const LetterEntry &letter) { return !letter.failedGroup().isEmpty(); });
    findValue(Retries, [](const LetterEntry &letter) { return letter.retries().has_value(); });
    compare(Queue, [](const LetterEntry &letter) { return std::tie(letter.queue(), letter.sourceQueue()); });
    compare(Group, std::mem_fn(&LetterEntry::failedGroup));
    compare(Retries, std::mem_fn(&LetterEntry::retries));
    compare(Size, [](const LetterEntry &letter) { return letter.payload().value_or(QByteArrayView()).size(); });
    surveySample(survey, letters, decoder);
    return cancelled ? std::nullopt : std::optional(std::move(survey));
}

ColumnSurveyor::ColumnSurveyor(QObject *parent)
    : QObject(parent)
{
    connect(&m_follower, &LetterFollower::due, this, &ColumnSurveyor::start);
    m_follower.setSamples(true);
    m_follower.setActive(true);
}

void ColumnSurveyor::setLetters(LetterTableModel *letters)
{
    if (letters == m_follower.letters())
        return;
    m_job.cancel();
    m_follower.setLetters(letters);
}

void ColumnSurveyor::start()
{
    m_follower.begin();
    if (!m_follower.letters() || m_follower.letters()->total() == 0)
        return m_follower.end();
    m_job.start(
        this,
        [letters = m_follower.letters()->store().snapshot(), decoder = m_follower.letters()->decoder()](
            const std::atomic_bool &cancelled) { return ColumnSurvey::of(*letters, cancelled, decoder); },
        [this](const ColumnSurvey &survey) {
            m_follower.end();
            Q_EMIT surveyed(survey);
        });
}

} // namespace dlo
