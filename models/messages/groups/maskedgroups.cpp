// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/groups/maskedgroups.h"

#include "messages/diagnosis/cause.h"
#include "messages/groups/groupreader.h"
#include "messages/groups/searchline.h"
#include "payload/masking/maskedmessage.h"
#include "payload/fields/maskmarker.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString maskedTextOfGroup(const GroupBy &by, const GroupValue &value, const DeadLetter &letter,
                          const MessageDecoder &decoder, const MaskRules &rules)
{
    if (by.kind == GroupBy::Kind::Signature) {
        const QString cause = maskedCause(LetterEntry::of(letter), rules, decoder);
        return cause == value.text ? QString() : cause;
    }
    const DeadLetter masked = maskedCopy(rules, letter, decoder);

    return GroupReader::valueOf(by, LetterEntry::of(masked), decoder.forPortable()) == value
        ? QString()
        : QString(maskmarker::text);
}

} // namespace

QString maskedCause(const LetterEntry &letter, const MaskRules &rules, const MessageDecoder &decoder)
{
    const QString &cause = failureCauseOf(letter, decoder).key;
    if (rules.isEmpty())
        return cause;
    const MaskScan scan(rules, letter.letter(), decoder);
    const MessageMasker masker(scan);
    const QString text = withoutMaskedWords(cause, letter.error(), masker.failure(letter.error()));
    return hasWordsBeyondError(letter, cause) ? masker.failure(text) : text;
}

bool hasWordsBeyondError(const LetterEntry &letter, const QString &cause)
{
    CauseKey key = CauseKey::parse(cause);
    key.source.clear();
    return key.text() != causeOfError(letter.error()).key;
}

QHash<QString, MaskedCauses> maskCauses(const EntryList &letters, const MaskRules &rules, const MessageDecoder &decoder)
{
    constexpr int messagesPerCause = 10;
    constexpr qsizetype mostCauses = 1000;
    if (rules.isEmpty())
        return {};
    QHash<QString, MaskedCauses> byQueue;
    QHash<std::pair<QString, QString>, int> checked;
    for (const LetterEntry &letter : letters) {
        const QString &cause = failureCauseOf(letter, decoder).key;
        MaskedCauses &causes = byQueue[letter.queue()];
        if ((causes.texts.size() >= mostCauses && !causes.texts.contains(cause))
            || ++checked[{letter.queue(), cause}] > messagesPerCause)
            continue;
        QString text = maskedCause(letter, rules, decoder);

        if (const QString earlier = causes.texts.value(cause, cause); earlier != cause && earlier != text)
            text = text == cause ? earlier : QString(maskmarker::text); // each shows what the other hides
        causes.rules = rules;
        causes.texts.insert(cause, text);
    }
    return byQueue;
}

QString maskedCausePattern(const QString &cause)
{
    QStringList parts = cause.split(maskmarker::text);
    std::ranges::transform(parts, parts.begin(), searchline::literally);
    return parts.size() > 1 ? QString(u"(?-i)\\A"_s + parts.join(u".+"_s) + u"\\z"_s) : QString();
}

void maskGroups(LetterGroups &groups, const LetterSnapshot &snapshot, const MaskRules &rules,
                const std::atomic_bool &cancelled)
{
    if (rules.isEmpty() || (groups.by.kind != GroupBy::Kind::Signature && groups.by.kind != GroupBy::Kind::Field))
        return;
    QHash<QByteArray, LetterGroup *> unchecked;
    for (LetterGroup &group : groups.groups) {
        if (!group.value.text.isEmpty())
            unchecked.insert(group.value.key, &group);
    }
    GroupReader reader(groups.by, snapshot.search.decoder());
    for (const LetterEntry &letter : *snapshot.letters) {
        if (cancelled || unchecked.isEmpty())
            return;
        const quint32 number = reader.numberOf(letter);
        LetterGroup *group = unchecked.value(reader.groups()[number].key);
        // An unreadable message hides its group only until a readable one shows what is safe.
        const bool isReadable = letter.payload() && letter.protection() != Protection::Envelope;
        if (!group || (!isReadable && !group->maskedText.isEmpty()))
            continue;
        group->maskedText
            = maskedTextOfGroup(groups.by, group->value, letter.letter(), snapshot.search.decoder(), rules);
        if (isReadable || group->maskedText.isEmpty())
            unchecked.remove(group->value.key);
    }
}

} // namespace dlo
