// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/headerjson.h"
#include "payload/fields/messagedecoder.h"
#include "messages/exchange/lettersfile.h"

#include <QCoreApplication>

#include <expected>

namespace dlo {

//! What one row of an edited export does to the headers of its message.
struct EditedHeaders
{
    Q_DECLARE_TR_FUNCTIONS(EditedHeaders)
public:
    headerjson::Rows rows = {}; //!< for the message that is sent, which may be the original in a failure record
    QStringList ignored = {}; //!< see EditedExport::Fix::ignoredHeaders

    //! The error is a sentence. For a worker.
    [[nodiscard]] static std::expected<EditedHeaders, QString> of(const ReadLetter &row, const DeadLetter &letter,
                                                                  const MessageDecoder &decoder);

private:
    //! Adds to \c ignored.
    [[nodiscard]] std::expected<headerjson::Rows, QString> editsBetween(const std::vector<Header> &own,
                                                                        std::vector<Header> edited,
                                                                        const MessageDecoder &decoder);
};

} // namespace dlo
