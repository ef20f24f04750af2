// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/messagefields.h"

#include "payload/fields/exactstring.h"
#include "base/json/jsonstring.h"
#include "messages/search/fieldproposal.h"
#include "payload/decode/recordenvelope.h"

#include <QVarLengthArray>

#include <algorithm>
#include <string_view>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isValueByte(char c)
{
    return uchar(c) >= 0x80 || QChar::isLetterOrNumber(uchar(c)) || c == '-' || c == '_' || c == '.' || c == '@'
        || c == '+';
}

//! The value that begins with \a word: up to the closing quote or tag, or to the end of the cell or line.
QByteArrayView phraseAt(QByteArrayView text, QByteArrayView word, std::string_view gap)
{
    constexpr qsizetype longestPhrase = 1000;
    const std::size_t opening = gap.find_last_of("\"'>:=,;|\t\n");
    if (opening == std::string_view::npos && gap.data() != text.data())
        return {};
    const char opener = opening == std::string_view::npos ? '\n' : gap[opening];
    const char *begin = opening == std::string_view::npos ? text.begin() : gap.data() + opening + 1;
    const std::string_view ends = opener == '"' ? "\"" : opener == '\'' ? "'" : opener == '>' ? "<" : ",;|&\t\n";
    const std::string_view rest = QByteArrayView(word.begin(), text.end()).left(longestPhrase);
    return QByteArrayView(begin, word.begin() + std::min(rest.find_first_of(ends), rest.size())).trimmed();
}

void visitWords(QByteArrayView text, const FieldVisitor &visit)
{
    QByteArrayView previous;
    for (const char *at = text.begin(); at != text.end();) {
        const char *begin = std::find_if(at, text.end(), isValueByte);
        const std::string_view gap(at, begin);
        at = std::find_if_not(begin, text.end(), isValueByte);
        QByteArrayView word(begin, at);
        if (word.endsWith('.'))
            word.chop(1);
        // The last word of truncated JSON may be the start of another value.
        if (word.isEmpty() || (at == text.end() && startsLikeJson(text)))
            continue;
        const bool isLabelled = gap.find_first_of(":=>") != gap.npos && gap.find_first_of("<{,") == gap.npos;
        const QByteArrayView label = isLabelled ? previous : QByteArrayView();
        visit({.part = MessageField::Part::Word, .value = word, .label = label});
        if (const QByteArrayView phrase = phraseAt(text, word, gap); phrase.size() > word.size())
            visit({.part = MessageField::Part::Word, .value = phrase, .label = label});
        previous = word;
    }
}

//! The ID in a Rails Global ID, or in a number that was written as a float. Otherwise empty.
QByteArrayView idInside(QByteArrayView value, bool isString)
{
    if (isString)
        return value.startsWith("gid://") ? value.sliced(value.lastIndexOf('/') + 1) : QByteArrayView();
    return value.endsWith(".0") ? value.chopped(2) : QByteArrayView();
}

void visitJson(const JsonIndex &json, const FieldVisitor &visit)
{
    QVarLengthArray<JsonIndex::Token, 16> path;
    QByteArrayView label;
    QByteArray unescaped;
    for (JsonIndex::Token at = 0; at < json.count(); ++at) {
        QByteArrayView value = json.token(at);
        const char first = value.front();
        if (first == '{' || first == '[') {
            path.append(at);
        } else if (first == '}' || first == ']') {
            path.removeLast();
        } else if (json.isName(at)) {
            path.back() = at;
            label = jsonstring::content(value);
        } else if (first == '"' || first == '-' || (first >= '0' && first <= '9')) {
            if (value.contains('\\')) {
                unescaped = exactstring::unescape(value);
                value = unescaped;
            } else if (first == '"') {
                value = jsonstring::content(value);
            }
            MessageField field{
                .value = value, .label = label, .json = &json, .path = {path.data(), size_t(path.size())}};
            visit(field);
            field.value = idInside(value, first == '"');
            if (!field.value.isEmpty())
                visit(field);
            if (value.startsWith('{') || value.startsWith('[') || value.startsWith('<'))
                visitWords(value, visit);
        }
    }
}

QString generalPath(const JsonIndex &json, std::span<const JsonIndex::Token> steps)
{
    const auto isNameCharacter = [](QChar c) { return c.isLetterOrNumber() || c == u'_'; };
    QString pointer;
    QString path = u"$"_s;
    bool fitsPointer = !steps.empty();
    for (const JsonIndex::Token step : steps) {
        if (json.isArray(step)) {
            path += u"[*]";
            fitsPointer = false;
            continue;
        }
        const QString name = exactstring::shown(exactstring::unescape(json.token(step)));
        const bool isSimple = !name.isEmpty() && !name.front().isDigit() && std::ranges::all_of(name, isNameCharacter);
        fitsPointer
            = fitsPointer && std::ranges::all_of(name, [&](QChar c) { return isNameCharacter(c) || c == u'-'; });
        pointer += u'/' + name;
        path += isSimple ? u'.' + name : u'[' + QString::fromUtf8(json.token(step)) + u']';
    }
    return fitsPointer ? pointer : path;
}

} // namespace

QString MessageField::name() const
{
    switch (part) {
    case Part::Json:
        return generalPath(*json, path);
    case Part::Word: {
        // In an embedded document, "id" in "order" is an order ID, as it is in the payload.
        const QString own = QString::fromUtf8(label);
        const QString key = json ? fieldKey(generalPath(*json, path)) : QString();
        return u"payload:"_s + (key.isEmpty() || key == fieldKey(own) ? own : key);
    }
    case Part::Header:
        return u"header:"_s + QString::fromUtf8(label);
    case Part::Id:
        return u"id:"_s;
    case Part::Trace:
        return u"trace:"_s;
    case Part::Partition:
        break;
    }
    return u"partition:"_s;
}

void visitPayloadFields(FieldReader &message, const FieldVisitor &visit)
{
    const auto visitEnvelope = [&visit](QByteArrayView text) {
        const auto json = JsonIndex::ofView(text.size() <= JsonIndex::maxText ? text : QByteArrayView());
        if (json)
            visitJson(*json, visit);
        return json.has_value();
    };
    const auto visitMiddleLayers = [&] {
        for (const BodyLayer &layer : message.envelopes()) {
            if (!message.isStored(layer))
                visitEnvelope(layer.text);
        }
    };
    const DecodedMessage *decoded = message.decoded();
    if (!decoded) {
        visitMiddleLayers();
        if (!visitEnvelope(message.stored()) && !message.hasChain())
            visitWords(message.stored(), visit);
        return;
    }
    if (decoded->json())
        visitJson(*decoded->json(), visit);
    else
        visitWords(decoded->text(), visit);
    const FieldVisitor visitEmbedded = [&visit](MessageField field) {
        field.part = MessageField::Part::Word;
        visit(field);
    };
    for (const QByteArray &document : message.embedded().texts) {
        if (const auto json = JsonIndex::of(document))
            visitJson(*json, visitEmbedded);
        else
            visitWords(document, visit);
    }
    if (message.isPlain())
        return;
    visitMiddleLayers();
    std::ranges::for_each(decoded->envelopes(), visitEnvelope);
    if (const auto record = RecordEnvelope::of(message.stored())) {
        if (record->key)
            visit({.part = MessageField::Part::Word, .value = *record->key, .label = "key"});
        for (const auto &[name, value] : record->headers)
            visit({.part = MessageField::Part::Word, .value = value, .label = name});
    } else if (!message.hasChain()) {
        visitEnvelope(message.stored());
    }
}

void visitHeaderFields(const std::vector<Header> &headers, const FieldVisitor &visit)
{
    for (const Header &header : headers) {
        if (header.value)
            visit({.part = MessageField::Part::Header, .value = *header.value, .label = header.name.toUtf8()});
    }
}

void visitMetadataFields(const LetterEntry &letter, const FieldVisitor &visit)
{
    using Part = MessageField::Part;
    visitHeaderFields(letter.headers(), visit);
    const auto visitText = [&visit](Part part, const QString &text) {
        if (!text.isEmpty())
            visit({.part = part, .value = text.toUtf8()});
    };
    visitText(Part::Id, letter.transactionId());
    visitText(Part::Id, letter.messageId());
    visitText(Part::Id, letter.rowId());
    visitText(Part::Trace, letter.traceId());
    visitText(Part::Partition, letter.partition().value_or(letter.partitionId()));
}

bool isPayloadReadable(FieldReader &message)
{
    const DecodedMessage *decoded = message.decoded();
    return decoded && decoded->unreadFields().isEmpty() && (decoded->json() || decoded->text().isValidUtf8())
        && message.embedded().isComplete;
}

QString fieldWithSubject(FieldReader &message, const QString &subject)
{
    QString found;
    if (subject.isEmpty())
        return found;
    // Building a name is slow, so the initial of the field or of its parent is compared first.
    const auto mayFit = [initial = subject.front().unicode()](QByteArrayView name) {
        return !name.isEmpty()
            && (initial >= 0x80 || QChar::toLower(char32_t(uchar(name.front()))) == char32_t(initial));
    };
    visitPayloadFields(message, [&](const MessageField &field) {
        const auto isCandidate = [&](JsonIndex::Token step) { return mayFit(field.json->token(step).sliced(1)); };
        if (found.isEmpty() && (mayFit(field.label) || std::ranges::any_of(field.path, isCandidate))
            && fieldSubject(field.name()) == subject)
            found = field.name();
    });
    return found;
}

bool isDistinctive(QStringView value)
{
    constexpr qsizetype longNumber = 9;
    return value.size() >= longNumber || std::ranges::any_of(value, [](QChar c) { return c.isLetter(); });
}

} // namespace dlo
