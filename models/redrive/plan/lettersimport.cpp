// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/lettersimport.h"

#include "payload/fields/maskmarker.h"
#include "messages/exchange/payloadspool.h"
#include "base/core/errorcode.h"

#include <QDir>
#include <QFile>
#include <QHash>
#include <QLocale>

#include <functional>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Collects the messages of an import within its limits.
class ImportCollector
{
    Q_DECLARE_TR_FUNCTIONS(ImportCollector)
public:
    explicit ImportCollector(const ImportRequest &request)
        : m_request(request)
    { }

    void reject(FileFault why)
    {
        why.file = m_request.file;
        if (m_result.rejected.size() < ImportedLetters::mostListed)
            m_result.rejected.push_back(std::move(why));
        ++m_rejected;
    }

    [[nodiscard]] std::optional<ImportFault> add(ReadLetter read)
    {
        DeadLetter &letter = read.letter;
        const QByteArray sum = read.payloadSha256.isEmpty() ? QByteArray::fromHex(Sha256::hexOf(letter.payload.view()))
                                                            : read.payloadSha256;
        if (isRepeated(read, sum))
            return std::nullopt;
        // Also of those that are left out, so that accepting them later does not give the others new IDs.
        m_identity.add(sum);
        ++m_position;
        if (read.payloadChanged) {
            noteChange(read);
            if (!m_request.acceptsChanges)
                return std::nullopt;
        }
        if (maskmarker::isIn(letter)) {
            ++m_result.masked;
            if (!m_request.acceptsMasked) {
                reject({.line = read.line,
                        .detail = tr("The message has %1 in place of a real value.").arg(maskmarker::text)});
                return std::nullopt;
            }
        }
        m_result.plan.payloadBytes += letter.payload.size();
        m_result.plan.leftOut += read.payloadLeftOut ? 1 : 0;
        m_held += heldBytes(letter) - letter.payload.size();
        if (auto fault = pastLimit(read.line))
            return fault;
        return keep(std::move(letter));
    }

    [[nodiscard]] ImportedLetters finish(const LettersReader &reader) &&
    {
        const QString file = QString::fromLatin1(m_identity.hex().first(16));
        QHash<LetterKey, PayloadSpool::Place> places;
        for (size_t at = 0; at < m_letters.size(); ++at) {
            DeadLetter &letter = m_letters[at];
            if (letter.rowId.isEmpty())
                letter.rowId = u"import-%1-%2"_s.arg(file).arg(m_kept[at].position);
            if (m_kept[at].place.offset >= 0)
                places.insert(letter.key(), m_kept[at].place);
        }
        if (m_spool)
            m_result.plan.whole = std::bind_front(withPayload, m_spool, std::make_shared<const Places>(places));
        const LettersHead head = reader.head().value_or(LettersHead());
        m_result.plan.head = {
            .program = head.program, .madeAt = head.exportedAt, .source = head.source, .action = RedriveAction::Push};
        m_result.plan.letters = std::move(m_letters);
        m_result.format = reader.format();
        m_result.ending = reader.ending();
        m_result.ending.problems = m_rejected;
        return std::move(m_result);
    }

private:
    using Places = QHash<LetterKey, PayloadSpool::Place>;
    struct Kept
    {
        qint64 position = 0;
        PayloadSpool::Place place = {};
    };

    static std::expected<DeadLetter, LetterRefusal> withPayload(const std::shared_ptr<PayloadSpool> &spool,
                                                                const std::shared_ptr<const Places> &places,
                                                                DeadLetter letter)
    {
        const auto place = places->constFind(letter.key());
        if (place == places->cend())
            return letter; // it has none in the file
        auto payload = spool->read(*place);
        if (!payload)
            return std::unexpected(LetterRefusal{VerdictCode::PlanFileNotRead});
        letter.payload = Slice::of(*std::move(payload));
        return letter;
    }

    //! Dumps overlap: a broker may deliver a message again before the last call has been made.
    bool isRepeated(const ReadLetter &read, const QByteArray &sum)
    {
        if (read.letter.rowId.isEmpty())
            return false;
        auto &[line, firstSum] = m_seen[read.letter.key()];
        if (line == 0) {
            line = read.line;
            firstSum = sum;
            return false;
        }
        if (firstSum == sum) {
            ++m_result.repeated;
        } else {
            reject({.line = read.line,
                    .detail = tr("This has the ID of the message in line %1, but another payload.").arg(line)});
        }
        return true;
    }

    void noteChange(const ReadLetter &read)
    {
        const DeadLetter &letter = read.letter;
        const QString &id = !letter.transactionId.isEmpty() ? letter.transactionId
            : !letter.messageId.isEmpty()                   ? letter.messageId
                                                            : letter.rowId;
        if (m_result.changed.size() < ImportedLetters::mostListed)
            m_result.changed.push_back({read.line, id});
        ++m_result.changedCount;
    }

    [[nodiscard]] std::optional<ImportFault> pastLimit(qint64 line) const
    {
        const QLocale locale;
        if (std::ssize(m_letters) >= m_request.mostLetters) {
            const auto why = tr("The file exceeds the limit of %1 messages. Split it into smaller files.");
            return ImportFault{codeName(ErrorCode::PlanTooManyLetters),
                               {.line = line, .detail = why.arg(locale.toString(m_request.mostLetters))}};
        }
        if (m_held <= m_request.mostHeld)
            return std::nullopt;
        const auto why = tr("The headers and other fields exceed the limit of %1. Split the file into smaller ones.");
        return ImportFault{codeName(ErrorCode::PlanTooLarge),
                           {.line = line, .detail = why.arg(locale.formattedDataSize(m_request.mostHeld, 0))}};
    }

    [[nodiscard]] std::optional<ImportFault> keep(DeadLetter letter)
    {
        Kept kept{.position = m_position};
        if (letter.payload.size() > 0 && m_result.plan.payloadBytes > m_request.payloadsHeld) {
            if (!m_spool)
                m_spool = std::make_shared<PayloadSpool>();
            const auto place = m_spool->add(std::exchange(letter.payload, {}).bytes());
            if (!place) {
                const auto why = tr("Cannot write a temporary file in %1: %2. Set TMPDIR to a folder with more space.");
                return ImportFault{codeName(ErrorCode::FileNotWritten),
                                   {.detail = why.arg(QDir::tempPath(), m_spool->errorString())}};
            }
            kept.place = *place;
        }
        m_kept.push_back(kept);
        m_letters.push_back(std::move(letter));
        return std::nullopt;
    }

    const ImportRequest &m_request;
    ImportedLetters m_result;
    std::vector<DeadLetter> m_letters;
    std::vector<Kept> m_kept; //!< one for each letter
    QHash<LetterKey, std::pair<qint64, QByteArray>> m_seen; //!< line and checksum
    std::shared_ptr<PayloadSpool> m_spool;
    Sha256 m_identity;
    qint64 m_position = 0;
    qint64 m_rejected = 0;
    qint64 m_held = 0;
};

} // namespace

std::expected<ImportedLetters, ImportFault> importLetters(const ImportRequest &request, const std::stop_token &stop,
                                                          std::atomic<qint64> *done)
{
    const auto refuse = [&request](ImportFault fault) {
        fault.where.file = request.file;
        return std::unexpected(std::move(fault));
    };
    const auto file = userfile::open(request.file, request.source);
    if (!file)
        return refuse({file.error().code(), file.error()});
    LettersReader reader(**file, request.format);
    ImportCollector collector(request);
    while (auto item = reader.next()) {
        if (stop.stop_requested())
            return refuse({u"stopped"_s, {.detail = ImportCollector::tr("Reading was stopped.")}});
        if (done)
            *done = reader.bytesRead();
        if (auto *why = std::get_if<FileFault>(&*item))
            collector.reject(std::move(*why));
        else if (auto fault = collector.add(std::get<ReadLetter>(*std::move(item))))
            return refuse(*std::move(fault));
    }
    if (reader.fault())
        return refuse(*reader.fault());
    return std::move(collector).finish(reader);
}

} // namespace dlo
