// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/errorreader.h"
#include "messages/diagnosis/expectations.h"
#include "base/json/jsonmend.h"

namespace dlo {

class LetterEntry;
class MessageDecoder;
struct DeadLetter;

//! One rule that is broken in one field.
struct PayloadFault
{
    enum class Basis : std::uint8_t
    {
        Error, //!< a validator's error names it
        Comparison, //!< it differs from the expectations, and the error is silent or mentions it
        Hint //!< it differs, but the error may be about something else; never part of a cause
    };
    Basis basis = Basis::Error;
    Violation violation = {}; //!< \c actual is that of the payload
    QString field = {}; //!< a JSON Pointer with "*" for array indexes; empty for the whole payload
    QStringList pointers = {}; //!< its places in this payload; for a missing member, where it should be
    std::optional<QString> foundAt = std::nullopt; //!< the pointer at which a missing member seems to be
};

//! What is wrong with a payload.
struct Diagnosis
{
    //! What the payload says about a validator's error. A batch consumer gives one error to all its messages.
    enum class Verdict : std::uint8_t
    {
        Blamed, //!< nothing speaks against the error; also for errors of other kinds
        Unclear, //!< the error describes another payload, but this one could not be tested in full
        LooksValid //!< it keeps every rule that the error states
    };

    ErrorReading error = {};
    jsonmend::Inspection syntax = {};
    std::vector<PayloadFault> faults = {}; //!< only those whose place was found; none for an Unrelated error
    Verdict verdict = Verdict::Blamed; //!< with any other, \c faults are only hints
    QStringList checkedFields = {}; //!< of a payload that looks valid: the pointers of the values that were tested

    [[nodiscard]] bool isBrokenJson() const; //!< and the error is not Unrelated
    [[nodiscard]] QStringList pointers() const; //!< of all faults, with \c foundAt
    //! Makes a hint of a null that only a small sample speaks against.
    void doubtNulls(const Expectations &expected);
};

//! \a text is the decoded payload. It believes the error, as the stored keys of causes do. Pure; any thread.
[[nodiscard]] Diagnosis diagnose(const ErrorReading &error, QStringView errorText, const QByteArray &text,
                                 const Expectations &expected);
//! The same, but with only those faults that the payload has.
[[nodiscard]] Diagnosis diagnoseChecked(const ErrorReading &error, QStringView errorText, const QByteArray &text,
                                        const Expectations &expected);
//! diagnoseChecked() through the decoders and with the expectations of \a decoder. May wait, so it belongs on a worker.
[[nodiscard]] Diagnosis diagnose(const LetterEntry &letter, const MessageDecoder &decoder);
[[nodiscard]] Diagnosis diagnose(const DeadLetter &letter, const MessageDecoder &decoder);

} // namespace dlo
