// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/savefixform.h"

#include "core/errorcode.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/text/changesentences.h"
#include "views/text/visibletext.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>
#include <QCheckBox>

using namespace Qt::StringLiterals;

namespace dlo {

SaveFixForm::SaveFixForm(SavedFix fix, SavedFixes &store, QWidget *parent)
    : QWidget(parent)
    , m_fix(std::move(fix))
    , m_store(&store)
    , m_offerSave(plainButton("fixSave"_L1, tr("Save &fix"), this))
    , m_fields(new QWidget(this))
    , m_name(new QLineEdit(m_fix.name, m_fields))
    , m_decrypted(checkBox("fixDecrypted"_L1, tr("Write its decrypted values to disk"), m_fields))
    , m_replace(checkBox("fixReplace"_L1, tr("Replace the saved fix"), m_fields))
    , m_save(plainButton("fixSaveConfirm"_L1, tr("Save"), m_fields))
    , m_status(wrappedLabel("fixSaveStatus"_L1, this))
{
    m_offerSave->setToolTip(tr("Suggest this fix when the failure cause returns"));
    m_status->hide();
    buildSaveFields();
    hide();

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_fields);
    column->addWidget(m_status);

    connect(m_offerSave, &QPushButton::clicked, this, [this] {
        show();
        m_fields->show();
        m_name->setFocus();
        m_name->selectAll();
        say({});
    });
    updateButtons();
}

void SaveFixForm::buildSaveFields()
{
    m_name->setObjectName("fixName"_L1);
    fieldlimit::guard(m_name, int(SavedFix::longestName));
    m_replace->hide();
    auto *line = new QHBoxLayout(m_fields);
    line->setContentsMargins(0, 0, 0, 0);
    line->addWidget(labelFor(m_name, tr("Name:")));
    line->addWidget(m_name, 1);
    line->addWidget(m_decrypted);
    line->addWidget(m_replace);
    line->addWidget(m_save);
    m_fields->hide();

    connect(m_name, &QLineEdit::textChanged, this, [this] {
        m_replace->setChecked(false); // it was asked for another name
        m_replace->hide();
        updateButtons();
    });
    connect(m_decrypted, &QCheckBox::toggled, this, &SaveFixForm::updateButtons);
    connect(m_name, &QLineEdit::returnPressed, m_save, &QPushButton::click);
    connect(m_save, &QPushButton::clicked, this, [this] { save(); });
}

void SaveFixForm::setChange(const std::optional<Change> &change)
{
    m_isValid = change.has_value();
    if (change) {
        if (*change != m_fix.change)
            say({}); // what was saved is another fix
        m_fix.change = *change;
    }
    updateButtons();
}

void SaveFixForm::updateButtons()
{
    const ChangeSpecification &fix = m_fix.change.specification();
    const bool canSave = m_isValid && !fix.steps.empty();
    m_offerSave->setEnabled(canSave);
    m_decrypted->setVisible(fix.decrypted);
    m_save->setEnabled(canSave && !m_name->text().trimmed().isEmpty() && (!fix.decrypted || m_decrypted->isChecked()));
}

QCoro::Task<void> SaveFixForm::save()
{
    if (!m_store || m_isSaving)
        co_return;
    const QPointer<SaveFixForm> self(this);
    SavedFix fix = m_fix;
    fix.name = m_name->text().trimmed();
    const SaveFixOptions options{.replace = m_replace->isChecked(), .decrypted = m_decrypted->isChecked()};
    m_isSaving = true;
    const auto saved = co_await m_store->save(fix, options);
    if (!self)
        co_return;
    m_isSaving = false;
    m_replace->setChecked(false);
    m_replace->setVisible(!saved && saved.error().code == ErrorCode::FixNameTaken);
    if (saved) {
        m_offerSave->setFocus();
        m_fields->hide();
    }
    say(saved ? tr("Saved as “%1”.").arg(visible(fix.name)) : changesentences::ofSavedFixesError(saved.error()));
}

void SaveFixForm::say(const QString &status)
{
    showLine(m_status, status);
}

} // namespace dlo
