// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/subjectorder.h"

#include "messages/list/entrylist.h"
#include "messages/names/namevalue.h"
#include "redrive/foreachmessage.h"

#include <algorithm>

namespace dlo {

SubjectOrder::SubjectOrder(Input input)
    : m_input(std::move(input))
    , m_selection(m_input.messages.letters)
    , m_subjects(m_input.rows.size())
{
    QHash<QString, Finding::Rows> bySource;
    for (quint32 row = 0; row < m_input.rows.size(); ++row) {
        if (m_input.rows[row].isSent)
            bySource[m_input.messages.letters.columns(row).originQueue()].push_back(row);
    }
    for (const auto &[source, rows] : std::as_const(bySource).asKeyValueRange())
        readSubjects(source, rows);
    comparePlan();
}

void SubjectOrder::readSubjects(const QString &source, const Finding::Rows &rows)
{
    const FieldPath field = identifyingField({m_input.messages.letters.only(rows), m_input.messages.whole},
                                             m_input.haveKeys, m_input.decoder);
    if (field == FieldPath())
        return;
    m_fields.insert(source, field);
    std::vector<std::optional<size_t>> namingKeys(rows.size());
    forEachMessage(rows.size(), [&](size_t at) {
        if (m_input.stop.stop_requested())
            return;
        const MessageMemo memo(m_input.messages.letters.memoOf(rows[at]));
        const LetterEntry entry = m_input.messages.entry(rows[at]);
        FieldReader reader(entry, m_input.decoder);
        const QByteArray value = nameValue(reader, field).bytes;
        if (value.isEmpty())
            return;
        m_subjects[rows[at]] = qHashMulti(0, source, value);
        const DeadLetter letter = entry.letter();
        if (keyNames(letter.isLogRecord() ? recordKeyOf(letter) : letter.home().partition.toUtf8(), value))
            namingKeys[at] = orderKeyOf(letter);
    });
    for (size_t at = 0; at < rows.size(); ++at) {
        const size_t subject = m_subjects[rows[at]];
        if (subject == 0)
            continue;
        m_sentSubjects.insert(subject);
        m_dlqs.insert(m_input.messages.letters.columns(rows[at]).queue);
        if (const auto key = namingKeys[at])
            m_subjectOfKey.insert(*key, subject);
    }
}

size_t SubjectOrder::subjectOf(const LetterEntry &entry) const
{
    const QString source = PlannedLetters::Columns::of(entry).originQueue();
    const auto field = m_fields.constFind(source);
    if (field == m_fields.cend() || m_input.stop.stop_requested())
        return 0;
    FieldReader reader(entry, m_input.decoder);
    const QByteArray value = nameValue(reader, *field).bytes;
    if (value.isEmpty()) // a tombstone, or a payload that is broken
        return m_subjectOfKey.value(orderKeyOf(entry.letter()).value_or(0));
    const size_t subject = qHashMulti(0, source, value);
    return m_sentSubjects.contains(subject) ? subject : 0;
}

void SubjectOrder::comparePlan()
{
    Groups groups;
    for (quint32 row = 0; row < m_input.rows.size(); ++row) {
        if (const size_t subject = m_input.rows[row].isLeft ? subjectOf(m_input.messages.entry(row)) : 0)
            groups[subject].push_back({m_input.messages.entry(row), std::nullopt, row, true});
    }
    QHash<size_t, quint8> redrives; // of each subject's first message
    for (quint32 row = 0; row < m_input.rows.size(); ++row) {
        const size_t subject = m_subjects[row];
        const quint8 own = m_input.rows[row].redrives;
        if (subject != 0 && *redrives.insert(subject, redrives.value(subject, own)) != own)
            m_found.sameSubject.afterRedrive.push_back(row);
        if (const auto group = groups.find(subject); group != groups.end())
            group->push_back({m_input.messages.entry(row), row, row});
    }
    compareGroups(groups);
}

void SubjectOrder::compare(const EntryList &listed)
{
    Groups groups;
    std::vector<Member> sent;
    for (const LetterEntry &entry : listed) {
        const auto row = m_selection.rowOf(entry);
        if (row && m_input.rows[*row].isSent) {
            sent.push_back({entry, quint32(*row), entry.listPosition()});
        } else if (const size_t subject = subjectOf(entry)) {
            const bool isLeft = row ? m_input.rows[*row].isLeft : !m_selection.contains(entry);
            groups[subject].push_back({entry, std::nullopt, entry.listPosition(), isLeft});
        }
    }
    for (Member &member : sent) {
        if (const auto group = groups.find(m_subjects[member.row.value_or(0)]); group != groups.end())
            group->push_back(std::move(member));
    }
    compareGroups(groups);
}

void SubjectOrder::compareGroups(const Groups &groups)
{
    const auto payloadOf = [](const Member &member) { return member.entry.payload().value_or(QByteArrayView()); };
    for (const std::vector<Member> &members : groups) {
        QSet<QByteArrayView> sentPayloads;
        for (const Member &member : members) {
            if (!member.isLeft && !payloadOf(member).isEmpty())
                sentPayloads.insert(payloadOf(member));
        }
        OvertakeCheck check(m_input.order, m_input.places);
        for (const Member &member : members) {
            const DeadLetter letter = member.entry.letter();
            if (member.isLeft && !sentPayloads.contains(payloadOf(member)))
                check.addLeft(letter, member.place);
            // A copy that has failed again is older than its position in a queue says.
            else if (!member.isLeft && (m_input.order != RedriveLanes::Order::OfQueue || !m_input.places.of(letter)))
                check.addSent(letter, member.row, member.place);
        }
        const Overtaking found = check.result(m_input.messages.letters);
        m_found.merge({.sameSubject = found.sameKey});
        m_found.merge({.sameSubject = found.sameQueue});
    }
}

Overtaking SubjectOrder::narrow(Overtaking found, bool isComplete) const
{
    if (isComplete) {
        found.merge({.sameQueue = found.sameKey});
        for (Finding::Rows *rows : {&found.sameKey.certain, &found.sameKey.afterRedrive})
            std::erase_if(*rows, [this](quint32 row) { return m_subjects[row] != 0; });
    }
    found.merge(m_found);
    return found;
}

} // namespace dlo
