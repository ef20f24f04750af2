// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/stepform.h"

#include "payload/fix/values/conversionargument.h"
#include "payload/fields/headerchanges.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/review/lookupform.h"
#include "views/common/text/changesentences.h"
#include "views/common/text/steptexts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFontDatabase>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct ConversionChoice
{
    QString name;
    QString setting = {}; //!< the label of its field, if it has one
    QString example = {};
};

//! In the order of step::Convert::To.
std::array<ConversionChoice, step::Convert::names.size()> conversionChoices()
{
    return {{{StepForm::tr("Number"), StepForm::tr("Decimal sign:"), StepForm::tr("Detected, unless it is ambiguous")},
             {StepForm::tr("Text")},
             {StepForm::tr("Upper case")},
             {StepForm::tr("Lower case")},
             {StepForm::tr("Trimmed text")},
             {StepForm::tr("Another date format"), StepForm::tr("Time zone:"),
              StepForm::tr("For times without one: UTC, +02:00 or Europe/Berlin")},
             {StepForm::tr("True or false")},
             {StepForm::tr("Scaled number"), StepForm::tr("Power of ten:"),
              StepForm::tr("2 multiplies by 100, and -3 divides by 1000")},
             {StepForm::tr("Rounded number"), StepForm::tr("Decimal places:")},
             {StepForm::tr("Integer")},
             {StepForm::tr("Shortened text"), StepForm::tr("Maximum length:")},
             {StepForm::tr("Text without certain characters"), StepForm::tr("Characters:")},
             {StepForm::tr("Allowed spelling"), StepForm::tr("Allowed values:"), u"PAID, IN_TRANSIT"_s},
             {StepForm::tr("Array with this value")},
             {StepForm::tr("Only element of the array")},
             {StepForm::tr("Array of the text's parts"), StepForm::tr("Separator:")},
             {StepForm::tr("JSON from a string")},
             {StepForm::tr("JSON as a string")},
             {StepForm::tr("Text with prefix or suffix"), StepForm::tr("Prefix, suffix:"), u"https://,/"_s}}};
}

std::optional<QByteArray> typedCondition(const QLineEdit *line)
{
    return line->text().trimmed().isEmpty() ? std::nullopt : std::optional(line->text().toUtf8());
}

step::Replace::Where syntaxOfPlace(const QString &place)
{
    return place.startsWith(u'$') ? step::Replace::Where::Path : step::Replace::Where::Pointer;
}

} // namespace

StepForm::StepForm(const FixStep &step, QWidget *parent)
    : QWidget(parent)
    , m_form(new QFormLayout(this))
{
    setObjectName("stepForm"_L1);
    m_form->setContentsMargins(style::largeGap, 0, 0, style::smallGap);
    std::visit([this](const auto &given) { build(given); }, step);
}

void StepForm::focusSetting()
{
    if (m_setting)
        m_setting->setFocus();
}

QLineEdit *StepForm::addLine(QLatin1StringView name, const QString &label, const QString &text, const QString &hint)
{
    auto *line = namedWidget<QLineEdit>(name, this);
    line->setMaxLength(std::numeric_limits<int>::max()); // Change::of() reports what is too long
    line->setText(text);
    line->setPlaceholderText(hint);
    line->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_form->addRow(labelFor(line, label), line);
    connect(line, &QLineEdit::textChanged, this, &StepForm::changed);
    return line;
}

QLineEdit *StepForm::addPlace(const QString &place)
{
    QLineEdit *line = addLine("changePlace"_L1, isHeaderPlace(place) ? tr("Header:") : tr("Path:"), place,
                              tr("/order/currency or /lines/*/price"));
    setFocusProxy(line);
    return line;
}

QLineEdit *StepForm::addValue(const QByteArray &json)
{
    return addLine("changeWith"_L1, tr("New val&ue:"), QString::fromUtf8(json),
                   tr("JSON value, such as \"EUR\", 12.50 or null"));
}

QLineEdit *StepForm::addCondition(const std::optional<QByteArray> &json)
{
    return addLine("changeOnly"_L1, tr("Only if it is:"), QString::fromUtf8(json.value_or(QByteArray())),
                   tr("Any value"));
}

std::function<QByteArray()> StepForm::addPatch(const QByteArray &text, const QString &example)
{
    QPlainTextEdit *editor = textBox("changePatch"_L1, tr("Patch"), this);
    editor->setPlainText(QString::fromUtf8(text));
    editor->setPlaceholderText(example);
    editor->setFixedHeight(5 * editor->fontMetrics().lineSpacing() + 12);
    editor->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_form->addRow(editor);
    setFocusProxy(editor);
    connect(editor, &QPlainTextEdit::textChanged, this, &StepForm::changed);
    return [editor] {
        const QString typed = editor->toPlainText();
        return typed.sliced(typed.startsWith(QChar::ByteOrderMark) ? 1 : 0).toUtf8(); // pasted along with a file's text
    };
}

void StepForm::build(const step::Payload &given)
{
    m_read = [given] { return given; };
}

void StepForm::build(const step::Payloads &given)
{
    m_read = [given] { return given; };
}

void StepForm::build(const step::Patch &given)
{
    const auto text = addPatch(given.text, uR"([{"op": "replace", "path": "/currency", "value": "EUR"}])"_s);
    m_read = [text] { return step::Patch{text()}; };
}

void StepForm::build(const step::Merge &given)
{
    const auto text = addPatch(given.text, uR"({"currency": "EUR"})"_s);
    m_read = [text] { return step::Merge{text()}; };
}

void StepForm::build(const step::Replace &given)
{
    using enum step::Replace::Find;
    if (given.find == Anything || given.find == Value) {
        return build(step::Set{given.place, given.with.toUtf8(),
                               given.find == Value ? std::optional(given.what.toUtf8()) : std::nullopt});
    }
    auto *place = addPlace(given.place);
    place->setPlaceholderText(tr("/order/currency or $.lines[*].price"));
    const auto *find = addLine("changeFind"_L1, tr("Find:"), given.what);
    auto *expression = checkBox("changeExpression"_L1, tr("Re&gular expression"), this);
    expression->setChecked(given.find == Expression);
    m_form->addRow(QString(), expression);
    connect(expression, &QCheckBox::toggled, this, &StepForm::changed);
    const auto *with = addLine("changeWith"_L1, tr("New val&ue:"), given.with);
    m_read = [=] {
        return step::Replace{.where = syntaxOfPlace(place->text()),
                             .place = place->text(),
                             .find = expression->isChecked() ? Expression : Text,
                             .what = find->text(),
                             .ignoreCase = given.ignoreCase,
                             .with = with->text()};
    };
}

void StepForm::build(const step::Lookup &given)
{
    auto *lookup = new LookupForm(this);
    lookup->setStep(given);
    m_form->addRow(lookup);
    setFocusProxy(lookup);
    connect(lookup, &LookupForm::changed, this, &StepForm::changed);
    connect(lookup, &LookupForm::templateRequested, this,
            [this, lookup](const QString &file) { Q_EMIT templateRequested(lookup, file); });
    m_read = [lookup] { return lookup->step(); };
}

void StepForm::build(const step::Convert &given)
{
    using To = step::Convert::To;
    const auto *place = addPlace(given.place);
    auto *target = namedWidget<QComboBox>("changeConversion"_L1, this);
    for (const ConversionChoice &choice : conversionChoices())
        target->addItem(choice.name);
    target->setCurrentIndex(int(given.to));
    m_form->addRow(tr("Convert to:"), target);
    const QString formats = tr("iso, seconds, milliseconds or dd.MM.yyyy HH:mm");
    const bool isDate = given.to == To::Date;
    auto *from = addLine("changeFromFormat"_L1, tr("Old format:"), isDate ? given.fromFormat : QString(), formats);
    auto *to = addLine("changeToFormat"_L1, tr("New format:"), given.toFormat, formats);
    m_setting = addLine("changeSetting"_L1, {}, isDate && given.isVersion4 ? u"UTC"_s : conversionargument::of(given));
    const auto showFields = [=, this] {
        const ConversionChoice choice = conversionChoices()[size_t(target->currentIndex())];
        for (auto *line : {from, to})
            m_form->setRowVisible(line, To(target->currentIndex()) == To::Date);
        m_form->setRowVisible(m_setting, !choice.setting.isEmpty());
        static_cast<QLabel *>(m_form->labelForField(m_setting))->setText(choice.setting);
        m_setting->setPlaceholderText(choice.example);
    };
    showFields();
    connect(target, &QComboBox::currentIndexChanged, this, [this, showFields] {
        m_setting->clear();
        showFields();
        Q_EMIT changed();
    });
    m_read = [=, this]() -> Typed {
        step::Convert convert{place->text(), To(target->currentIndex())};
        if (convert.to == To::Date) {
            convert.fromFormat = from->text();
            convert.toFormat = to->text();
        }
        return conversionargument::applied(convert, m_setting->text()).transform_error(changesentences::ofError);
    };
}

void StepForm::build(const step::Mend &given)
{
    auto *defect = namedWidget<QComboBox>("changeDefect"_L1, this);
    for (int each = 0; each <= int(JsonDefect::Padding); ++each)
        defect->addItem(describeStep(step::Mend{JsonDefect(each)}));
    defect->setCurrentIndex(int(given.defect));
    m_form->addRow(tr("Repair:"), defect);
    setFocusProxy(defect);
    connect(defect, &QComboBox::currentIndexChanged, this, &StepForm::changed);
    m_read = [defect] { return step::Mend{JsonDefect(defect->currentIndex())}; };
}

void StepForm::build(const step::Set &given)
{
    using Replace = step::Replace;
    const auto *place = addPlace(given.place);
    const auto *value = addValue(given.value);
    const auto *only = addCondition(given.only);
    m_read = [=]() -> Typed {
        if (syntaxOfPlace(place->text()) == Replace::Where::Pointer)
            return step::Set{place->text(), value->text().toUtf8(), typedCondition(only)};
        return Replace{.where = Replace::Where::Path,
                       .place = place->text(),
                       .find = typedCondition(only) ? Replace::Find::Value : Replace::Find::Anything,
                       .what = only->text(),
                       .with = value->text()};
    };
}

void StepForm::build(const step::Add &given)
{
    const auto *place = addPlace(given.place);
    const auto *value = addValue(given.value);
    m_read = [=] { return step::Add{place->text(), value->text().toUtf8(), given.before}; };
}

void StepForm::build(const step::Remove &given)
{
    const auto *place = addPlace(given.place);
    const auto *only = addCondition(given.only);
    m_read = [=] { return step::Remove{place->text(), typedCondition(only)}; };
}

//! An empty path is the whole payload, which a half-filled form must not be taken to mean.
void StepForm::build(const step::Move &given)
{
    const auto shown = [&](const QString &path) { return path.isEmpty() && given != step::Move() ? u"$"_s : path; };
    const auto meant = [](const QLineEdit *line) { return line->text() == u"$" ? QString() : line->text(); };
    const auto *place = addPlace(shown(given.place));
    const auto *to = addLine("changeDestination"_L1, tr("New path:"), shown(given.to));
    m_read = [=]() -> Typed {
        if (place->text().isEmpty() || to->text().isEmpty())
            return std::unexpected(tr("Enter both paths. $ stands for the whole payload."));
        return step::Move{meant(place), meant(to)};
    };
}

} // namespace dlo
