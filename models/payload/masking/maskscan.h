// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "payload/fields/messagepart.h"
#include "payload/masking/maskedvalues.h"
#include "payload/masking/maskrules.h"

#include <map>

namespace dlo {

enum class MaskState : std::uint8_t
{
    Unchanged, //!< there are no rules, or the payload is empty
    Masked, //!< the rules were evaluated, whether or not they selected anything
    // Hidden whole:
    Missing,
    Encrypted,
    NotJson, //!< no JSON object or array, even after decoding
    NotEvaluated //!< see MaskRules::select()
};

/*! The first half of masking: decodes one message and finds what the rules hide in it. Paths apply to the decoded
    message, to its envelopes, and to each JSON document inside a string or header. May wait, as decoding does. */
class MaskScan
{
public:
    //! What is hidden in one MessagePart.
    struct Selection
    {
        std::set<JsonIndex::Token> values = {};
        std::optional<JsonIndex::Token> body = std::nullopt; //!< the message in this envelope
        bool isWhole = false;
    };

    MaskScan(MaskRules rules, const DeadLetter &letter, const MessageDecoder &decoder);
    Q_DISABLE_COPY_MOVE(MaskScan)
    ~MaskScan() = default;

    [[nodiscard]] const MaskRules &rules() const { return m_rules; }
    [[nodiscard]] const DeadLetter &letter() const { return m_letter; } //!< MessageDecoder::portable()
    [[nodiscard]] const MessagePart &payload() const { return m_payload; }
    [[nodiscard]] const std::vector<MessagePart> &headers() const { return m_headers; }
    [[nodiscard]] const Selection &selectionOf(const MessagePart &part) const { return m_selections.at(&part); }
    [[nodiscard]] const QString &originalPointer() const { return m_originalPointer; } //!< in a failure record

    [[nodiscard]] MaskState state() const { return m_state; }
    [[nodiscard]] bool isHidden() const { return m_state > MaskState::Masked; }
    //! The payload that is hidden whole. Nothing if it is not text.
    [[nodiscard]] const std::optional<QString> &hiddenText() const { return m_hiddenText; }
    [[nodiscard]] const MaskedValues &values() const { return m_values; }
    [[nodiscard]] const std::map<MaskRule, QSet<QString>> &hits() const { return m_hits; }

    //! What \a rules find in any text, by form or by name.
    [[nodiscard]] static std::vector<std::pair<QStringView, MaskRule>> find(const MaskRules &rules,
                                                                            const QString &text);
    //! UTF-8, or else Latin-1. Nothing for binary data.
    [[nodiscard]] static std::optional<QString> textOf(const QByteArray &bytes);
    //! Empty for anything but a string or a number.
    [[nodiscard]] static QString scalarText(const JsonIndex &json, JsonIndex::Token token);
    //! An array that may spell a text, as a Buffer of Node.js does.
    [[nodiscard]] static bool isByteList(const JsonIndex &json, JsonIndex::Token token);

private:
    void scanMessage(const MessagePart &part, const QString &bodyPointer = {});
    void scanHeader(const Header &header, const MessagePart &part);
    void scanPart(const MessagePart &part);
    void scanValue(const MessagePart &part, JsonIndex::Token value, const QString &name);
    void scanText(const QString &text);
    void applyPaths(const MessagePart &part, const JsonIndex &json, JsonIndex::Token offset);
    void collect(const MessagePart &part, JsonIndex::Token value, const MaskRule &rule);
    void note(const QString &value, const MaskRule &rule);
    [[nodiscard]] bool hidesUnreadable(const MessagePart &part);

    MaskRules m_rules;
    DeadLetter m_letter;
    MessagePart m_payload;
    std::vector<MessagePart> m_headers;
    std::map<const MessagePart *, Selection> m_selections;
    QString m_originalPointer;
    MaskState m_state = MaskState::Unchanged;
    std::optional<QString> m_hiddenText;
    MaskedValues m_values;
    std::map<MaskRule, QSet<QString>> m_hits;
};

} // namespace dlo
