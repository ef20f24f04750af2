// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/assist/editplace.h"
#include "messages/diagnosis/diagnosis.h"
#include "payload/masking/maskrules.h"

namespace dlo {

struct FieldProfile;

//! A member or a value that could stand at some place, with the evidence for it.
struct Completion
{
    QString json = {}; //!< a name has its quotes too
    bool isInError = false;
    bool isInSchema = false;
    bool isRequired = false; //!< by the schema
    int healthy = 0; //!< how often healthy messages have it
    int outOf = 0;
};

//! What healthy messages have in one field, without anything that belongs to one of them.
struct FieldSummary
{
    int count = 0; //!< of values; 0: the healthy messages lack the field
    std::vector<Completion> values = {}; //!< the most frequent first
    Violation::Type type = Violation::Type::Any; //!< of nearly all, like the format
    Violation::Format format = Violation::Format::Any;
    std::optional<std::pair<double, double>> range = std::nullopt; //!< rounded outwards to one digit
};

/*! Tells the editor what the error, the schema and the healthy messages say about the fields of one payload. Of other
    messages it gives only member names and the words of enumerations. A value; for a worker. */
class FieldAdvisor
{
public:
    FieldAdvisor() = default;
    //! \a payload is the decoded original, which tells the event type.
    FieldAdvisor(const Diagnosis &diagnosis, Expectations expected, const QByteArray &payload, const MaskRules &masks);

    [[nodiscard]] std::vector<Completion> completionsAt(const EditPlace &place) const; //!< the best first
    [[nodiscard]] std::optional<FieldSummary> summaryOf(const QString &field) const; //!< empty without healthy messages
    //! In ms since the epoch, if \a json is a Unix time or an ISO 8601 time with a zone.
    [[nodiscard]] static std::optional<qint64> timeIn(const QString &field, const QByteArray &json);

private:
    [[nodiscard]] std::vector<Completion> membersOf(const QString &field) const;
    [[nodiscard]] std::vector<Completion> valuesOf(const QString &field) const;
    [[nodiscard]] std::vector<Completion> healthyValuesOf(const QString &field) const;
    [[nodiscard]] bool isPrivate(const QString &field, const QString &text) const;
    [[nodiscard]] const FieldProfile *healthyAt(const QString &field) const; //!< may be null, like the next
    [[nodiscard]] const FieldProfile *declaredAt(const QString &field) const;

    std::vector<PayloadFault> m_faults; //!< those that the error states
    Expectations m_expected; //!< owns the profiles
    const PayloadProfile *m_healthy = nullptr;
    const PayloadProfile *m_declared = nullptr;
    MaskRules m_masks;
};

} // namespace dlo
