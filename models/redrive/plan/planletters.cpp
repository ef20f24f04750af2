// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planletters.h"

#include "messages/exchange/letterline.h"
#include "base/core/errorcode.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isSameButPayload(const DeadLetter &one, const DeadLetter &other)
{
    return one.rowId == other.rowId && one.messageId == other.messageId && one.transactionId == other.transactionId
        && one.address == other.address && one.failedAt == other.failedAt && one.enqueuedAt == other.enqueuedAt
        && one.retries == other.retries && one.error == other.error && one.producer == other.producer
        && one.sourceQueue == other.sourceQueue && one.sequence == other.sequence && one.traceId == other.traceId
        && one.headers == other.headers && one.protection == other.protection && one.keyName == other.keyName;
}

std::array<char, 32> sumOf(const ReadLetter &letter)
{
    std::array<char, 32> sum{};
    std::ranges::copy_n(letter.payloadSha256.begin(), std::min<qsizetype>(32, letter.payloadSha256.size()),
                        sum.begin());
    return sum;
}

std::pair<qint64, qint64> stampOf(const QString &file)
{
    const QFileInfo now(file); // a new one: an open QFile remembers what it was told first
    return {now.size(), now.lastModified().toMSecsSinceEpoch()};
}

} // namespace

//! Immutable: any thread, many at once. Each call opens the file.
struct PlanLetters::Index
{
    QString name = {};
    Stamp stamp = {};
    userfile::Encoding encoding = {};
    std::vector<Place> places = {}; //!< by hash, then offset

    [[nodiscard]] std::expected<DeadLetter, LetterRefusal> whole(const DeadLetter &letter) const
    {
        const auto changed = std::unexpected(LetterRefusal{VerdictCode::PlanFileChanged});
        const auto notRead = std::unexpected(LetterRefusal{VerdictCode::PlanFileNotRead});
        QFile file(name);
        if (!file.open(QIODevice::ReadOnly | QIODevice::Unbuffered))
            return QFileInfo::exists(name) ? notRead : changed;
        if (stampOf(name) != stamp)
            return changed;
        for (const Place &place : std::ranges::equal_range(places, qHash(letter.key()), {}, &Place::hash)) {
            if (!file.seek(place.offset))
                return notRead;
            const auto line = file.read(place.size);
            if (line.size() != place.size)
                return file.error() == QFileDevice::NoError ? changed : notRead;
            auto read = letterline::read(userfile::toUtf8(line, encoding).value_or(QByteArray()));
            if (!read || sumOf(*read) != place.payloadSha256)
                return changed;
            if (isSameButPayload(read->letter, letter))
                return std::move(read->letter);
        }
        return changed;
    }
};

PlanLetters::PlanLetters(const PlanOpening &what)
    : m_what(what)
{ }

std::optional<PlanFault> PlanLetters::open()
{
    std::error_code ignored;
    const bool isInput = m_what.file == userfile::standardInput;
    const bool isPipe = std::filesystem::is_fifo(QFileInfo(m_what.file).filesystemFilePath(), ignored);
    m_isRereadable = !m_what.acceptsPipe || (!isInput && !isPipe);
    auto opened = userfile::open(m_what.file, m_isRereadable ? userfile::Source::RegularFile : userfile::Source::Any);
    if (!opened)
        return planFault(opened.error());
    m_file = *std::move(opened);
    if (m_isRereadable)
        m_encoding = userfile::encodingOf(m_file->peek(4));
    m_stamp = stampOf(m_what.file);
    return std::nullopt;
}

void PlanLetters::share(QString &text)
{
    constexpr qsizetype most = 50'000;
    if (const auto found = m_texts.constFind(text); found != m_texts.cend())
        text = *found;
    else if (m_texts.size() < most)
        m_texts.insert(text);
}

std::optional<PlanFault> PlanLetters::add(ReadLetter read)
{
    if (count() >= m_what.mostLetters)
        return planFault(ErrorKind::TooLarge, codeName(ErrorCode::PlanTooManyLetters));
    DeadLetter &letter = read.letter;
    m_places.push_back({qHash(letter.key()), read.offset, read.size, sumOf(read)});
    const auto payload = letter.payload.size();
    m_plan.payloadBytes += payload;
    m_plan.leftOut += read.payloadLeftOut ? 1 : 0;
    if (!m_isRereadable) // a pipe cannot be read again, so every payload is held
        m_held += payload;
    else if (m_payloadsHeld + payload > m_what.payloadsHeld)
        letter.payload = {};
    m_payloadsHeld += letter.payload.size();
    for (auto *text : {&letter.error, &letter.producer, &letter.keyName, &letter.sourceQueue, &letter.address.queue,
                       &letter.address.partitionId, &letter.address.group})
        share(*text);
    if (letter.address.partition)
        share(*letter.address.partition);
    for (Header &header : letter.headers) {
        share(header.name);
        share(header.type);
    }
    m_held += heldBytes(letter) - letter.payload.size();
    if (m_held > m_what.mostHeld)
        return planFault(ErrorKind::TooLarge, codeName(ErrorCode::PlanTooLarge), read.line);
    m_letters.push_back(std::move(letter));
    return std::nullopt;
}

std::expected<SavedPlan, PlanFault> PlanLetters::finish(PlanHead head)
{
    const QFileInfo now(m_what.file);
    if (m_isRereadable && (stampOf(m_what.file) != m_stamp || !now.exists()))
        return std::unexpected(planFault(ErrorKind::Conflict, codeName(ErrorCode::PlanFileChanged)));
    const QList<quint32> ofRow = std::exchange(head.parts.ofRow, {});
    if (!head.parts.isEmpty() && ofRow.size() != std::ssize(m_letters))
        return std::unexpected(planFault(ErrorKind::Malformed, codeName(ErrorCode::PlanDamaged)));
    for (size_t row = 0; const quint32 part : ofRow)
        head.parts.ofMessage.insert(m_letters[row++].key(), part);
    m_plan.head = std::move(head);
    m_plan.letters = std::move(m_letters);
    if (m_payloadsHeld < m_plan.payloadBytes) {
        std::ranges::sort(m_places, {}, [](const Place &place) { return std::pair(place.hash, place.offset); });
        m_plan.file = now.absoluteFilePath();
        m_plan.whole
            = [index = std::make_shared<const Index>(Index{m_plan.file, m_stamp, m_encoding, std::move(m_places)})](
                  const DeadLetter &letter) { return index->whole(letter); };
    }
    return std::move(m_plan);
}

} // namespace dlo
