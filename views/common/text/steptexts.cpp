// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/steptexts.h"

#include "payload/fix/fixsummary.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/headerfield.h"
#include "payload/fields/maskmarker.h"
#include "payload/fields/pointerpattern.h"
#include "base/json/jsonpointer.h"
#include "payload/masking/displaymask.h"
#include "views/common/text/decodersentences.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

class StepText
{
    Q_DECLARE_TR_FUNCTIONS(StepText)
public:
    QString operator()(const step::Payload &) const { return tr("Replace the whole payload"); }
    QString operator()(const step::Payloads &own) const
    {
        return own.headersByMessage.isEmpty() ? tr("Take each payload from the edited export")
                                              : tr("Take each message's changes from the edited export");
    }
    QString operator()(const step::Merge &) const { return tr("Apply JSON Merge Patch"); }
    QString operator()(const step::Patch &patch) const;
    QString operator()(const step::Replace &replace) const;
    QString operator()(const step::Convert &convert) const;
    QString operator()(const step::Mend &mend) const;
    QString operator()(const step::Lookup &lookup) const
    {
        return tr("Take %1 from a CSV file, by %2").arg(visible(lookup.set.join(", "_L1)), visible(lookup.match));
    }
    QString operator()(const step::Set &set) const
    {
        const QString now = value(set.place, set.value);
        return set.only ? tr("Change %1 from %2 to %3").arg(place(set.place), value(set.place, *set.only), now)
                        : tr("Set %1 to %2").arg(place(set.place), now);
    }
    QString operator()(const step::Add &add) const
    {
        return tr("Add %1 as %2 where it is missing").arg(place(add.place), value(add.place, add.value));
    }
    QString operator()(const step::Remove &remove) const
    {
        return remove.only ? tr("Remove %1 where it is %2").arg(place(remove.place), value(remove.place, *remove.only))
                           : tr("Remove %1").arg(place(remove.place));
    }
    QString operator()(const step::Move &move) const
    {
        if (move.place.startsWith(move.to + u'/'))
            return tr("Replace %1 with its part %2").arg(place(move.to), place(move.place));
        const bool isRename
            = !move.place.isEmpty() && pointerpattern::parentOf(move.place) == pointerpattern::parentOf(move.to);
        return (isRename ? tr("Rename %1 to %2") : tr("Move %1 to %2")).arg(place(move.place), place(move.to));
    }

    template <typename Item, typename Describe>
    static QString firstLines(const std::vector<Item> &items, Describe describe)
    {
        constexpr size_t mostLines = 5;
        QStringList lines;
        for (const Item &item : std::span(items).first(std::min(mostLines, items.size())))
            lines.append(describe(item));
        if (items.size() > mostLines)
            lines.append(tr("and %Ln more step(s)", nullptr, int(items.size() - mostLines)));
        return lines.join(u'\n');
    }

private:
    static QString place(const QString &pointer) { return pointer.isEmpty() ? tr("the payload") : visible(pointer); }
    static QString value(const QString &pointer, const QByteArray &json);
    static QString texts(const QString &pointer, const QStringList &values);
    static QString operation(const FixOperation &step);
    static QString date(const step::Convert &convert);
    static QString dateFormat(const QString &format);
};

QString StepText::value(const QString &pointer, const QByteArray &json)
{
    constexpr qsizetype longest = FixOperation::longestValue;
    const MaskRules masks = DisplayMask::active();
    const QString header = headerNameIn(pointer);
    const bool isMasked = header.isEmpty()
        ? masks.mayMask(pointer, json.startsWith('{') || json.startsWith('['))
        : masks.masksHeader(header) || masks.ruleForName(header, exactstring::shown(json.left(longest)))
            || masks.mayMask(jsonpointer::step(header), json.contains('{'));
    if (isMasked)
        return QString(maskmarker::text);
    const QString text = exactstring::shown(json.left(4 * longest));
    return visible(text.size() <= longest ? text : text.first(longest - int(text[longest].isLowSurrogate())) + u'…');
}

QString StepText::texts(const QString &pointer, const QStringList &values)
{
    constexpr qsizetype mostValues = 4;
    QByteArrayList quoted;
    for (const QString &each : values.mid(0, mostValues))
        quoted += exactstring::quoted(each.toUtf8());
    return value(pointer, quoted.join(", ")) + (values.size() > mostValues ? u", …"_s : QString());
}

QString StepText::operation(const FixOperation &step)
{
    constexpr qsizetype longestRepeated = 24;
    const QString path = step.path.isEmpty() ? tr("(root)") : visible(step.path);
    const QString before = value(step.path, step.oldValue.toUtf8());
    const QString after = value(step.path, step.newValue.toUtf8());
    switch (step.kind) {
    case FixOperation::Kind::Replace:
        return (before.size() <= longestRepeated ? tr("%1: %2 → %3, only where it is %2")
                                                 : tr("%1: %2 → %3, only where it has the old value"))
            .arg(path, before, after);
    case FixOperation::Kind::Add:
        return tr("%1: add %2, never overwriting a value").arg(path, after);
    case FixOperation::Kind::Remove:
        return tr("%1: remove, only where it is %2").arg(path, before);
    case FixOperation::Kind::Rename:
        return tr("%1: rename to %2, only where that name is free").arg(path, visible(step.newPath));
    case FixOperation::Kind::Copy:
        return tr("%1: copy to %2").arg(path, visible(step.newPath));
    case FixOperation::Kind::Discard:
        return tr("%1: remove, whatever its value").arg(path);
    case FixOperation::Kind::Require:
        break;
    }
    return tr("Only where %1 is %2").arg(path, before);
}

QString StepText::operator()(const step::Patch &patch) const
{
    constexpr qsizetype longestRead = 16'384; // bytes; this may be the GUI thread
    const auto operations = patch.text.size() <= longestRead ? summarisePatch(patch) : std::vector<FixOperation>();
    return operations.empty() ? tr("Apply JSON Patch") : firstLines(operations, operation);
}

QString StepText::operator()(const step::Replace &replace) const
{
    using enum step::Replace::Find;
    if (replace.find == Anything || replace.find == Value) {
        return (*this)(
            step::Set{replace.place, replace.with.toUtf8().trimmed(),
                      replace.find == Value ? std::optional(replace.what.toUtf8().trimmed()) : std::nullopt});
    }
    return (replace.find == Text ? tr("Replace %2 with %3 in %1") : tr("Replace matches of %2 with %3 in %1"))
        .arg(place(replace.place), texts(replace.place, {replace.what}), texts(replace.place, {replace.with}));
}

QString StepText::dateFormat(const QString &format)
{
    const QHash<QString, QString> names{{u"iso"_s, u"ISO 8601"_s},
                                        {u"iso-utc"_s, tr("ISO 8601 in UTC")},
                                        {u"iso-local"_s, tr("ISO 8601 without a zone")},
                                        {u"seconds"_s, tr("Unix seconds")},
                                        {u"milliseconds"_s, tr("Unix milliseconds")},
                                        {u"microseconds"_s, tr("Unix microseconds")},
                                        {u"nanoseconds"_s, tr("Unix nanoseconds")}};
    return names.value(format, visible(format));
}

//! The old format is named where a value could be read in another way.
QString StepText::date(const step::Convert &convert)
{
    QString text = tr("Write %1 as %2").arg(place(convert.place), dateFormat(convert.toFormat));
    if (convert.fromFormat != "iso"_L1 && !convert.fromFormat.startsWith("yyyy-MM-dd"_L1))
        text = tr("%1, read as %2").arg(text, dateFormat(convert.fromFormat));
    const QString zone = convert.isVersion4 ? u"UTC"_s : convert.zone;
    return zone.isEmpty() ? text : tr("%1 (%2 if it has no zone)").arg(text, visible(zone));
}

QString StepText::operator()(const step::Convert &convert) const
{
    using To = step::Convert::To;
    const QString field = place(convert.place);
    const QString values = texts(convert.place, convert.values);
    switch (convert.to) {
    case To::Number:
        return (convert.fromFormat == u"," ? tr("Write %1 as a number, reading a decimal comma")
                                           : tr("Write %1 as a number"))
            .arg(field);
    case To::Text:
        return tr("Write %1 as text").arg(field);
    case To::Upper:
        return tr("Write %1 in upper case").arg(field);
    case To::Lower:
        return tr("Write %1 in lower case").arg(field);
    case To::Trim:
        return tr("Trim the white space around %1").arg(field);
    case To::Date:
        return date(convert);
    case To::Boolean:
        return tr("Write %1 as true or false").arg(field);
    case To::Scale: {
        const qint64 zeros = std::abs(qint64(convert.amount));
        const QString text
            = (convert.amount < 0 ? tr("Divide %1 by %2") : tr("Multiply %1 by %2"))
                  .arg(field, zeros <= 6 ? u"1"_s.leftJustified(zeros + 1, u'0') : u"10^%1"_s.arg(zeros));
        return convert.fromFormat == u"." ? tr("%1 where it has a decimal point").arg(text) : text;
    }
    case To::Round:
        return tr("Round %1 to %n decimal place(s)", nullptr, convert.amount).arg(field);
    case To::Integer:
        return tr("Write %1 as an integer").arg(field);
    case To::Cut:
        return tr("Cut %1 to %n character(s)", nullptr, convert.amount).arg(field);
    case To::Strip:
        return tr("Remove the characters %2 from %1").arg(field, values);
    case To::Allowed:
        return tr("Spell %1 as one of %2").arg(field, values);
    case To::Array:
        return tr("Wrap %1 in an array").arg(field);
    case To::Element:
        return tr("Replace %1 with its only element").arg(field);
    case To::Split:
        return tr("Split %1 into an array at %2").arg(field, values);
    case To::Unquote:
        return tr("Unquote the JSON in %1").arg(field);
    case To::Quote:
        return tr("Write %1 as a JSON string").arg(field);
    case To::Affix:
        break;
    }
    const QString prefix = texts(convert.place, {convert.values.value(0)});
    const QString suffix = texts(convert.place, {convert.values.value(1)});
    if (convert.values.value(1).isEmpty())
        return tr("Begin %1 with %2").arg(field, prefix);
    return convert.values.value(0).isEmpty() ? tr("End %1 with %2").arg(field, suffix)
                                             : tr("Put %1 between %2 and %3").arg(field, prefix, suffix);
}

QString StepText::operator()(const step::Mend &mend) const
{
    switch (mend.defect) {
    case JsonDefect::ByteOrderMark:
        return tr("Remove the byte order mark");
    case JsonDefect::NonFiniteNumber:
        return tr("Write NaN, Infinity and undefined as null");
    case JsonDefect::PythonLiteral:
        return tr("Write Python literals as JSON");
    case JsonDefect::ControlCharacter:
        return tr("Escape line breaks and control characters in strings");
    case JsonDefect::TrailingComma:
        return tr("Remove trailing commas");
    case JsonDefect::Comment:
        return tr("Remove comments");
    case JsonDefect::UnquotedName:
        return tr("Put keys in quotes");
    case JsonDefect::BadEscape:
        return tr("Repair invalid escape sequences");
    case JsonDefect::Padding:
        break;
    }
    return tr("Remove NUL bytes after the JSON");
}

} // namespace

QString describeStep(const FixStep &step)
{
    return std::visit(StepText(), step);
}

QString describeChange(const Change &change)
{
    if (change.isNone())
        return StepText::tr("No change");
    QString text = StepText::firstLines(change.specification().steps, describeStep);
    if (const auto &decoders = change.specification().decoders; !decoders.empty())
        text += u'\n' + StepText::tr("Decoded as %1 and encoded again").arg(sentences::decoderChain(decoders));
    return text;
}

} // namespace dlo
