// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/saveplandialog.h"

#include "base/core/errorcode.h"
#include "base/core/job.h"
#include "messages/exchange/letterline.h"
#include "messages/list/manyletters.h"
#include "redrive/plannedletters.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/text/planfiletexts.h"
#include "base/core/typedvalue.h"

#include <QDateTime>
#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QCheckBox>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int mostPlanName = 200;

} // namespace

SavePlanDialog::SavePlanDialog(SavedPlan plan, const QString &folder, QWidget *parent, MessageDecoder decoder)
    : FileWorkDialog(tr("Save plan"), parent)
    , m_plan(std::move(plan))
    , m_decoder(std::move(decoder))
    , m_name(new QLineEdit(m_plan.head.name, this))
    , m_file(namedWidget<QLineEdit>("savePlanFile"_L1, this))
    , m_decrypted(checkBox("savePlanDecrypted"_L1, tr("Include &decrypted payloads"), this))
    , m_replace(checkBox("savePlanReplace"_L1, tr("&Replace the existing file"), this))
    , m_why(wrappedLabel("savePlanWhyNot"_L1, this))
    , m_save(new QPushButton(tr("&Save"), this))
{
    setObjectName("savePlanDialog"_L1);
    build(folder);
    connect(m_file, &QLineEdit::textChanged, this, [this] {
        m_replace->hide(); // it was asked for another name
        m_replace->setChecked(false);
        reflectForm();
    });
    connect(m_name, &QLineEdit::textChanged, this, &SavePlanDialog::reflectForm);
    connect(m_save, &QPushButton::clicked, this, &SavePlanDialog::start);
    connect(this, &FileWorkDialog::workingChanged, this, &SavePlanDialog::reflectForm);
    reflectForm();
    m_name->setFocus();
    resize(560, sizeHint().height());
}

void SavePlanDialog::build(const QString &folder)
{
    m_name->setObjectName("savePlanName"_L1);
    m_name->setPlaceholderText(tr("For example: new currency, ticket 4711"));
    fieldlimit::guard(m_name, mostPlanName);
    m_file->setText(QDir::toNativeSeparators(
        QDir(folder).filePath(u"redrive-%1.plan.jsonl"_s.arg(QDate::currentDate().toString(Qt::ISODate)))));
    m_replace->hide();
    m_save->setObjectName("savePlanSave"_L1);
    m_save->setDefault(true);
    auto *browse = plainButton("savePlanBrowse"_L1, tr("&Browse…"), this);
    connect(browse, &QPushButton::clicked, this, &SavePlanDialog::browse);
    auto *file = new QHBoxLayout;
    file->addWidget(m_file, 1);
    file->addWidget(browse);
    auto *fields = new QFormLayout;
    fields->addRow(tr("&Name:"), m_name);
    fields->addRow(tr("&File:"), file);
    if (auto *label = qobject_cast<QLabel *>(fields->labelForField(file)))
        label->setBuddy(m_file);
    auto *note = new PlainLabel(PlainLabel::Fit::Wrap, this);
    note->setText(
        tr("The file contains the messages, their payloads and the action. In a team folder, others can read it."));
    auto *ofDecrypted = new PlainLabel(PlainLabel::Fit::Wrap, this);
    const auto tell = [this, ofDecrypted](qint64 count) {
        const bool inChange = m_plan.head.hasDecryptedValues();
        ofDecrypted->setText(u"⚠ "_s
                             + (inChange ? planfiletexts::decryptedChange() : planfiletexts::ofDecrypted(count)));
        ofDecrypted->setVisible(inChange || count > 0);
        m_decrypted->setVisible(inChange || count > 0);
    };
    tell(0);
    const auto countDecrypted
        = [all = m_plan.letters] { return qint64(std::ranges::count_if(all, isDecrypted, &DeadLetter::protection)); };
    if (m_plan.letters.size() <= fewLetters)
        tell(countDecrypted());
    else
        onWorker(countDecrypted).then(this, tell);
    form()->addWidget(note);
    form()->addLayout(fields);
    form()->addWidget(ofDecrypted);
    form()->addWidget(m_decrypted);
    form()->addWidget(m_replace);
    form()->addWidget(m_why);
    addButton(m_save);
}

void SavePlanDialog::browse()
{
    auto *dialog = saveFileDialog("savePlanFileDialog"_L1, tr("Save plan"), this);
    dialog->selectFile(typedvalue::unquoted(m_file->text()));
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &name) {
        m_file->setText(QDir::toNativeSeparators(name));
        m_mayReplace = m_file->text();
    });
    dialog->open();
}

QString SavePlanDialog::whyNot() const
{
    if (fieldlimit::exceeds(m_name, mostPlanName))
        return fieldlimit::sentence(mostPlanName);
    return typedvalue::unquoted(m_file->text()).isEmpty() ? tr("Choose a file.") : QString();
}

void SavePlanDialog::reflectForm()
{
    const auto why = whyNot();
    showLine(m_why, why);
    m_save->setEnabled(!isWorking() && why.isEmpty());
    for (QWidget *field : std::initializer_list<QWidget *>{m_name, m_file, m_decrypted, m_replace})
        field->setEnabled(!isWorking());
}

void SavePlanDialog::start()
{
    if (isWorking() || !whyNot().isEmpty())
        return;
    PlanWriting what{.file
                     = QDir::home().absoluteFilePath(QDir::fromNativeSeparators(typedvalue::unquoted(m_file->text()))),
                     .replace = m_replace->isChecked() || m_file->text() == m_mayReplace,
                     .decrypted = m_decrypted->isChecked(),
                     .plan = m_plan,
                     .decoder = m_decoder};
    what.plan.head.name = m_name->text().trimmed();
    what.plan.head.madeAt = QDateTime::currentMSecsSinceEpoch();
    m_mayReplace.clear();
    const auto work = begin(tr("Saving…"), qint64(what.plan.letters.size()));
    onWorker([what = std::move(what), work] {
        return std::pair(writePlan(what, work->stop.get_token(), &work->done), what.file);
    }).then(this, [this](const std::pair<PlanWritten, QString> &result) {
        finish(result.first);
        if (!result.first.error)
            Q_EMIT saved(result.second);
    });
}

void SavePlanDialog::finish(const PlanWritten &written)
{
    auto kind = written.leftOut > 0 ? Banner::Kind::Warning : Banner::Kind::Success;
    if (written.error)
        kind = written.error->kind == ErrorKind::Cancelled ? Banner::Kind::Info : Banner::Kind::Error;
    const bool exists = written.error && written.error->code == ErrorCode::FileExists;
    m_replace->setVisible(exists);
    end(kind, planfiletexts::ofWritten(written));
    if (exists)
        m_replace->setFocus();
}

} // namespace dlo
