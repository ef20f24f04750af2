// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/chain/codecprocess.h"
#include "payload/decode/decoder.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QMutex>

namespace dlo {

//! DecoderId::Codec: the user's own command. Each thread that uses it gets a process, which ends with the thread.
class ExternalCodec : public std::enable_shared_from_this<ExternalCodec>
{
    Q_DECLARE_TR_FUNCTIONS(ExternalCodec)

public:
    explicit ExternalCodec(CodecCommand command);

    [[nodiscard]] DecodeResult decode(QByteArrayView bytes, const HeaderValues &headers);
    //! Fails unless the result decodes to \a edited again.
    [[nodiscard]] EncodeResult encode(QByteArrayView edited, QByteArrayView original, const HeaderValues &headers);

private:
    [[nodiscard]] std::expected<CodecAnswer, DecodeProblem> ask(const CodecRequest &request);
    [[nodiscard]] CodecProcess &process();

    CodecCommand m_command;
    QMutex m_mutex;
    QHash<size_t, HeaderValues> m_newHeaders; //!< that encode() was given, by the message that needs them
    // So that a broken codec does not cost a start or a timeout for each message of a long list:
    QHash<size_t, QString> m_failures; //!< by message
    QString m_lastFailure;
    int m_penalty = 0; //!< of the failures since the last answer
    QDeadlineTimer m_forgetFailures;
};

} // namespace dlo
