// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/changeform.h"

#include "views/common/dialogparts.h"
#include "views/redrive/lookupform.h"
#include "views/text/changesentences.h"
#include "views/text/decodersentences.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFontDatabase>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>

using namespace Qt::StringLiterals;

namespace dlo {

ChangeForm::ChangeForm(QWidget *parent)
    : QWidget(parent)
    , m_kind(new QComboBox(this))
    , m_form(new QFormLayout(this))
    , m_place(new QLineEdit(this))
    , m_find(new QLineEdit(this))
    , m_expression(checkBox("changeExpression"_L1, tr("Re&gular expression"), this))
    , m_with(new QLineEdit(this))
    , m_patch(new QPlainTextEdit(this))
    , m_lookup(new LookupForm(this))
    , m_conversion(new QComboBox(this))
    , m_fromFormat(new QLineEdit(this))
    , m_toFormat(new QLineEdit(this))
    , m_decoders(new QLabel(this))
{
    setObjectName("changeForm"_L1);
    m_kind->setObjectName("changeKind"_L1);
    m_kind->addItems({tr("Unchanged"), tr("Set a field"), tr("Find and replace"), tr("Apply JSON Merge Patch"),
                      tr("Apply JSON Patch"), tr("Values from a CSV file"), tr("Convert a field")});
    m_place->setObjectName("changePlace"_L1);
    m_find->setObjectName("changeFind"_L1);
    m_with->setObjectName("changeWith"_L1);
    m_patch->setObjectName("changePatch"_L1);
    m_patch->setTabChangesFocus(true);
    m_patch->setAccessibleName(tr("Patch"));
    m_patch->setFixedHeight(5 * m_patch->fontMetrics().lineSpacing() + 12);
    const auto fixed = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    m_patch->setFont(fixed);
    for (auto *edit : {m_place, m_find, m_with})
        edit->setFont(fixed);
    m_place->setPlaceholderText(tr("/order/currency or $.lines[*].price"));
    m_form->setContentsMargins(0, 0, 0, 0);
    m_form->addRow(tr("Pay&load:"), m_kind);
    m_form->addRow(tr("&Path:"), m_place);
    m_form->addRow(tr("Find:"), m_find);
    m_form->addRow(QString(), m_expression);
    m_form->addRow(tr("New val&ue:"), m_with);
    m_form->addRow(m_patch);
    m_form->addRow(m_lookup);
    buildConversion();
    m_form->addRow(tr("Decoded as:"), m_decoders);
    for (auto *box : {m_kind, m_conversion}) {
        connect(box, &QComboBox::currentIndexChanged, this, &ChangeForm::showFields);
        connect(box, &QComboBox::currentIndexChanged, this, &ChangeForm::changed);
    }
    connect(m_lookup, &LookupForm::changed, this, &ChangeForm::changed);
    for (auto *edit : {m_place, m_find, m_with, m_fromFormat, m_toFormat})
        connect(edit, &QLineEdit::textChanged, this, &ChangeForm::changed);
    connect(m_expression, &QCheckBox::toggled, this, &ChangeForm::changed);
    connect(m_patch, &QPlainTextEdit::textChanged, this, &ChangeForm::changed);
    setFocusProxy(m_kind);
    showFields();
}

void ChangeForm::buildConversion()
{
    m_conversion->setObjectName("changeConversion"_L1);
    // In the order of ConvertSpecification::To.
    m_conversion->addItems(
        {tr("Number"), tr("Text"), tr("Upper case"), tr("Lower case"), tr("Trimmed text"), tr("Another date format")});
    for (auto *edit : {m_fromFormat, m_toFormat})
        edit->setPlaceholderText(tr("iso, seconds, milliseconds or dd.MM.yyyy HH:mm. Without a zone: UTC"));
    m_form->addRow(tr("Convert to:"), m_conversion);
    m_form->addRow(tr("Old format:"), m_fromFormat);
    m_form->addRow(tr("New format:"), m_toFormat);
}

bool ChangeForm::isNone() const
{
    return m_kind->currentIndex() == None;
}

void ChangeForm::showFields()
{
    const auto kind = m_kind->currentIndex();
    const bool patch = kind == MergePatch || kind == JsonPatch;
    m_form->setRowVisible(m_place, kind == Value || kind == Text || kind == Convert);
    m_form->setRowVisible(m_lookup, kind == Lookup);
    m_form->setRowVisible(m_conversion, kind == Convert);
    for (auto *edit : {m_fromFormat, m_toFormat})
        m_form->setRowVisible(edit,
                              kind == Convert && m_conversion->currentIndex() == int(ConvertSpecification::To::Date));
    m_form->setRowVisible(m_find, kind == Text);
    m_form->setRowVisible(m_expression, kind == Text);
    m_form->setRowVisible(m_with, kind == Value || kind == Text);
    m_form->setRowVisible(m_patch, patch);
    m_decoders->setText(sentences::decoderChain(m_given.specification().decoders));
    m_form->setRowVisible(m_decoders, kind != None && !m_given.specification().decoders.empty());
    m_with->setPlaceholderText(kind == Value ? tr("JSON value, such as \"EUR\", 12.50 or null") : QString());
    m_patch->setPlaceholderText(
        kind == JsonPatch ? QStringLiteral("[{\"op\": \"replace\", \"path\": \"/currency\", \"value\": \"EUR\"}]")
                          : QStringLiteral("{\"currency\": \"EUR\"}"));
}

ChangeSpecification ChangeForm::specification() const
{
    ChangeSpecification specification{.decoders = m_given.specification().decoders,
                                      .decrypted = m_given.specification().decrypted,
                                      .needsQueueDecoders = m_given.specification().needsQueueDecoders,
                                      .spelling = m_given.specification().spelling};
    switch (m_kind->currentIndex()) {
    case MergePatch:
    case JsonPatch:
        specification.kind = m_kind->currentIndex() == JsonPatch ? ChangeSpecification::Kind::JsonPatch
                                                                 : ChangeSpecification::Kind::MergePatch;
        specification.text = m_patch->toPlainText().toUtf8();
        if (specification.text.startsWith("\xEF\xBB\xBF")) // pasted along with a file's text
            specification.text.remove(0, 3);
        return specification;
    case Convert:
        specification.kind = ChangeSpecification::Kind::Convert;
        specification.convert = {m_place->text(), ConvertSpecification::To(m_conversion->currentIndex()),
                                 m_fromFormat->text(), m_toFormat->text()};
        return specification;
    case Value:
    case Text:
        break;
    default:
        return {};
    }
    using Replace = ReplaceSpecification;
    const bool isText = m_kind->currentIndex() == Text;
    const auto found = m_expression->isChecked() ? Replace::Find::Expression : Replace::Find::Text;
    const auto place = m_place->text();
    specification.kind = ChangeSpecification::Kind::Replace;
    specification.replace = {.where = place.startsWith(u'$') ? Replace::Where::Path : Replace::Where::Pointer,
                             .place = place,
                             .find = isText ? found : Replace::Find::Anything,
                             .what = isText ? m_find->text() : QString(),
                             .with = m_with->text()};
    return specification;
}

void ChangeForm::setChange(const Change &change)
{
    using Kinds = ChangeSpecification::Kind;
    m_given = change;
    const auto &given = change.specification();
    const bool replaces = given.kind == Kinds::Replace;
    const bool anything = given.replace.find == ReplaceSpecification::Find::Anything;
    m_place->setText(replaces ? given.replace.place : given.convert.place);
    m_conversion->setCurrentIndex(int(given.convert.to));
    m_fromFormat->setText(given.convert.fromFormat);
    m_toFormat->setText(given.convert.toFormat);
    m_find->setText(replaces && !anything ? given.replace.what : QString());
    m_expression->setChecked(given.replace.find == ReplaceSpecification::Find::Expression);
    m_with->setText(replaces ? given.replace.with : QString());
    m_patch->setPlainText(given.kind == Kinds::Lookup ? QString() : QString::fromUtf8(given.text));
    Kind kind = None;
    if (given.kind == Kinds::JsonPatch || given.kind == Kinds::MergePatch)
        kind = given.kind == Kinds::JsonPatch ? JsonPatch : MergePatch;
    else if (replaces)
        kind = anything ? Value : Text;
    else if (given.kind == Kinds::Convert)
        kind = Convert;
    m_kind->setCurrentIndex(kind);
    showFields();
    // A saved change that could not be typed any more is kept as it is, so that its letters show as refused.
    if (specification() == given && Change::of(given))
        return;
    if (m_kind->count() <= Given)
        m_kind->addItem(tr("Apply the given change"));
    m_kind->setCurrentIndex(Given);
}

std::expected<Change, QString> ChangeForm::change() const
{
    if (m_kind->currentIndex() == Given)
        return m_given;
    if (m_kind->currentIndex() == Lookup)
        return m_lookup->change().transform(
            [this](const Change &lookup) { return lookup.marked(m_given.specification().decrypted, false); });
    return Change::of(specification()).transform_error(changesentences::ofError);
}

} // namespace dlo
