// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/decisions/conditions/conditionkey.h"
#include "triage/decisions/conditions/messagevalues.h"
#include "triage/decisions/conditions/privatevalues.h"
#include "redrive/republishrules.h"
#include "payload/fix/change.h"
#include "triage/notes/conditions.h"

#include <map>
#include <set>

namespace dlo {

//! Finds what the messages of a review have in common. For a worker.
class LikenessTally
{
public:
    //! \a fix: none for a delete. \a masks: the user's.
    LikenessTally(Change fix, RepublishRules rules, MaskRules masks);

    void add(const LetterEntry &letter, const MessageValues &message);
    //! One for each combination of their valuerole::namesKind() values.
    [[nodiscard]] std::vector<Likeness> finish();

private:
    struct Value
    {
        LetterEntry letter = {}; //!< the first that has it
        Condition::Role role = Condition::Role::Unique;
        bool isLasting = false; //!< valuerole::isLasting()
        qint64 messages = 0;
    };
    struct Field
    {
        std::map<QString, Value> values = {}; //!< only the first ones
        QSet<QString> forms = {};
        QSet<QString> exactForms = {};
        qint64 messages = 0;
        bool isOfKind = false; //!< valuerole::namesKind()
        bool isOverwritten = false;
        bool isConverted = false;

        [[nodiscard]] Condition::Role role() const;
        [[nodiscard]] bool varies(const QString &name) const;
    };

    [[nodiscard]] std::vector<Likeness> byCombination(const Likeness &all);
    void addField(const QString &name, const QByteArrayList &values, const LetterEntry &letter,
                  const MessageValues &message);
    void addEffectOfFix(const LetterEntry &letter, const MessageValues &message);
    [[nodiscard]] QStringList formList(const Field &field, const QSet<QString> &forms) const;
    [[nodiscard]] Condition conditionOf(const QString &name, const Field &field);
    [[nodiscard]] QString stored(const QString &field, const QString &text, const LetterEntry &letter);

    Change m_fix;
    RepublishRules m_rules;
    MaskRules m_masks;
    std::map<QString, Field> m_fields;
    std::set<QList<std::pair<QString, QString>>> m_combinations; //!< of values, with their fields
    qint64 m_messages = 0;
    QHash<LetterKey, PrivateValues> m_private;
    std::optional<ConditionKey> m_key;
};

} // namespace dlo
