// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/commonfields.h"

#include "letters/groups/commontally.h"
#include "letters/groups/lettergroups.h"
#include "masking/maskedmessage.h"

#include <QRandomGenerator>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

//! Rows on each side.
struct Sides
{
    std::vector<quint32> group = {};
    std::vector<quint32> rest = {};
};

Sides sidesOf(const std::vector<qint8> &isOfGroup)
{
    Sides sides;
    const auto count = size_t(std::ranges::count(isOfGroup, qint8(1)));
    sides.group.reserve(count);
    sides.rest.reserve(isOfGroup.size() - count);
    for (size_t row = 0; row < isOfGroup.size(); ++row) {
        if (isOfGroup[row] >= 0)
            (isOfGroup[row] == 1 ? sides.group : sides.rest).push_back(quint32(row));
    }
    return sides;
}

std::optional<std::vector<qint8>> selectedLetters(const LetterSnapshot &snapshot, const LetterList &selected,
                                                  const std::atomic_bool &cancelled)
{
    using Place = std::pair<const LetterBlock *, quint32>;
    const auto placeOf = [](const LetterEntry &letter) { return Place(&letter.block(), letter.at()); };
    std::vector<Place> wanted;
    wanted.reserve(selected.size());
    for (const auto &letter : selected)
        wanted.push_back(placeOf(letter));
    std::ranges::sort(wanted);
    std::vector<qint8> result(snapshot.letters->size(), qint8(-1));
    for (size_t row = 0; row < result.size(); ++row) {
        if (row % 256 == 0 && cancelled)
            return std::nullopt;
        const LetterEntry &letter = (*snapshot.letters)[row];
        if (std::ranges::binary_search(wanted, placeOf(letter)))
            result[row] = 1;
        else if (snapshot.has(letter))
            result[row] = 0;
    }
    return result;
}

//! At most CommonFields::sample of \a rows, one of each of as many equal stretches.
std::vector<quint32> evenSpread(const std::vector<quint32> &rows, QRandomGenerator &random)
{
    if (rows.size() <= CommonFields::sample)
        return rows;
    std::vector<quint32> result;
    result.reserve(CommonFields::sample);
    for (size_t i = 0; i < CommonFields::sample; ++i) {
        const size_t from = i * rows.size() / CommonFields::sample;
        const size_t to = (i + 1) * rows.size() / CommonFields::sample;
        result.push_back(rows[from + size_t(random.bounded(quint32(to - from)))]);
    }
    return result;
}

//! The field that letters were grouped by is the same in all of them.
bool isAskedFor(const LetterField &field, const CommonQuestion &question)
{
    const auto *group = std::get_if<LettersOfGroup>(&question.group);
    if (!group)
        return false;
    switch (group->by.kind) {
    case GroupBy::Kind::Signature:
        return field.kind == LetterField::Kind::Signature;
    case GroupBy::Kind::Queue:
        return field.kind == LetterField::Kind::Queue;
    case GroupBy::Kind::Group:
        return field.kind == LetterField::Kind::Group;
    case GroupBy::Kind::Partition:
        return field.kind == LetterField::Kind::Partition;
    case GroupBy::Kind::Field:
        break;
    }
    const auto *segments = group->by.field.query() ? nullptr : &group->by.field.segments();
    return segments && field.kind == LetterField::Kind::Member && field.name == pointerpath::write(*segments);
}

} // namespace

std::optional<CommonFields> findCommonFields(const CommonQuestion &question, QThreadPool &pool,
                                             const std::atomic_bool &cancelled)
{
    const LetterSnapshot &letters = question.letters;
    const auto *group = std::get_if<LettersOfGroup>(&question.group);
    const auto isOfGroup = group ? lettersOfGroup(letters, group->by, group->key, pool, cancelled)
                                 : selectedLetters(letters, std::get<LetterList>(question.group), cancelled);
    if (!isOfGroup)
        return std::nullopt;
    const Sides sides = sidesOf(*isOfGroup);
    CommonFields result{.group = qint64(sides.group.size()), .rest = qint64(sides.rest.size())};
    if (result.group < 2 || result.rest == 0)
        return result;
    QRandomGenerator random(question.seed);
    const auto ofGroup = evenSpread(sides.group, random);
    const auto ofRest = evenSpread(sides.rest, random);
    result.groupRead = qint64(ofGroup.size());
    result.restRead = qint64(ofRest.size());
    CommonTally tally(ofGroup.size(), ofRest.size());
    for (const quint32 row : ofGroup) {
        if (cancelled)
            return std::nullopt;
        tally.addOfGroup(
            factsOf(ShownMessage((*letters.letters)[row], letters.search.decoder(), question.masks).decodedLetter()));
    }
    for (const quint32 row : ofRest) {
        if (cancelled)
            return std::nullopt;
        tally.addOfRest(
            factsOf(ShownMessage((*letters.letters)[row], letters.search.decoder(), question.masks).decodedLetter()));
    }
    result.fields = tally.result();
    std::erase_if(result.fields, [&](const CommonField &common) { return isAskedFor(common.field, question); });
    if (result.fields.size() > CommonFields::most)
        result.fields.resize(CommonFields::most);
    return result;
}

} // namespace dlo
