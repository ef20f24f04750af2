// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/listsurvey.h"

#include "messages/search/messagefields.h"

#include <QSet>

#include <algorithm>
#include <map>

namespace dlo {

std::optional<ListSurvey> ListSurvey::of(const ListTest &list, const QString &header, const EntryList &letters,
                                         const MessageDecoder &decoder, const std::atomic_bool &cancelled)
{
    const QStringList &values = list.values().values();
    const ListTest anywhere = list.withScope({});
    QString subject = fieldSubject(header);
    std::map<QString, QSet<qsizetype>> valuesByField;
    std::vector<bool> isFound(size_t(values.size()));
    for (const LetterEntry &letter : letters) {
        if (cancelled)
            return std::nullopt;
        FieldReader message(letter, decoder);
        for (const ListTest::Hit &hit : anywhere.find(message).hits)
            valuesByField[hit.field].insert(hit.value);
        for (const ListTest::Hit &hit : list.find(message).hits)
            isFound[size_t(hit.value)] = true;
        if (const QString named = fieldWithSubject(message, subject); !named.isEmpty()) {
            valuesByField.try_emplace(named);
            subject.clear();
        }
    }
    ListSurvey survey{.values = values.size()};
    for (qsizetype index = 0; index < values.size(); ++index) {
        if (!isFound[size_t(index)])
            survey.missing.append(values[index]);
    }
    for (const auto &[field, found] : valuesByField)
        survey.fields.push_back({field, found.size()});
    std::ranges::stable_sort(survey.fields, std::greater(), &FieldTally::values);
    survey.proposal = proposeField(header, survey.fields);
    return survey;
}

} // namespace dlo
