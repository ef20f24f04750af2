// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/externalcodec.h"

#include "payload/fields/jsonequal.h"

#include <QThreadStorage>

#include <map>

namespace dlo {

namespace {

size_t messageHash(QByteArrayView payload, const HeaderValues &headers)
{
    return qHashRange(headers.cbegin(), headers.cend(), qHash(payload));
}

} // namespace

ExternalCodec::ExternalCodec(CodecCommand command)
    : m_command(std::move(command))
{ }

CodecProcess &ExternalCodec::process()
{
    static QThreadStorage<std::map<std::weak_ptr<ExternalCodec>, CodecProcess, std::owner_less<>>> ofThread;
    auto &processes = ofThread.localData();
    std::erase_if(processes, [](const auto &entry) { return entry.first.expired(); });
    return processes.try_emplace(weak_from_this(), m_command).first->second;
}

std::expected<CodecAnswer, DecodeProblem> ExternalCodec::ask(const CodecRequest &request)
{
    constexpr int mostPenalty = 50;
    constexpr int timeoutPenalty = 10;
    const size_t message = messageHash(request.payload, request.headers);
    QMutexLocker lock(&m_mutex);
    if (!m_failures.isEmpty() && m_forgetFailures.hasExpired()) {
        m_failures.clear();
        m_penalty = 0;
    }
    if (m_failures.contains(message))
        return Transform::failure(m_failures.value(message));
    if (m_penalty >= mostPenalty)
        return Transform::failure(
            tr("The codec is paused for a minute after repeated failures. %1").arg(m_lastFailure));
    lock.unlock();
    auto answer = process().ask(request);
    lock.relock();
    if (!answer) {
        m_failures[message] = m_lastFailure = answer.error().sentence;
        m_penalty += answer.error().isTimeout ? timeoutPenalty : 1;
        m_forgetFailures.setRemainingTime(std::chrono::minutes(1));
        return Transform::failure(m_lastFailure);
    }
    m_penalty = 0;
    if (const auto &error = answer->error)
        return Transform::failure(tr("The codec reported an error: %1").arg(*error));
    return *std::move(answer);
}

DecodeResult ExternalCodec::decode(QByteArrayView bytes, const HeaderValues &headers)
{
    QMutexLocker lock(&m_mutex);
    const HeaderValues newHeaders = m_newHeaders.value(messageHash(bytes, headers));
    lock.unlock();
    CodecRequest request{bytes, headers};
    request.headers.insert(newHeaders);
    return ask(request).transform([&](const CodecAnswer &answer) {
        return Decoded{.bytes = answer.payload, .isDecrypted = m_command.isSecret, .newHeaders = newHeaders};
    });
}

EncodeResult ExternalCodec::encode(QByteArrayView edited, QByteArrayView original, const HeaderValues &headers)
{
    auto answer = ask({edited, headers, original});
    if (!answer)
        return std::unexpected(answer.error());
    answer->headers.removeIf([&headers](HeaderValues::iterator each) {
        return headers.contains(each.key()) && headers.value(each.key()) == each.value();
    });
    if (!answer->headers.isEmpty() && answer->payload != original) {
        const QMutexLocker lock(&m_mutex);
        m_newHeaders.insert(messageHash(answer->payload, headers), answer->headers);
    }
    const auto again = decode(answer->payload, headers);
    if (!again)
        return std::unexpected(again.error());
    if (!jsonequal::haveSameContent(again->bytes, edited))
        return Transform::failure(tr("What the codec encoded does not decode to the edited payload."));
    return answer->payload;
}

} // namespace dlo
