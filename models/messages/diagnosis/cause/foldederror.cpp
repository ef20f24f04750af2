// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/foldederror.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype longestRead = 16'384;
constexpr int longestSignature = 120;
constexpr qsizetype shortestHexId = 20;

bool isDigit(QChar c)
{
    return c >= u'0' && c <= u'9';
}

bool isHex(QChar c)
{
    return isDigit(c) || (c >= u'a' && c <= u'f') || (c >= u'A' && c <= u'F');
}

bool isWord(QChar c)
{
    return isDigit(c) || (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || c == u'_';
}

//! Characters of groups of \a accepted, of these sizes and with '-' between them, at the start of \a text; 0 when it
//! does not fit.
template <size_t N>
qsizetype groups(QStringView text, const std::array<int, N> &sizes, bool (*accepted)(QChar))
{
    qsizetype at = 0;
    for (size_t i = 0; i < N; ++i) {
        if (i > 0 && (at >= text.size() || text[at++] != u'-')) {
            return 0;
        }
        if (text.size() - at < sizes[i] || !std::ranges::all_of(text.sliced(at, sizes[i]), accepted)) {
            return 0;
        }
        at += sizes[i];
    }
    return at;
}

qsizetype uuidAt(QStringView text)
{
    constexpr qsizetype firstDash = 8; // seen at once, in what is mostly no UUID
    return text.size() > firstDash && text[firstDash] == u'-' ? groups(text, std::array{8, 4, 4, 4, 12}, isHex) : 0;
}

qsizetype dateAt(QStringView text)
{
    constexpr qsizetype firstDash = 4;
    if (text.size() <= firstDash || text[firstDash] != u'-') {
        return 0;
    }
    const auto day = groups(text, std::array{4, 2, 2}, isDigit);
    if (day == 0 || day + 1 >= text.size() || text[day] != u'T') {
        return day;
    }
    auto at = day + 1;
    while (at < text.size() && (isDigit(text[at]) || text[at] == u':' || text[at] == u'.')) {
        ++at;
    }
    if (at == day + 1) {
        return day;
    }
    return at < text.size() && text[at] == u'Z' ? at + 1 : at;
}

//! A text in which stretches are replaced. What is between them is taken over as it is, in one piece: a million
//! different errors are folded while somebody waits.
class Replacing
{
public:
    explicit Replacing(const QString &text)
        : m_text(text)
    { }

    void replace(qsizetype at, qsizetype length, QStringView by)
    {
        m_result.append(QStringView(m_text).sliced(m_done, at - m_done));
        m_result.append(by);
        m_done = at + length;
    }
    [[nodiscard]] QString result()
    {
        return m_done == 0 ? m_text : m_result.append(QStringView(m_text).sliced(m_done));
    }

private:
    QString m_text;
    QString m_result;
    qsizetype m_done = 0;
};

//! Replaces each stretch that \a lengthAt finds.
template <typename LengthAt>
QString replaced(const QString &text, LengthAt lengthAt, QStringView by)
{
    Replacing replacing(text);
    const QStringView view(text);
    for (qsizetype i = 0; i < view.size();) {
        const auto length = isHex(view[i]) ? lengthAt(view.sliced(i)) : 0;
        if (length > 0) {
            replacing.replace(i, length, by);
        }
        i += std::max<qsizetype>(length, 1);
    }
    return replacing.result();
}

//! Replaces whole words that are only of \a accepted and not shorter than \a atLeast.
template <typename Accepted>
QString wordsReplaced(const QString &text, Accepted accepted, qsizetype atLeast, QStringView by)
{
    Replacing replacing(text);
    const QStringView view(text);
    for (qsizetype i = 0; i < view.size();) {
        if (!isWord(view[i])) {
            ++i;
            continue;
        }
        auto end = i;
        bool all = true;
        for (; end < view.size() && isWord(view[end]); ++end) {
            all = all && accepted(view[end]);
        }
        if (all && end - i >= atLeast) {
            replacing.replace(i, end - i, by);
        }
        i = end;
    }
    return replacing.result();
}

QString beginning(const QString &text)
{
    qsizetype at = 0;
    for (int n = 0; n < longestSignature && at < text.size(); ++n) {
        at += text[at].isHighSurrogate() && at + 1 < text.size() ? 2 : 1;
    }
    return text.first(at);
}

QString leadingPart(QStringView error)
{
    return error.trimmed().first(std::min(error.trimmed().size(), longestRead)).toString();
}

QString withoutIdsAndNumbers(QString text)
{
    text = replaced(text, uuidAt, u"<id>");
    text = wordsReplaced(text, isHex, shortestHexId, u"<id>");
    text = replaced(text, dateAt, u"<date>");
    return wordsReplaced(text, isDigit, 1, u"<n>");
}

QString legacySignatureOf(const QString &text)
{
    return text.isEmpty() ? u"(no message)"_s : beginning(withoutIdsAndNumbers(text).simplified());
}

//! A stretch of an error that the rules for IDs and numbers do not apply to.
struct SpecialStretch
{
    qsizetype from = 0;
    qsizetype to = 0;
    QStringView mask = {}; //!< empty: the stretch stays as it is
};
using SpecialStretches = std::vector<SpecialStretch>;

//! Adds the first capture group of each match.
void addStretches(SpecialStretches &stretches, const QRegularExpression &rule, const QString &text, QStringView mask)
{
    for (const QRegularExpressionMatch &match : rule.globalMatch(text))
        stretches.push_back({.from = match.capturedStart(1), .to = match.capturedEnd(1), .mask = mask});
}

//! Has a word of three to five digits. Much cheaper than the expressions that it guards.
bool mayHaveCode(QStringView text)
{
    for (qsizetype i = 0; i < text.size(); ++i) {
        const qsizetype from = i;
        while (i < text.size() && isDigit(text[i]))
            ++i;
        if (i - from >= 3 && i - from <= 5 && (i == text.size() || !isWord(text[i]))
            && (from == 0 || !isWord(text[from - 1])))
            return true;
    }
    return false;
}

void addCodes(SpecialStretches &stretches, const QString &text)
{
    static const QRegularExpression code(
        uR"re(\b(?|([245]\d\d[ -]#?[245]\.\d{1,3}\.\d{1,3})\b(?!\.\d))re" // SMTP, RFC 3463
        uR"re(|(?i:HTTP(?:/[\d.]{1,3})?|SMTP|(?:HTTP|response)[ _]?(?:code|error)|status(?:[ _]?code)?))re"
        uR"re(["':= ]{1,3}([1-5]\d\d)\b(?![.,:-]\d))re"
        uR"re(|([45]\d\d) \(?(?:Bad (?:Request|Gateway)|Unauthorized|Forbidden|Not Found|Conflict|Gone)re"
        uR"re(|Unprocessable|Too Many Requests|Internal Server Error|Service Unavailable|(?:Gateway|Request) Time))re"
        uR"re(|(?:ISO|RFC)[ -](\d{3,5})\b))re"_s);
    if (mayHaveCode(text))
        addStretches(stretches, code, text, {});
}

void addAddresses(SpecialStretches &stretches, const QString &text)
{
    // An SMTP reply names the rejected recipient before a colon, however malformed it is.
    static const QRegularExpression recipient(
        uR"re(\b[245]\d\d[ -][245]\.\d{1,3}\.\d{1,3} ((?:[^\s:]{1,64} )?[^\s:@]{0,64}(?:@|\(at\))[^\s:]{0,255}): )re"_s);
    // The domain ends in letters: "Order@1b6d3586" and "left-pad@1.3.0" are not addresses.
    static const QRegularExpression address(
        uR"re((?<![\p{L}\d._%+-])([\p{L}\d._%+-]{1,64}(?:@|\(at\))(?:localhost|(?:[\p{L}\d-]{1,63}\.){1,8}\p{L}{2,63}))(?![\p{L}\d]))re"_s);
    if (!text.contains(u'@') && !text.contains(u"(at)"))
        return;
    addStretches(stretches, recipient, text, u"<email>");
    addStretches(stretches, address, text, u"<email>");
}

//! "NAME VALUE is not a valid …" at the start of a clause. After "field" or "the" comes a name, which is not masked.
void addRejectedValues(SpecialStretches &stretches, const QString &text)
{
    static const QRegularExpression rejected(
        uR"re((?:^|: )(?!(?i:the|an?|this|field|property|attribute|parameter|argument|key|column|header) ))re"
        uR"re([A-Za-z][\w.]{0,63} (\S{0,64}) is not an? (?:valid|ISO|RFC)\b)re"_s);
    if (text.contains(u" is not a"))
        addStretches(stretches, rejected, text, u"<value>");
}

//! In the order of the text; they may overlap.
SpecialStretches specialStretches(const QString &text)
{
    SpecialStretches stretches;
    addCodes(stretches, text);
    addAddresses(stretches, text);
    addRejectedValues(stretches, text);
    std::ranges::sort(stretches, {}, [](const SpecialStretch &each) { return std::pair(each.from, -each.to); });
    return stretches;
}

QString signatureWith(const QString &text, const SpecialStretches &stretches)
{
    if (stretches.empty())
        return legacySignatureOf(text);
    QString result;
    qsizetype done = 0;
    for (const auto &[from, to, mask] : stretches) {
        if (from < done)
            continue;
        result += withoutIdsAndNumbers(text.sliced(done, from - done));
        result += mask.isEmpty() ? QStringView(text).sliced(from, to - from) : mask;
        done = to;
    }
    result += withoutIdsAndNumbers(text.sliced(done));
    return beginning(result.simplified());
}

} // namespace

QString foldedError(QStringView error)
{
    const QString text = leadingPart(error);
    return signatureWith(text, specialStretches(text));
}

QString legacyErrorSignature(QStringView error)
{
    return legacySignatureOf(leadingPart(error));
}

} // namespace dlo
