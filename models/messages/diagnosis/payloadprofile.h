// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"
#include "messages/diagnosis/expectations.h"

#include <QHash>
#include <QMap>
#include <QRegularExpression>

namespace dlo {

//! What the samples have in one field.
struct FieldProfile
{
    static constexpr int fewest = 3; //!< values that show a type or a format
    static constexpr int many = 10; //!< values that show what does not occur

    int count = 0; //!< of values; a message has several in an array
    int messages = 0;
    QMap<Violation::Type, int> types = {};
    QMap<Violation::Format, int> formats = {};
    QMap<QByteArray, int> values = {}; //!< short scalars, as JSON
    int padded = 0; //!< strings with white space at an end
    qsizetype longest = 0; //!< string, in code points
    QStringList members = {}; //!< of its objects
    bool isClosed = false; //!< a schema allows no other values or members
    // Of a schema; empty if it has none:
    QByteArray minimum = {};
    QByteArray maximum = {};
    QRegularExpression pattern = {};

    [[nodiscard]] int nonNull() const { return count - types.value(Violation::Type::Null); }
    [[nodiscard]] int countOf(Violation::Type type) const; //!< an integer is also a number
    //! What at least \a percent of the values other than null have; otherwise Any.
    [[nodiscard]] Violation::Type usualType(int percent) const;
    [[nodiscard]] Violation::Format usualFormat(int percent) const;
    [[nodiscard]] QStringList enumeration() const; //!< its strings, if they repeat
    [[nodiscard]] std::optional<QByteArray> constant() const;
    [[nodiscard]] std::optional<Violation> brokenLimit(QByteArrayView json) const; //!< minimum, maximum or pattern
};

//! The fields of one event type, from samples or from a schema. Fields are JSON Pointers with "*" for array indexes.
class PayloadProfile
{
public:
    using Fields = QHash<QString, FieldProfile>;

    explicit PayloadProfile(Expectations::Source source, Fields fields = {});
    //! \a wasQuoted: the sample was a string that contains \a document.
    void add(const JsonIndex &document, bool wasQuoted);

    [[nodiscard]] Expectations::Source source() const { return m_source; }
    [[nodiscard]] bool isOfHealthy() const { return m_source != Expectations::Source::DeadLetters; }
    [[nodiscard]] int messages() const;
    [[nodiscard]] int quotedMessages() const { return m_quoted; }
    [[nodiscard]] const FieldProfile *at(const QString &field) const; //!< may be null
    [[nodiscard]] bool isRequired(const QString &field) const;
    //! Hardly any sample has it. A few may, because a broker can list a deleted dead letter as processed.
    [[nodiscard]] bool isForeign(const QString &field) const;

private:
    Expectations::Source m_source;
    Fields m_fields;
    int m_quoted = 0;
};

//! fieldrole::isIndividual(), unless other messages show that the value is common or that each has its own.
//! \a profile may be null.
[[nodiscard]] bool isIndividualValue(const QString &field, QByteArrayView value, const PayloadProfile *profile);

} // namespace dlo
