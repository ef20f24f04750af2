// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/privatedata.h"

#include "brokers/brokerregistry.h"
#include "brokers/descriptor.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::privatedata {

namespace {

using Kind = MaskRule::Kind;

qsizetype digitsIn(QStringView text)
{
    return std::ranges::count_if(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

bool endsWithAny(const QString &name, std::initializer_list<QStringView> endings)
{
    return std::ranges::any_of(endings, [&name](QStringView ending) { return name.endsWith(ending); });
}

bool isAnyOf(QStringView value, std::initializer_list<QStringView> words)
{
    return std::ranges::any_of(words, [value](QStringView word) {
        return value.size() == word.size() && value.compare(word, Qt::CaseInsensitive) == 0;
    });
}

//! An issuer's prefix and length, and the check digit of ISO/IEC 7812.
bool isCardNumber(QStringView text)
{
    static const QRegularExpression issued(
        uR"(\A(4\d{15}(\d{3})?|(5[0-8]|2[2-7]|35|6\d)\d{14}|62\d{17}|3[47]\d{13}|3[068]\d{12})\z)"_s);
    const QString digits = normalised(text);
    int sum = 0;
    for (qsizetype at = 0; at < digits.size(); ++at) {
        const int value = digits[at].digitValue() * ((digits.size() - at) % 2 == 0 ? 2 : 1);
        sum += value > 9 ? value - 9 : value;
    }
    return sum % 10 == 0 && digits.contains(issued);
}

//! ISO 13616: with its first four characters at the end, it is 1 modulo 97.
bool isIban(QStringView text)
{
    const QString plain = normalised(text);
    int rest = 0;
    for (const QChar c : QString(plain.mid(4) + plain.left(4)))
        rest = (c.isDigit() ? rest * 10 + c.digitValue() : rest * 100 + c.unicode() - u'a' + 10) % 97;
    return rest == 1;
}

//! Null if \a text cannot have a match.
const QRegularExpression *expressionFor(Kind kind, const QString &text)
{
    // RabbitMQ's nodes and Celery's workers have names like addresses, and so do the user and host of a URL.
    static const QRegularExpression email(
        uR"(://[^\s/@"',?]{1,200}@(*SKIP)(*FAIL)|(?<![\p{L}\p{N}._+-])(?!rabbit@|celery@))"
        uR"([\p{L}\p{N}._+-]++(?:'[\p{L}\p{N}._+-]++)?@(?!\dx\.(?:png|jpe?g|webp|gif))(?:[\p{L}\p{N}-]{1,63}+\.){1,8}\p{L}{2,}+)"_s);
    static const QRegularExpression card(
        uR"((?<![[:xdigit:]])(?<!\d[.-])(?:\d{14,19}|\d{4}([ .-])(?:\d{4}\1\d{4}\1\d{4}|\d{6}\1\d{4,5}))(?![[:xdigit:]]))"_s);
    static const QRegularExpression secret(
        uR"(\b(?:[Bb]earer|Basic) \K(?=[\w.~+/-]+[\dA-Z=_-])[\w.~+/-]{8,}+=*|://[^\s/:@"]{0,100}:\K[^\s/@"]{1,200}(?=@))"
        uR"(|\beyJ[\w-]{6,}+\.eyJ[\w-]++\.[\w-]*+|\b(?:AKIA|ASIA)[A-Z\d]{16}\b)"
        uR"(|\b(?:[sr]k_(?:live|test)_|whsec_|gh[pousr]_|github_pat_|glpat-|xox[abprs]-|AIza)[\w-]{8,}+|\bsk-[\w-]{20,}+)"
        uR"(|(?i:authorization): \w++ \K(?=[\w.~+/-]+[\dA-Z])[\w.~+/=-]{8,}+|(?i:cookie): \K(?:[\w.-]++=[^\s;"'\\]*+(?:; ?)?)++)"
        uR"(|[?&](?:X-Amz-Signature|[Ss]ignature|sig)=\K[\w%+/=-]{8,}+|PRIVATE KEY-----\K[\w+/=\s\\]{16,}+)"_s);
    static const QRegularExpression phone(uR"((?<![\w:+])\+[1-9](?:[ ()./-]{0,2}\d){7,14}(?!\d))"_s);
    static const QRegularExpression iban(uR"(\b[A-Z]{2}\d\d(?: ?[A-Z\d]{4}){2,7}(?: ?[A-Z\d]{1,3})?\b)"_s);
    static const QRegularExpression address(
        uR"((?<![\w.]|ersion=)(?!127\.|0\.)(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)\.){3}(?:25[0-5]|2[0-4]\d|1?\d?\d)(?!\.?\w))"_s);
    switch (kind) {
    case Kind::Email:
        return text.contains(u'@') ? &email : nullptr;
    case Kind::Card:
        return digitsIn(text) >= 14 ? &card : nullptr;
    case Kind::Secret:
        return text.size() >= 12 ? &secret : nullptr;
    case Kind::Phone:
        return text.contains(u'+') ? &phone : nullptr;
    case Kind::Iban:
        return digitsIn(text) >= 10 ? &iban : nullptr;
    case Kind::IpAddress:
        return text.count(u'.') >= 3 ? &address : nullptr;
    case Kind::Personal:
    case Kind::Field:
    case Kind::Header:
        break;
    }
    return nullptr;
}

QStringView capturedIn(const QString &text, const QRegularExpressionMatch &match, int group)
{
    return QStringView(text).sliced(match.capturedStart(group), match.capturedLength(group));
}

} // namespace

std::vector<QStringView> find(Kind kind, const QString &text)
{
    std::vector<QStringView> found;
    const QRegularExpression *expression = expressionFor(kind, text);
    if (!expression)
        return found;
    for (const auto &match : expression->globalMatch(text)) {
        const QStringView value = capturedIn(text, match, 0);
        if ((kind != Kind::Card || isCardNumber(value)) && (kind != Kind::Iban || isIban(value)))
            found.push_back(value);
    }
    return found;
}

std::vector<NamedValue> namedValues(const QString &text)
{
    // The values are in lookaheads, because one may hold further fields.
    static const QRegularExpression named(
        uR"re((?|<(?:\w+:)?([A-Za-z][\w-]{0,63}+)(?=(?:\s[^<>]{0,300}+)?>(?:<!\[CDATA\[)?([^<>\]]++)))re" // XML
        uR"re(|(?<![\w-])([A-Za-z][\w-]{0,63}+)(?=(?|)re"
        uR"re(\\*+";s:\d+:\\*+"(.{0,4096}?)\\*";)re" // PHP
        uR"re(|\\++" ?: ?\\++"(.{0,4096}?)(?:\\+"|$))re" // JSON in a string
        uR"re(|["']? ?[:=]>? ?(?|"((?:[^"\\\n]++|\\.)*+)|'([^'\n]*+)))re"
        uR"re(|\\*+["'] ?: ?(\d++))re"
        uR"re(|\)=\(([^()]++)\))re" // PostgreSQL
        uR"re(|\x{FFFD}[\x00-\x1f\x{FFFD}]{0,6}+([^\x00-\x1f\x{FFFD}]{2,}+))re" // pickle and MessagePack
        uR"re(|=([^\s,&;"'()\[\]{}<>\\]++(?: \p{Lu}[\p{L}.-]*+(?!=)){0,4}))re"
        uR"re(|: (?=[^\s,;"']*\d)([^\s,;"']{6,}+)))))re"_s);
    std::vector<NamedValue> found;
    if (std::ranges::none_of(
            text, [](QChar c) { return c == u':' || c == u'=' || c == u'<' || c == QChar::ReplacementCharacter; }))
        return found;
    for (const auto &match : named.globalMatch(text))
        found.push_back({capturedIn(text, match, 1), capturedIn(text, match, 2).trimmed()});
    return found;
}

QString normalised(QStringView name)
{
    return name.toString().toLower().removeIf([](QChar c) { return !c.isLetterOrNumber(); });
}

bool isNamed(Kind kind, const QString &name, QStringView value)
{
    switch (kind) {
    case Kind::Email: // a damaged address is still somebody's
        return endsWithAny(name, {u"mail", u"mailaddress"})
            && (value.contains(u'@') || value.chopped(1).contains(u'.'));
    case Kind::Card:
        return (name == u"pan"
                || endsWithAny(name,
                               {u"cardnumber", u"cardnum", u"cardno", u"creditcard", u"ccnumber", u"cvv", u"cvc",
                                u"cvv2", u"securitycode"}))
            && digitsIn(value) >= 3;
    case Kind::Secret: // .NET names its assemblies by a PublicKeyToken
        return name == u"pin" || name == u"otp" || name == u"pass"
            || (name != u"publickeytoken"
                && endsWithAny(name, {u"password",   u"passwd",        u"pwd",
                                      u"passphrase", u"passwordhash",  u"passwordconfirmation",
                                      u"secret",     u"token",         u"apikey",
                                      u"accesskey",  u"accountkey",    u"secretkey",
                                      u"privatekey", u"authorization", u"cookie",
                                      u"cookies",    u"passwords",     u"password1",
                                      u"password2",  u"secrets",       u"apikeys",
                                      u"credential", u"credentials"}));
    case Kind::Phone:
        return endsWithAny(name, {u"phone", u"phonenumber", u"mobile", u"mobilenumber", u"msisdn"})
            && digitsIn(value) >= 6;
    case Kind::Iban:
        return name.endsWith(u"iban");
    case Kind::IpAddress:
        return name == u"ip" || endsWithAny(name, {u"ipaddress", u"clientip", u"remoteaddr", u"forwardedfor"});
    case Kind::Personal:
        return looksPersonal(name, value);
    case Kind::Field:
    case Kind::Header:
        break;
    }
    return false;
}

bool looksPersonal(const QString &name, QStringView value)
{
    static const QRegularExpression personal(
        uR"(\A(name|recipient|login|dob|ssn|zip|lat|lng|lon|line[12])\z|birth|passport|street|geburts)"
        uR"(|(first|last|middle|full|given|family|sur|user|nick|display|customer|contact|holder|patient|recipient)name\z)"
        uR"(|(vorname|nachname|stra(ss|ß)e|adresse)\z)"
        uR"(|(address(line)?\d?|zipcode|post(al)?code|latitude|longitude|taxid|nationalid|(account|security)number|holder|sessionid)\z)"_s);
    static const QRegularExpression random(uR"(\A(?=.*[a-z])(?=.*[A-Z])(?=(?:\D*+\d){3})[\w+/=-]{24,}\z)"_s);
    return (name.contains(personal) && !value.contains(u"://") && !value.contains(u'\\'))
        || (value.size() >= 24 && !endsWithAny(name, {u"id", u"body", u"base64"}) && value.contains(random));
}

bool isFailureText(const QString &name)
{
    static const QRegularExpression failure(u"exception|error|fault|stack|traceback|reason|cause"_s);
    return name.contains(failure)
        && !endsWithAny(name,
                        {u"fqcn", u"type", u"name", u"class", u"topic", u"partition", u"offset", u"count", u"timestamp",
                         u"deathreason"});
}

bool isPlaceholder(QStringView value)
{
    const std::initializer_list<QStringView> words{u"",        u"null",     u"nil",     u"none",    u"undefined",
                                                   u"true",    u"false",    u"unknown", u"invalid", u"expired",
                                                   u"missing", u"required", u"n/a",     u"bearer",  u"basic"};
    static const QRegularExpression complaint(
        uR"(\A(?:(?:this |the )?(?:\w+ )?(?:field|value) )?(?:required|(?:is|must|should|may|can't|cannot) [a-z\d ()]{0,40})"
        uR"((?:required|missing|valid|blank|empty|null|short|long|expired|incorrect|characters\)?))\.?\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return isAnyOf(value, words) || (value.size() < 80 && value.contains(u' ') && value.contains(complaint));
}

bool isDefaultPassword(QStringView value)
{
    const auto namesBroker
        = [value](const BrokerDescriptor *broker) { return value.compare(broker->id(), Qt::CaseInsensitive) == 0; };
    return std::ranges::any_of(brokerDescriptors(), namesBroker)
        || isAnyOf(value,
                   {u"admin", u"changeme", u"default", u"example", u"guest", u"mongo", u"mysql", u"pass", u"password",
                    u"postgres", u"redis", u"root", u"secret", u"test", u"token", u"user"});
}

} // namespace dlo::privatedata
