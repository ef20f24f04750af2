// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/linktemplatesform.h"

#include "session/linktemplate.h"
#include "views/common/dialogparts.h"
#include "views/common/plainlabel.h"

#include <QFontDatabase>
#include <QFormLayout>
#include <QPlainTextEdit>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

LinkTemplatesForm::LinkTemplatesForm(QWidget *parent)
    : QWidget(parent)
    , m_text(textBox(u"connectionLinks"_s, tr("Link templates"), this))
{
    const QFont fixed = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    m_text->setPlaceholderText(u"Trace = https://jaeger.example.com/trace/{trace}"_s);
    m_text->setFont(fixed);
    m_text->setWordWrapMode(QTextOption::WrapAnywhere);
    m_text->setFixedHeight(m_text->fontMetrics().lineSpacing() * 8);

    auto *legend = new QFormLayout;
    legend->setVerticalSpacing(2);
    for (const auto &[placeholder, meaning] :
         {std::pair{u"{trace}"_s, tr("The trace ID")},
          {u"{header:NAME}"_s, tr("A header")},
          {u"{/order/id}"_s, tr("A payload field")},
          {u"{time}"_s, tr("The failure time, in ISO 8601")},
          {u"{time-15m:ms}"_s, tr("15 minutes before it, in epoch milliseconds")}}) {
        auto *name = new QLabel(placeholder, this);
        name->setTextFormat(Qt::PlainText);
        name->setFont(fixed);
        legend->addRow(name, new PlainLabel(meaning, PlainLabel::Fit::Wrap, this));
    }
    auto *column = new QVBoxLayout(this);
    column->addWidget(new PlainLabel(tr("Links lead from a message to your log or tracing tool. Write one "
                                        "“Name = URL” per line."),
                                     PlainLabel::Fit::Wrap, this));
    column->addWidget(labelFor(m_text, tr("Link temp&lates:")));
    column->addWidget(m_text);
    column->addLayout(legend);
    column->addStretch(1);
    connect(m_text, &QPlainTextEdit::textChanged, this, &LinkTemplatesForm::changed);
}

void LinkTemplatesForm::takeFrom(QMap<QString, QString> &options)
{
    m_text->setPlainText(options.take(linksOption));
}

QMap<QString, QString> LinkTemplatesForm::options() const
{
    QMap<QString, QString> result;
    if (const QString text = m_text->toPlainText(); !text.trimmed().isEmpty())
        result.insert(linksOption, text);
    return result;
}

QString LinkTemplatesForm::problem() const
{
    const QString problem = LinkTemplate::problemIn(m_text->toPlainText());
    return problem.isEmpty() ? problem : tr("Links: %1").arg(problem);
}

} // namespace dlo
