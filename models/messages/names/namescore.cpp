// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/names/namescore.h"

#include "messages/diagnosis/fieldrole.h"
#include "payload/masking/privatedata.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! What the field identifies.
enum class NamedThing : std::uint8_t
{
    Order,
    Document, //!< another record that support tickets refer to
    Object, //!< a product or a device, for example
    Party, //!< shared by many messages, unless the queue is about it
    Technical,
    Private,
    Unknown
};

//! The score of a field starts from what its name says, and is then adjusted for its place and its values.
namespace namepoints {
constexpr int order = 70;
constexpr int document = 60;
constexpr int wrappedId = 66;
constexpr int partyOfQueue = 62;
constexpr int ownId = 50;
constexpr int otherId = 45;
constexpr int valueOnly = 32;
constexpr int required = 35;

constexpr int queueMatch = 30;
constexpr int readableCode = 10;
constexpr int opaqueValue = -25;
constexpr int indirect = -12;
constexpr int perLevel = -2;
constexpr int ifAlwaysMissing = -30;
} // namespace namepoints

bool isOneOfWords(const QString &word, QStringView list)
{
    return std::ranges::contains(list.tokenize(u' '), QStringView(word));
}

//! Ignores an English plural and the linking "s" of a German compound.
QString singularWord(const QString &word)
{
    if (word.endsWith("ies"_L1))
        return word.chopped(3) + u'y';
    return word.size() > 3 && word.endsWith(u's') ? word.chopped(1) : word;
}

NamedThing thingOf(const QString &word)
{
    static const auto things = [] {
        QHash<QString, NamedThing> all;
        const auto add = [&all](NamedThing thing, const QString &words) {
            for (const QString &each : words.split(u' '))
                all.insert(singularWord(each), thing);
        };
        // Magento calls its order number "increment_id".
        add(NamedThing::Order, u"order increment booking bestell bestellung auftrag buchung commande pedido ordine"_s);
        add(NamedThing::Document,
            u"invoice payment refund shipment delivery parcel consignment tracking ticket case claim policy contract "
            "reservation return rma po purchase quote receipt subscription transfer payout charge dispute trade loan "
            "trip ride appointment incident issue document aggregate business rechnung zahlung lieferung lieferschein "
            "sendung vertrag vorgang beleg retoure facture factura fattura"_s);
        add(NamedThing::Object,
            u"product sku article artikel item device sensor asset cart transaction entity review job"_s);
        add(NamedThing::Party,
            u"customer user account member merchant seller buyer vendor supplier partner employee driver guest owner "
            "author actor sender recipient subscriber contact person company shop store warehouse carrier site "
            "location category campaign project team plan ledger kunde kunden benutzer cliente"_s);
        add(NamedThing::Technical,
            u"event message msg trace span correlation causation conversation initiator request req idempotency dedup "
            "deduplication tenant mandant mandanten org organization organisation workspace client app application "
            "service server host node instance process thread worker producer consumer source schema version revision "
            "sequence seq partition offset shard topic queue channel routing group batch task root parent tx retry "
            "attempt redrive page line type status state error fault exception reason template region country currency "
            "language locale zone time timestamp date at by amount total price count sort display"_s);
        add(NamedThing::Private,
            u"password secret token session auth authorization api access verification reset otp pin voucher coupon "
            "card iban bank konto phone mobile telefon fax msisdn passport tax vat steuer ssn social national citizen "
            "identity personal license licence insurance patient medical address house zip postal plate"_s);
        return all;
    }();
    return things.value(singularWord(word), NamedThing::Unknown);
}

bool isBusinessThing(NamedThing thing)
{
    return thing == NamedThing::Order || thing == NamedThing::Document;
}

bool isNamedByQueue(const QString &word, const QStringList &queueWords)
{
    constexpr qsizetype shortestStem = 5;
    const QString stem = singularWord(word);
    return std::ranges::any_of(queueWords, [&](const QString &each) {
        return singularWord(each) == stem || (stem.size() >= shortestStem && each.startsWith(stem));
    });
}

struct SplitName
{
    QStringList subject = {}; //!< "sales", "order"
    QString suffix = {}; //!< "id"; empty if the name has no such word
};

SplitName splitFieldName(const QString &name, const QStringList &queueWords)
{
    QStringList words = fieldrole::wordsOf(name);
    if (words.isEmpty())
        return {};
    if (isIdentifierWord(words.last()))
        return {words.first(words.size() - 1), words.last()};
    if (isOneOfWords(words.first(), u"id numero"))
        return {words.sliced(1), words.first()};
    for (const QString &suffix : {u"nummer"_s, u"number"_s, u"nr"_s, u"id"_s, u"no"_s, u"ref"_s}) {
        const QString stem = words.last().endsWith(suffix) ? words.last().chopped(suffix.size()) : QString();
        if (thingOf(stem) != NamedThing::Unknown || isNamedByQueue(stem, queueWords)) {
            words.last() = stem;
            return {words, suffix};
        }
    }
    return {words};
}

template <typename Test>
bool holdsForMost(const QStringList &values, const Test &test)
{
    return 2 * std::ranges::count_if(values, test) > values.size();
}

bool mostMatch(const QStringList &values, const QRegularExpression &form)
{
    return holdsForMost(values, [&form](const QString &value) { return value.contains(form); });
}

//! Long enough not to be a count, a position or the key of a lookup table.
bool areDistinctive(const QStringList &values)
{
    static const QRegularExpression form(uR"(\A(?=.*[\d_]).{4})"_s);
    return mostMatch(values, form);
}

int pointsForSubject(const SplitName &name, const SampledField &field, const QStringList &queueWords)
{
    const NamedThing thing = thingOf(name.subject.last());
    const int bonus = isNamedByQueue(name.subject.last(), queueWords) ? namepoints::queueMatch : 0;
    if (thing == NamedThing::Technical || (name.suffix.isEmpty() && !areDistinctive(field.values)))
        return 0;
    // A "code" or "key" is more often a category or a secret.
    const bool isVague = name.suffix.isEmpty() || isOneOfWords(name.suffix, u"code key");
    if (thing == NamedThing::Order && name.suffix == u"key") // WooCommerce's gives access to the order.
        return 0;
    if (isBusinessThing(thing))
        return isVague && !areDistinctive(field.values)
            ? 0
            : (thing == NamedThing::Order ? namepoints::order : namepoints::document) + bonus;
    if (field.place == SampledField::Place::Header && bonus == 0)
        return 0;
    if (thing == NamedThing::Party)
        return bonus > 0 && !isVague ? namepoints::partyOfQueue : 0;
    if (thing == NamedThing::Unknown && isVague)
        return name.suffix.isEmpty() ? namepoints::valueOnly : 0;
    return bonus > 0 || areDistinctive(field.values) ? namepoints::otherId + bonus : 0;
}

int pointsForName(const SampledField &field, const QStringList &queueWords)
{
    if (field.place == SampledField::Place::RecordKey) {
        const bool namesOtherThing = holdsForMost(field.values, [](const QString &value) { // as in "customer-42"
            const NamedThing thing = thingOf(fieldrole::wordsOf(value).value(0));
            return thing == NamedThing::Party || thing == NamedThing::Technical || thing == NamedThing::Private;
        });
        return areDistinctive(field.values) && !namesOtherThing ? namepoints::required : 0;
    }
    SplitName name = splitFieldName(field.names.last(), queueWords);
    QStringList parents = field.names.first(field.names.size() - 1);
    const bool isWrapped = parents.removeIf(isWrapperName) > 0;
    if (name.subject.isEmpty() && !parents.isEmpty())
        name.subject = fieldrole::wordsOf(parents.takeLast());
    const QStringList context = fieldrole::wordsOf(parents.join(u' ')) + name.subject;
    if (std::ranges::contains(context, NamedThing::Private, thingOf))
        return 0;
    if (name.subject.isEmpty()) {
        if (field.place != SampledField::Place::Payload || name.suffix == u"code")
            return 0;
        if (name.suffix.isEmpty() || name.suffix == u"key")
            return namepoints::valueOnly;
        return isWrapped ? namepoints::wrappedId : namepoints::ownId;
    }
    // As in "previousOrderId" or "/customer/externalId".
    const bool isIndirect = std::any_of(context.begin(), context.end() - 1, [](const QString &word) {
        return thingOf(word) == NamedThing::Party || thingOf(word) == NamedThing::Technical
            || isOneOfWords(word, u"previous prev last original related old next");
    });
    if (isIndirect && !isBusinessThing(thingOf(name.subject.last())))
        return 0;
    const bool isHeader = field.place == SampledField::Place::Header;
    return pointsForSubject(name, field, queueWords) + (isIndirect || isHeader ? namepoints::indirect : 0)
        + int(name.subject.size() - 1) * namepoints::perLevel;
}

bool holdsPrivateData(const SampledField &field)
{
    using Kind = MaskRule::Kind;
    const QString name = privatedata::normalised(field.names.last());
    const auto isPrivate = [&name](const QString &value) {
        return privatedata::looksPersonal(name, value)
            || std::ranges::any_of(
                   std::array{Kind::Card, Kind::Secret, Kind::Phone, Kind::Iban, Kind::IpAddress}, [&](Kind kind) {
                       return privatedata::isNamed(kind, name, value) || !privatedata::find(kind, value).empty();
                   });
    };
    // A majority decides, because one long number in ten has the checksum of a card.
    return std::ranges::any_of(field.values, [](const QString &value) { return value.contains(u'@'); })
        || holdsForMost(field.values, isPrivate);
}

} // namespace

bool isWrapperName(const QString &name)
{
    return name.isEmpty()
        || isOneOfWords(name.toLower(),
                        u"data payload body message detail content object resource record records attributes after "
                        "before fulldocument value args kwargs arguments params");
}

bool isIdentifierWord(const QString &word)
{
    return isOneOfWords(word, u"id uuid guid identifier number num no nr nummer ref reference referenz key code");
}

int nameScore(const SampledField &field, qsizetype messages, const QStringList &queueWords)
{
    // One word that is not a date, a decimal number, an address or a masked value.
    static const QRegularExpression token(
        uR"(\A(?!\d{4}-\d\d-\d\d(T|\z)|\d+\.\d+\z|.*://|0\z)[#\p{L}\p{N}][\p{L}\p{N}_.:/#-]{0,63}\z)"_s);
    static const QRegularExpression code(uR"(\A(?!CUS|USR|USER|ERR)\p{Lu}{1,6}[-_/]\d{3}[\d/-]{0,14}\z)"_s);
    static const QRegularExpression opaque(uR"([[:xdigit:]]{8}-[[:xdigit:]-]{27}|\A[[:alnum:]]{24,}\z)"_s);

    const qsizetype count = field.values.size();
    if (2 * count < messages || !mostMatch(field.values, token))
        return 0;
    const int forName = pointsForName(field, queueWords);
    int score = forName + int(field.names.size() - 1) * namepoints::perLevel
        + int(namepoints::ifAlwaysMissing * (messages - count) / messages);
    if (mostMatch(field.values, code))
        score += namepoints::readableCode;
    else if (mostMatch(field.values, opaque))
        score += namepoints::opaqueValue;
    // An order may have many messages. Any other value that keeps repeating is a category.
    const qsizetype distinct = QSet<QString>(field.values.begin(), field.values.end()).size();
    if (4 * distinct <= count || (distinct == 1 && count > 2))
        score = forName >= namepoints::order + namepoints::indirect ? score + namepoints::indirect : 0;
    return score >= namepoints::required && !holdsPrivateData(field) ? score : 0;
}

} // namespace dlo
