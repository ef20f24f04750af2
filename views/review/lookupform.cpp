// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/lookupform.h"

#include "payload/fix/values/valuelookup.h"
#include "base/core/userfile.h"
#include "redrive/plan/lookuptemplate.h"
#include "views/common/dialogparts.h"
#include "views/common/filefield.h"
#include "views/common/namedparts.h"
#include "views/common/text/changesentences.h"

#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::expected<FixStep, QString> readLookup(const QString &file, const step::Lookup &lookup)
{
    const auto text = userfile::read(file, {.limit = Change::maxSpecification, .isFromSpreadsheet = true});
    if (!text)
        return std::unexpected(text.error().sentence());
    return Change::of({.steps = {step::Lookup{lookup.match, lookup.set, *text}}})
        .transform([](const Change &change) { return change.specification().steps.front(); })
        .transform_error([&](const ChangeError &error) {
            return FileFault::at(file, *text, error.offset, changesentences::ofError(error)).sentence();
        });
}

} // namespace

LookupForm::LookupForm(QWidget *parent)
    : QWidget(parent)
    , m_match(namedWidget<QLineEdit>("lookupMatch"_L1, this))
    , m_set(namedWidget<QLineEdit>("lookupSet"_L1, this))
    , m_file(new FileField(u"lookupFile"_s, tr("CSV file"), tr("CSV files (*.csv *.tsv *.txt);;All files (*)"), this))
    , m_reload(plainButton("lookupReload"_L1, tr("Reload"), this))
    , m_template(plainButton("lookupTemplate"_L1, tr("Save template…"), this))
    , m_status(wrappedLabel("lookupStatus"_L1, this))
{
    m_match->setPlaceholderText(tr("orderId, key or header:NAME. For another heading: orderId=Order no."));
    m_set->setPlaceholderText(u"customer.id, amount:number"_s);
    m_template->setToolTip(
        tr("Write a CSV file with the matched field and current values of each message, even if they were decrypted"));
    m_status->hide();
    auto *file = new QHBoxLayout;
    file->addWidget(m_file, 1);
    file->addWidget(m_reload);
    file->addWidget(m_template);
    auto *form = new QFormLayout(this);
    form->setContentsMargins(0, 0, 0, 0);
    form->addRow(tr("Match:"), m_match);
    form->addRow(tr("Set:"), m_set);
    form->addRow(tr("CSV file:"), file);
    form->addRow(m_status);

    setUpDelay(m_typing, std::chrono::milliseconds(200), this, &LookupForm::read);
    for (auto *edit : {m_match, m_set})
        connect(edit, &QLineEdit::textChanged, this, &LookupForm::invalidate);
    connect(m_file, &FileField::changed, this, &LookupForm::invalidate);
    connect(m_reload, &QPushButton::clicked, this, &LookupForm::invalidate);
    connect(m_template, &QPushButton::clicked, this, &LookupForm::askForTemplate);
    setFocusProxy(m_match);
    invalidate();
}

step::Lookup LookupForm::specification() const
{
    return {m_match->text(), m_set->text().split(u','), m_table};
}

void LookupForm::setStep(const step::Lookup &lookup)
{
    m_table = lookup.csv;
    m_match->setText(lookup.match);
    m_set->setText(lookup.set.join(u','));
    m_file->setFile({});
    m_status->hide();
    invalidate();
}

void LookupForm::invalidate()
{
    m_reading.cancel();
    m_typing.stop();
    const auto fields = ValueLookup::fieldsOf(specification());
    m_template->setEnabled(fields.has_value());
    if (m_match->text().isEmpty()) {
        m_step = std::unexpected(tr("Under Match, enter the field that identifies a message."));
    } else if (!fields) {
        m_step = std::unexpected(changesentences::ofError(fields.error()));
    } else if (m_file->file().isEmpty() && !m_table.isEmpty()) {
        m_step = specification();
    } else if (m_file->file().isEmpty()) {
        m_step = std::unexpected(tr("Choose a CSV file, or save a template to fill in."));
    } else {
        m_step = std::unexpected(tr("Reading the CSV file…"));
        m_typing.start();
    }
    Q_EMIT changed();
}

void LookupForm::read()
{
    const auto work = [file = m_file->file(), given = specification()] { return readLookup(file, given); };
    m_reading.start(this, work, [this](const std::expected<FixStep, QString> &step) {
        m_step = step;
        Q_EMIT changed();
    });
}

void LookupForm::askForTemplate()
{
    auto *dialog = saveFileDialog({}, tr("Save template"), this);
    dialog->selectFile(u"values.csv"_s);
    dialog->setDefaultSuffix(u"csv"_s);
    connect(dialog, &QFileDialog::fileSelected, this, &LookupForm::templateRequested);
    dialog->open();
}

void LookupForm::writeTemplate(const QString &file, const RedrivePlan &plan, const RepublishRules &rules)
{
    const auto fields = ValueLookup::fieldsOf(specification());
    if (!fields)
        return;
    onWorker([=] {
        auto table = LookupTemplate::of(*fields, plan, rules);
        return table.write(file).transform([&table] { return std::move(table); });
    }).then(this, [this, file](const Result<LookupTemplate> &table) {
        if (!table)
            return showLine(m_status, tr("Could not save the template: %1").arg(table.error().serverText));
        QStringList status{tr("Saved %Ln row(s). Fill in the file, then choose Reload.", nullptr, int(table->rows))};
        if (table->withoutKey > 0)
            status += tr("The field was not found in %Ln message(s).", nullptr, int(table->withoutKey));
        if (table->hasDecryptedValues)
            status += tr("The file contains decrypted values.");
        showLine(m_status, status.join(u' '));
        m_file->setFile(file);
        invalidate();
    });
}

} // namespace dlo
