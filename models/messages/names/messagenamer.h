// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/fieldreader.h"
#include "payload/masking/maskrules.h"

#include <QCoroTask>

#include <span>

namespace dlo {

struct MessageName
{
    QString text = {}; //!< one line: the value of the identifying field, or else DeadLetter::name()
    QString field = {}; //!< a FieldPath text; empty if \c text is the broker's ID
    bool isDecrypted = false; //!< \c text must not reach the disk unasked

    [[nodiscard]] QString value() const { return field.isEmpty() ? QString() : text; } //!< never the broker's ID
    //! For a sentence, where a bare number would read as a count: "orderId 8812", but "ORD-8812".
    [[nodiscard]] QString label() const;
    bool operator==(const MessageName &) const = default;
};

/*! Names messages by the identifying field of their queue, such as orderId. The field is the user's choice or the
    saved guess, which both come with the decoder (NameFields). For any other queue, the namer guesses from the
    messages that it is given and keeps that guess in memory. Copies are cheap and share their guesses.
    Thread-safe. Decoding may wait, so call it on a worker. */
class MessageNamer
{
public:
    enum class Decrypted : std::uint8_t
    {
        Shown, //!< for the screen
        Omitted //!< for files and command output: such a message keeps its ID
    };

    //! A message whose field is hidden by \a masks keeps its ID.
    explicit MessageNamer(MessageDecoder decoder = {}, MaskRules masks = {}, Decrypted decrypted = Decrypted::Shown);

    //! Optional: a guess from several messages is better than one from the first that is named.
    void learn(std::span<const LetterEntry> letters) const;

    //! The identifying field of the queue of \a letter, which itself may lack it.
    [[nodiscard]] std::optional<FieldPath> fieldOf(const LetterEntry &letter) const;
    [[nodiscard]] MessageName nameOf(const LetterEntry &letter) const;
    [[nodiscard]] MessageName nameOf(const DeadLetter &letter) const;
    //! False if decrypted values are omitted and \a letter may have some.
    [[nodiscard]] bool mayRead(const LetterEntry &letter) const;
    //! Naming \a letter needs no guess and no slow decoder, so the GUI thread may do it.
    [[nodiscard]] bool isQuick(const DeadLetter &letter) const;
    [[nodiscard]] bool isQuick(const LetterEntry &letter) const;

    //! A short heading for a FieldPath text: "orderId" for "/data/orderId", and "order.id" for "/data/order/id".
    [[nodiscard]] static QString titleOf(const QString &field);

private:
    struct Guesses;

    //! An empty FieldPath if the queue has none, and nothing if a guess is due.
    [[nodiscard]] std::optional<FieldPath> knownField(const QString &dlq, const QString &source) const;

    MessageDecoder m_decoder;
    MaskRules m_masks;
    Decrypted m_decrypted;
    std::shared_ptr<Guesses> m_guesses;
};

//! Learns from \a letters and names each of them, on a worker.
QCoro::Task<std::vector<MessageName>> nameOnWorker(MessageNamer namer, std::vector<DeadLetter> letters);

//! For the journal's messages of a broker that is not connected. It has neither keys nor a Schema Registry.
[[nodiscard]] MessageDecoder offlineDecoder(const QString &journalFile, const QString &brokerKey);

} // namespace dlo
