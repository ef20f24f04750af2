// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/failureoptionsform.h"

#include "brokers/failures/failurerules.h"
#include "views/common/plainlabel.h"
#include "brokers/failures/failuremapping.h"
#include "views/common/dialogparts.h"

#include <QFontDatabase>
#include <QPlainTextEdit>
#include <QVBoxLayout>
#include <QCheckBox>

using namespace Qt::StringLiterals;

namespace dlo {

FailureOptionsForm::FailureOptionsForm(QWidget *parent)
    : QWidget(parent)
    , m_mapping(textBox(u"connectionFailureMapping"_s, tr("Custom failure mapping"), this))
    , m_keep(checkBox("connectionKeepFailureData", tr("&Keep failure headers and wrappers when redriving"), this))
{
    m_mapping->setPlaceholderText(u"error = x-error\ntime = /failedAt"_s);
    m_mapping->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    m_mapping->setFixedHeight(m_mapping->fontMetrics().lineSpacing() * 9);
    m_keep->setToolTip(tr("By default, a redrive strips failure headers and unwraps the original message."));
    QLabel *label = labelFor(m_mapping, tr("Custom &mapping:"));
    label->setTextFormat(Qt::PlainText);
    const auto note = [this](const QString &text) { return new PlainLabel(text, PlainLabel::Fit::Wrap, this); };

    auto *column = new QVBoxLayout(this);
    column->addWidget(note(tr("Failure reasons from the broker and common frameworks are detected automatically. "
                              "Add a mapping if your consumers use their own format.")));
    column->addWidget(label);
    column->addWidget(m_mapping);
    column->addWidget(note(
        tr("One “field = source” per line. A source is a header name or a JSON Pointer into the payload. Fields: %1.")
            .arg(failures::mappingFieldNames().join(", "_L1))));
    column->addWidget(m_keep);
    column->addStretch(1);
    connect(m_mapping, &QPlainTextEdit::textChanged, this, &FailureOptionsForm::changed);
    connect(m_keep, &QCheckBox::toggled, this, &FailureOptionsForm::changed);
}

void FailureOptionsForm::takeFrom(QMap<QString, QString> &options)
{
    m_mapping->setPlainText(options.take(failureMappingOption));
    m_keep->setChecked(options.take(keepFailureDataOption) == "yes"_L1);
}

QMap<QString, QString> FailureOptionsForm::options() const
{
    QMap<QString, QString> result;
    if (const QString mapping = m_mapping->toPlainText(); !mapping.trimmed().isEmpty())
        result.insert(failureMappingOption, mapping);
    if (m_keep->isChecked())
        result.insert(keepFailureDataOption, u"yes"_s);
    return result;
}

QString FailureOptionsForm::problem() const
{
    const QString problem = FailureRules::mappingProblem(m_mapping->toPlainText());
    return problem.isEmpty() ? problem : tr("Failure mapping: %1").arg(problem);
}

} // namespace dlo
