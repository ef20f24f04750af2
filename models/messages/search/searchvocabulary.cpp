// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchvocabulary.h"

#include "messages/diagnosis/cause.h"
#include "payload/fields/exactstring.h"
#include "base/json/jsonindex.h"
#include "payload/fields/pointerpath.h"
#include "messages/groups/maskedgroups.h"
#include "messages/search/searchlexer.h"
#include "payload/masking/maskedmessage.h"

#include <QHash>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Counts words, and gives the most frequent.
class Tally
{
public:
    void add(const QString &word)
    {
        if (!word.isEmpty() && word.size() <= SearchVocabulary::longestWord)
            ++m_counts[word];
    }

    [[nodiscard]] QStringList words() const
    {
        QStringList sorted = m_counts.keys();
        std::ranges::sort(sorted, {}, [this](const QString &word) { return std::pair(-m_counts.value(word), word); });
        return sorted.mid(0, SearchVocabulary::mostWords);
    }

private:
    QHash<QString, qint64> m_counts;
};

//! A name as a JSONPath has it behind what is there already.
QString pathStep(const QString &name)
{
    const auto isPlain = [](QChar c) { return c == u'_' || (c.unicode() < 0x80 && c.isLetterOrNumber()); };
    if (!name.isEmpty() && std::ranges::all_of(name, isPlain) && !name.front().isDigit())
        return u'.' + name;
    QString quoted = name;
    quoted.replace(u'\\', u"\\\\"_s).replace(u'\'', u"\\'"_s);
    return u"['"_s + quoted + u"']"_s;
}

//! Collects the places of values in documents; of arrays those in their first element.
class Places
{
public:
    explicit Places(std::vector<SearchVocabulary::Place> &found)
        : m_found(found)
    { }

    [[nodiscard]] bool isFull() const { return qsizetype(m_found.size()) >= SearchVocabulary::mostWords; }

    void collect(const JsonIndex &document)
    {
        if (document.count() > 0)
            collect(document, 0, {}, u"$"_s, 0);
    }

private:
    // NOLINTNEXTLINE(misc-no-recursion): a fixed number of levels
    void collect(const JsonIndex &document, JsonIndex::Token value, const QString &pointer, const QString &path,
                 int depth)
    {
        if (isFull() || pointer.size() > SearchVocabulary::longestWord)
            return;
        if (depth > 0)
            add(pointer, path);
        if (!document.isContainer(value) || depth == SearchVocabulary::deepest)
            return;
        const bool object = document.isObject(value);
        document.forEach(value, [&](JsonIndex::Token name, JsonIndex::Token member) {
            if (!object) {
                collect(document, member, pointer + u"/0"_s, path + u"[0]"_s, depth + 1);
                return false;
            }
            const QByteArray bytes = exactstring::unescape(document.token(name));
            const bool hidden = exactstring::hasLoneSurrogate(bytes)
                || std::ranges::any_of(bytes, [](char c) { return static_cast<unsigned char>(c) < 0x20; });
            if (!hidden)
                collect(document, member, pointer + pointerpath::write(std::span(&bytes, 1)),
                        path + pathStep(exactstring::shown(bytes)), depth + 1);
            return !isFull();
        });
    }

    void add(const QString &pointer, const QString &path)
    {
        if (m_known.contains(path))
            return;
        m_known.insert(path);
        const bool fits = SearchLexer(pointer).pointer().text == pointer;
        m_found.push_back({.pointer = fits ? pointer : QString(), .path = path});
    }

    std::vector<SearchVocabulary::Place> &m_found;
    QSet<QString> m_known;
};

} // namespace

std::vector<LetterStore::Entry> SearchVocabulary::sample(const LetterStore &store)
{
    const qsizetype count = std::min(store.size(), mostLetters);
    std::vector<LetterStore::Entry> letters;
    letters.reserve(size_t(count));
    for (qsizetype i = 0; i < count; ++i)
        letters.push_back(store.entry(i * store.size() / count));
    return letters;
}

SearchVocabulary SearchVocabulary::of(const std::vector<LetterStore::Entry> &letters, const MaskRules &masks,
                                      const MessageDecoder &decoder)
{
    SearchVocabulary vocabulary;
    Tally queues;
    Tally groups;
    Tally partitions;
    Tally causes;
    Places places(vocabulary.places);
    const size_t step = std::max<size_t>(1, letters.size() / size_t(mostPayloads));
    for (size_t i = 0; i < letters.size(); ++i) {
        const LetterEntry &letter = letters[i];
        queues.add(letter.queue());
        groups.add(letter.failedGroup());
        partitions.add(letter.partition().value_or(letter.partitionId()));
        const QString &cause = failureCauseOf(letter, decoder).key;
        ShownMessage shown(letter, decoder, masks);
        if (maskedCause(letter, masks, decoder) == cause)
            causes.add(cause);

        if (i % step != 0 || places.isFull() || shown->stored().size() > largestPayload)
            continue;
        if (const JsonIndex *json = shown->find({}).json)
            places.collect(*json);
    }
    vocabulary.queues = queues.words();
    vocabulary.groups = groups.words();
    vocabulary.partitions = partitions.words();
    vocabulary.causes = causes.words();
    return vocabulary;
}

} // namespace dlo
