// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/hitmerge.h"

namespace dlo {

//! Chooses the field that the values of a list belong to, for those that FindQuery::needsField(). For a worker.
class ListFields
{
public:
    ListFields(const MergeInput &input, const std::vector<FindHits> &messages);

    [[nodiscard]] const QString &chosen() const { return m_chosen; } //!< empty if no field fits
    [[nodiscard]] const std::vector<FindField> &choices() const { return m_choices; }
    [[nodiscard]] bool counts(const FindHit &hit, const FieldMatch &match) const; //!< or is it only near?
    [[nodiscard]] bool isChosen(const QString &field) const { return keyOf(field) == keyOf(m_chosen); }

private:
    [[nodiscard]] QString keyOf(const QString &field) const;
    [[nodiscard]] bool refersToOtherMessage(const FindHit &hit, const FieldMatch &match) const;
    void tally(const MergeInput &input, const std::vector<FindHits> &messages);
    [[nodiscard]] QString propose() const;

    FindQuery m_query;
    QString m_chosen;
    bool m_isProposed = false;
    std::vector<FindField> m_choices;
    QSet<QString> m_identifyingKeys;
    mutable QHash<QString, QString> m_keys; //!< caches fieldKey()
};

//! Whether \a field, such as /replaces, refers to another record in a message whose own ID is in \a ownField.
[[nodiscard]] bool isReferenceBeside(const QString &field, const QString &ownField);

/*! Whether \a match is in an ID of the same subject as \a field, such as order_number for orderId. A message that is
    named by such an ID is not found by its other ones. */
[[nodiscard]] bool matchesSameSubject(const FindHit &hit, const FieldMatch &match, const QString &field);

} // namespace dlo
