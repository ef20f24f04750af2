// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/editdamage.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/headerchanges.h"
#include "payload/fields/pointerpattern.h"
#include "messages/diagnosis/diagnosis.h"
#include "messages/diagnosis/valuedamage.h"
#include "messages/diagnosis/valueform.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {

//! Which changes the failure of a message asks for. It is diagnosed at the first question.
class EditReasons
{
public:
    EditReasons(const DeadLetter &letter, const MessageDecoder &decoder)
        : m_letter(letter)
        , m_decoder(decoder)
    { }

    bool rejectsValue(const QString &field)
    {
        return hasFault([&field](const PayloadFault &fault) {
            return !field.isEmpty() && fault.field == field && fault.violation.rule != Violation::Rule::Type;
        });
    }

    [[nodiscard]] bool rejectsCharacters() const
    {
        static const QRegularExpression words(QStringLiteral(R"(\bascii\b|can't encode|unmappable|incorrect string)"),
                                              QRegularExpression::CaseInsensitiveOption);
        return m_letter.error.contains(words);
    }

    //! The consumer wanted the whole payload as something that \a json is.
    bool wantsTypeOf(QByteArrayView json)
    {
        const auto wants = [json](const Violation &violation) {
            return violation.rule == Violation::Rule::Type
                && (violation.expected == Violation::Type::Any || valueform::hasType(json, violation.expected));
        };
        const auto wantsArray = [&wants](const Violation &each) {
            return (!each.path || each.path->isEmpty()) && each.expected == Violation::Type::Array && wants(each);
        };
        return std::ranges::any_of(diagnosis().error.violations, wantsArray)
            || hasFault(
                   [&wants](const PayloadFault &fault) { return fault.field.isEmpty() && wants(fault.violation); });
    }

    //! The consumer got as far as a field, or failed for a reason other than the payload.
    bool acceptsShape()
    {
        return diagnosis().error.kind == ErrorReading::Kind::Unrelated || hasFault([](const PayloadFault &fault) {
                   const Violation::Rule rule = fault.violation.rule;
                   return fault.basis == PayloadFault::Basis::Error && !fault.field.isEmpty()
                       && rule != Violation::Rule::Missing && rule != Violation::Rule::Unknown;
               });
    }

private:
    const Diagnosis &diagnosis()
    {
        if (!m_diagnosis)
            m_diagnosis = diagnose(m_letter, m_decoder);
        return *m_diagnosis;
    }

    template <typename Predicate>
    bool hasFault(Predicate matches)
    {
        return std::ranges::any_of(diagnosis().faults, [&](const PayloadFault &fault) {
            return fault.basis != PayloadFault::Basis::Hint && matches(fault);
        });
    }

    const DeadLetter &m_letter;
    const MessageDecoder &m_decoder;
    std::optional<Diagnosis> m_diagnosis;
};

//! One side of an edit: its names and values, and the words in them.
class EditedText
{
public:
    struct Piece
    {
        qsizetype count = 0;
        JsonIndex::Token token = 0; //!< of the last
    };

    explicit EditedText(const QByteArray &bytes)
        : text(bytes)
        , json(JsonIndex::of(bytes))
    {
        if (!json && !bytes.contains('\0'))
            addText(bytes.isValidUtf8() ? QString::fromUtf8(bytes) : QString::fromLatin1(bytes), 0);
        for (JsonIndex::Token token = 0; json && token < json->count(); ++token) {
            if (json->isString(token))
                addText(exactstring::shown(exactstring::unescape(json->token(token))), token);
            else if (json->kind(token) == JsonTokenKind::Number)
                add(QString::fromLatin1(json->token(token)), token);
        }
    }

    [[nodiscard]] bool isBlank() const
    {
        return json ? json->isNull(0) || json->token(0) == R"("")" || (json->isContainer(0) && json->isEmpty(0))
                    : text.trimmed().isEmpty();
    }

    [[nodiscard]] QString fieldOf(JsonIndex::Token token) const
    {
        return json ? pointerpattern::of(*json, json->pointerOf(json->isName(token) ? token + 2 : token)) : QString();
    }

    [[nodiscard]] QSet<QByteArray> namesIn(JsonIndex::Token object) const
    {
        QSet<QByteArray> names;
        json->forEach(object, [&](JsonIndex::Token name, JsonIndex::Token) {
            names += exactstring::unescape(json->token(name));
            return true;
        });
        return names;
    }

    QByteArray text;
    std::expected<JsonIndex, JsonError> json;
    QHash<QString, Piece> pieces;

private:
    void add(const QString &piece, JsonIndex::Token token)
    {
        Piece &own = pieces[piece];
        own = {own.count + 1, token};
    }

    //! Its words show damage beside an edit in the same text.
    void addText(const QString &value, JsonIndex::Token token)
    {
        add(value, token);
        const auto isInWord = [](QChar each) {
            return each.unicode() >= 0x80 || each.isLetterOrNumber() || QStringView(u"?.+-").contains(each);
        };
        for (auto end = value.begin(); end != value.end();) {
            const auto begin = std::find_if(end, value.end(), isInWord);
            end = std::find_if_not(begin, value.end(), isInWord);
            if (const QStringView word(begin, end); !word.isEmpty() && word.size() < value.size())
                add(word.toString(), token);
        }
    }
};

//! The object \a after is one member of \a before, or one of the objects in it.
bool isFragment(const EditedText &before, const EditedText &after)
{
    const QSet<QByteArray> own = before.namesIn(0);
    const QSet<QByteArray> names = after.namesIn(0);
    if (names.size() == 1 && own.size() > 2 && own.contains(names))
        return true;
    return !own.contains(names)
        && std::ranges::any_of(std::views::iota(1U, before.json->count()), [&](JsonIndex::Token token) {
               return before.json->isObject(token) && before.namesIn(token) == names;
           });
}

bool hasLostShape(const EditedText &before, const EditedText &after, EditReasons &reasons)
{
    if (before.isBlank() || after.isBlank())
        return !before.isBlank();
    if (!before.json) // to mend it is an edit
        return startsLikeJson(before.text) && after.json && !after.json->isContainer(0);
    if (!after.json)
        return before.json->isContainer(0) && !reasons.wantsTypeOf(after.text);
    const QByteArrayView value = after.json->value(0);
    if (before.json->isObject(0) && after.json->isObject(0))
        return isFragment(before, after) && reasons.acceptsShape();
    const Violation::Type earlier = valueform::typeOf(before.json->value(0));
    if (valueform::hasType(value, valueform::isNumeric(earlier) ? Violation::Type::Number : earlier))
        return false;
    // Few consumers say that they cannot use a string or an array, so unwrapping needs no proof.
    const bool isUnwrapped = after.json->isContainer(0) && !before.json->isObject(0);
    return !reasons.wantsTypeOf(value) && (!isUnwrapped || reasons.acceptsShape());
}

//! Looks for a new value that is the damaged form of one that is gone.
std::optional<EditDamage> damagedValue(const EditedText &before, const EditedText &after, EditReasons &reasons)
{
    constexpr int mostCandidates = 100; // all text without Latin letters has the same signature
    QMultiHash<QString, QString> added;
    for (const auto &[piece, own] : after.pieces.asKeyValueRange()) {
        if (own.count > before.pieces.value(piece).count)
            added.insert(valuedamage::signatureOf(piece), piece);
    }
    std::vector<std::pair<JsonIndex::Token, QString>> gone;
    for (const auto &[piece, own] : before.pieces.asKeyValueRange()) {
        if (own.count > after.pieces.value(piece).count)
            gone.emplace_back(own.token, piece);
    }
    std::ranges::sort(gone);
    for (const auto &[token, old] : gone) {
        const auto [first, last] = std::as_const(added).equal_range(valuedamage::signatureOf(old));
        for (const QString &now : std::ranges::subrange(first, last) | std::views::take(mostCandidates)) {
            const auto isAskedFor = [&] { return reasons.rejectsValue(before.fieldOf(token)); };
            if (valuedamage::isRounded(old.toUtf8(), now.toUtf8()) && !(old.contains(u'.') && isAskedFor()))
                return EditDamage{EditDamage::Kind::Number, before.fieldOf(token)};
            if (valuedamage::isMisread(old, now)
                || (valuedamage::hasLostCharacters(old, now) && !reasons.rejectsCharacters() && !isAskedFor()))
                return EditDamage{EditDamage::Kind::Text, before.fieldOf(token)};
        }
    }
    return std::nullopt;
}

} // namespace

std::optional<EditDamage> damageOfEdit(const QByteArray &before, const QByteArray &after, const DeadLetter &letter,
                                       const MessageDecoder &decoder)
{
    EditReasons reasons(letter, decoder);
    const SchemaContext schemas = decoder.contextOf(letter);
    const auto left = DecodedMessage::of(before, schemas);
    const auto right = DecodedMessage::of(after, schemas);
    const bool areDecoded = left && right;
    const EditedText from(areDecoded ? left->text() : before);
    const EditedText to(areDecoded ? right->text() : after);
    const bool isUndecodable = left && !right && !left->decoders().empty();
    if (hasLostShape(from, to, reasons) || (isUndecodable && reasons.acceptsShape()))
        return EditDamage();
    // The decoded text does not show a layer of encoding that was added or removed.
    if (areDecoded && from.json && left->decoders() != right->decoders()) {
        const std::vector<DecoderId> had = left->decoders();
        const std::vector<DecoderId> has = right->decoders();
        if (has.size() > had.size() ? !reasons.wantsTypeOf(after) : has.size() < had.size() && reasons.acceptsShape())
            return EditDamage();
    }
    return damagedValue(from, to, reasons);
}

std::optional<EditDamage> damageOfHeaderEdit(const std::vector<Header> &before, const std::vector<Header> &after,
                                             const DeadLetter &letter, const MessageDecoder &decoder)
{
    EditReasons reasons(letter, decoder);
    for (const QString &name : changedHeaderNames(before, after)) {
        const std::vector<Header> old = headersNamed(before, {name});
        const std::vector<Header> now = headersNamed(after, {name});
        for (size_t row = 0; row < std::min(old.size(), now.size()); ++row) {
            const EditedText from(old[row].value.value_or(QByteArray()));
            const EditedText to(now[row].value.value_or(QByteArray()));
            if (!from.isBlank() && to.isBlank())
                return EditDamage{EditDamage::Kind::Header, headerPlace(name)};
            if (!from.text.isValidUtf8() && to.text.contains("\uFFFD"))
                return EditDamage{EditDamage::Kind::Text, headerPlace(name)};
            if (const auto damage = damagedValue(from, to, reasons))
                return EditDamage{damage->kind, headerPlace(name)};
        }
    }
    return std::nullopt;
}

} // namespace dlo
