// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/masking/maskrulesdialog.h"

#include "payload/masking/displaymask.h"
#include "views/common/text/masktexts.h"
#include "views/common/plainlabel.h"
#include "views/common/visiblelines.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"

#include <QDialogButtonBox>
#include <QFontDatabase>
#include <QGridLayout>
#include <QPlainTextEdit>
#include <QPushButton>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

MaskRulesDialog::MaskRulesDialog(const QString &connectionName, const MaskRules &rules,
                                 std::optional<DeadLetter> sample, bool isMasked, QWidget *parent)
    : QDialog(parent)
    , m_enforced(isMasked ? rules : MaskRules())
    , m_sample(std::move(sample))
    , m_paths(textBox("maskPaths", tr("Payload fields"), this))
    , m_headers(textBox("maskHeaders", tr("Header names"), this))
    , m_problem(wrappedLabel("maskProblem", this))
    , m_preview(readOnlyTextBox("maskPreview", tr("Preview"), this))
{
    setUpDialog(this, "maskRulesDialog", tr("Masking rules"));
    m_paths->setPlainText(rules.paths().join(u'\n'));
    m_headers->setPlainText(rules.headers().join(u'\n'));
    buildLayout(connectionName);
    connect(m_paths, &QPlainTextEdit::textChanged, this, &MaskRulesDialog::validate);
    connect(m_headers, &QPlainTextEdit::textChanged, this, &MaskRulesDialog::validate);
    validate();
    m_paths->moveCursor(QTextCursor::End);
    m_paths->setFocus();
    resize(780, 460);
}

void MaskRulesDialog::buildLayout(const QString &connectionName)
{
    m_paths->setPlaceholderText(tr("For example email or /customer/name"));
    m_headers->setPlaceholderText(tr("For example Authorization"));
    m_preview->setPlaceholderText(m_sample ? QString() : tr("Select a message to preview the rules."));
    for (auto *field : {m_paths, m_headers, m_preview})
        field->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    auto *scope = new PlainLabel(
        tr("These rules hide data of “%1” on screen, in tickets and in incident files. Sent messages, exports "
           "and the command line are not masked.")
            .arg(visible(connectionName)),
        PlainLabel::Fit::Wrap, this);
    auto *buttons = dialogButtons(this, QDialogButtonBox::Save | QDialogButtonBox::Cancel, &QDialog::accept);
    m_save = buttons->button(QDialogButtonBox::Save);
    m_save->setObjectName("maskSave"_L1);

    auto *grid = new QGridLayout(this);
    grid->addWidget(scope, 0, 0, 1, 2);
    grid->addWidget(labelFor(m_paths, tr("Payload &fields (one name or path per line):")), 1, 0);
    grid->addWidget(m_paths, 2, 0);
    grid->addWidget(labelFor(m_headers, tr("&Header names (one per line):")), 3, 0);
    grid->addWidget(m_headers, 4, 0);
    grid->addWidget(
        labelFor(m_preview, m_enforced.isEmpty() ? tr("&Preview:") : tr("&Preview (saved rules still apply):")), 1, 1);
    grid->addWidget(m_preview, 2, 1, 3, 1);
    grid->addWidget(m_problem, 5, 0, 1, 2);
    grid->addWidget(buttons, 6, 0, 1, 2);
    grid->setRowStretch(2, 2);
    grid->setRowStretch(4, 1);
    grid->setColumnStretch(0, 1);
    grid->setColumnStretch(1, 1);
}

void MaskRulesDialog::hideHeaders()
{
    if (!m_headers->document()->isEmpty() || (m_sample && !m_sample->headers.empty()))
        return;
    auto *grid = qobject_cast<QGridLayout *>(layout());
    grid->itemAtPosition(3, 0)->widget()->hide();
    grid->setRowStretch(4, 0);
    m_headers->hide();
}

MaskRules MaskRulesDialog::rules() const
{
    return {m_paths->toPlainText().split(u'\n'), m_headers->toPlainText().split(u'\n')};
}

void MaskRulesDialog::validate()
{
    const MaskRules typed = rules();
    const QStringList paths = typed.paths();
    const auto invalid = std::ranges::find_if_not(paths, &MaskRules::isValidPath);
    const bool isValid = invalid == paths.end();
    m_problem->setText(isValid ? QString()
                               : tr("“%1” is not a JSON Pointer (/customer/name) or a JSONPath ($..email).")
                                     .arg(visible(invalid->left(80))));
    m_save->setEnabled(isValid);
    if (isValid && m_sample)
        preview(typed + m_enforced);
}

void MaskRulesDialog::preview(const MaskRules &rules)
{
    m_job.start(
        this,
        [rules, decoder = DisplayMask::decoderFor(), sample = m_sample.value_or(DeadLetter())] {
            constexpr qsizetype longest = 20'000;
            const MaskedMessage masked = maskMessage(rules, sample, decoder);
            QStringList parts{masked.error.left(longest), masktexts::headers(masked.headers).left(longest),
                              masked.payload.isHidden() ? masktexts::whyHidden(masked.payload)
                                                        : masked.payload.text(longest)};
            parts.removeAll(QString());
            return visibleLines(parts.join("\n\n"_L1));
        },
        [this](const QString &text) {
            if (text != m_preview->toPlainText())
                m_preview->setPlainText(text);
        });
}

} // namespace dlo
