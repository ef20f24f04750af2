// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/redaction.h"

#include "payload/fields/encodingdetection.h"
#include "payload/fields/maskmarker.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct UnescapedText
{
    QString text = {};
    std::vector<qsizetype> offsets = {}; //!< in the original, of each character and of the end
};

QString characterOfEntity(const QString &name)
{
    static const QHash<QString, char16_t> signs{{u"amp"_s, u'&'},  {u"lt"_s, u'<'},    {u"gt"_s, u'>'},
                                                {u"quot"_s, u'"'}, {u"apos"_s, u'\''}, {u"szlig"_s, u'ß'}};
    static const QHash<QString, char16_t> accents{{u"grave"_s, 0x300}, {u"acute"_s, 0x301}, {u"circ"_s, 0x302},
                                                  {u"tilde"_s, 0x303}, {u"uml"_s, 0x308},   {u"ring"_s, 0x30a},
                                                  {u"cedil"_s, 0x327}};
    if (name.startsWith(u'#'))
        return QChar(name[1] == u'x' ? name.mid(2).toUShort(nullptr, 16) : name.mid(1).toUShort());
    if (accents.contains(name.mid(1)))
        return name.left(1).append(QChar(accents[name.mid(1)])).normalized(QString::NormalizationForm_C);
    return QChar(signs.value(name, u' '));
}

UnescapedText withoutEscapes(const QString &text)
{
    static const QRegularExpression bytePrefix(uR"((?:%(?:25)?|\\++x)(?=[[:xdigit:]]{2}))"_s);
    static const QRegularExpression escape(u"(%1..(?:%1[89abAB].){0,3})"_s.arg(bytePrefix.pattern())
                                           + uR"(|\\++u([[:xdigit:]]{4})|&(#?\w{2,8});|\\++([\w"'/]?))"_s);
    UnescapedText result;
    qsizetype copied = 0;
    const auto copyUpTo = [&](qsizetype end) {
        for (; copied < end; ++copied) {
            result.text += text[copied];
            result.offsets.push_back(copied);
        }
    };
    for (const auto &match : escape.globalMatch(text)) {
        copyUpTo(match.capturedStart());
        if (match.hasCaptured(1)) {
            const QByteArray bytes = QByteArray::fromHex(match.captured(1).remove(bytePrefix).toLatin1());
            result.text += bytes.isValidUtf8() ? QString::fromUtf8(bytes) : QString::fromLatin1(bytes);
        } else if (match.hasCaptured(2)) {
            result.text += QChar(match.capturedView(2).toUShort(nullptr, 16));
        } else if (match.hasCaptured(3)) {
            result.text += characterOfEntity(match.captured(3));
        } else {
            result.text
                += match.captured(4).replace(u'n', u'\n').replace(u'r', u'\r').replace(u't', u'\t').replace(u'0', u' ');
        }
        result.offsets.resize(size_t(result.text.size()), copied);
        copied = match.capturedEnd();
    }
    copyUpTo(text.size());
    result.offsets.push_back(text.size());
    return result;
}

//! Regular expressions match nothing in a text with half a surrogate pair.
QString wellFormed(QString text)
{
    if (!text.isValidUtf16())
        std::ranges::replace_if(text, [](QChar c) { return c.isSurrogate(); }, QChar(QChar::ReplacementCharacter));
    return text;
}

//! \a run: a list of decimal bytes, hex or Base64, perhaps cut short.
QByteArray bytesOfRun(const QByteArray &run)
{
    if (run.contains(',')) {
        QByteArray bytes;
        for (const QByteArray &number : run.split(','))
            bytes += char(number.toInt());
        return bytes;
    }
    if (const QByteArray digits = run.mid(run.startsWith("0x") ? 2 : 0);
        std::ranges::all_of(digits, [](char c) { return std::isxdigit(uchar(c)) != 0; }))
        return QByteArray::fromHex(digits.chopped(digits.size() % 2));
    const qsizetype json = run.indexOf("/eyJ"); // at the end of a URL's path
    return QByteArray::fromBase64(run.mid(json + 1).replace('-', '+').replace('_', '/'));
}

//! Empty for noise, which is what a long word or an ID decodes to.
QString textOfRun(const QByteArray &run)
{
    constexpr int shortestWord = 6;
    DecoderStack stack(bytesOfRun(run));
    if (std::ranges::any_of(std::array{"\x1f\x8b", "\x78", "\x28\xb5", "\x04\x22", "\xff\x06"}, // compressed
                            [&stack](const char *magic) { return stack.bytes().startsWith(magic); }))
        detection::pushOnto(stack, detection::Depth::FirstJson);
    const auto isPrintable = [](char c) { return c >= ' ' && c <= '~'; };
    const bool hasWord = !std::ranges::search_n(stack.bytes(), shortestWord, true, {}, isPrintable).empty();
    return hasWord || isTextPayload(stack.bytes()) ? QString::fromUtf8(stack.bytes()) : QString();
}

//! For each character. Empty: nothing is private.
std::vector<bool> privateCharacters(const QString &text, const PrivateParts &find, int depth)
{
    static const QRegularExpression encoded(uR"(-?\d{1,3}+(?:, ?-?\d{1,3}+){5}[-\d, ]*+|[\w+/-]{10,}+=*)"_s);
    static const QRegularExpression wrapped(uR"((?<![\w+/-])(?:[\w+/-]{60,76}+\r?\n)++[\w+/-]*+=*)"_s);
    constexpr int deepest = 3;
    constexpr qsizetype shortestRun = 10;
    std::vector<bool> hidden;
    const auto hide = [&](qsizetype from, qsizetype to) {
        hidden.resize(size_t(text.size()));
        std::fill(hidden.begin() + from, hidden.begin() + to, true);
    };
    const auto search = [&](const QString &in, const auto &offsetOf) {
        for (const QStringView part : find(in))
            hide(offsetOf(part.begin() - in.cbegin()), offsetOf(part.end() - in.cbegin()));
        if (in.size() < shortestRun || depth == deepest)
            return;
        for (const QRegularExpression *runs : {&encoded, &wrapped}) {
            if (runs == &wrapped && !in.contains(u'\n'))
                break;
            for (const auto &match : runs->globalMatch(in)) {
                if (const QString inner = textOfRun(match.capturedView().toLatin1());
                    !inner.isEmpty() && !privateCharacters(inner, find, depth + 1).empty())
                    hide(offsetOf(match.capturedStart()), offsetOf(match.capturedEnd()));
            }
        }
    };
    search(wellFormed(text), std::identity());
    if (std::ranges::any_of(text, [](QChar c) { return c == u'%' || c == u'\\' || c == u'&'; })) {
        const UnescapedText plain = withoutEscapes(wellFormed(text));
        search(wellFormed(plain.text), [&plain](qsizetype at) { return plain.offsets[size_t(at)]; });
    }
    return hidden;
}

} // namespace

QString redact(const QString &text, const PrivateParts &find)
{
    std::vector<bool> hidden = privateCharacters(text, find, 0);
    if (hidden.empty())
        return text;
    // Adjacent parts become one marker, and an earlier marker is never cut.
    for (qsizetype at = 0; (at = text.indexOf(maskmarker::text, at)) >= 0; at += maskmarker::text.size())
        std::fill_n(hidden.begin() + at, maskmarker::text.size(), true);
    QString result;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (!hidden[size_t(at)])
            result += text[at];
        else if (at == 0 || !hidden[size_t(at) - 1])
            result += maskmarker::text;
    }
    return result;
}

} // namespace dlo
