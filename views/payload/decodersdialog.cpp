// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/payload/decodersdialog.h"

#include "core/workerresult.h"
#include "views/common/filefield.h"
#include "views/common/plainlabel.h"
#include "views/text/decodersentences.h"
#include "views/text/schemafilesentences.h"
#include "views/text/visibletext.h"
#include "views/common/dialogparts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFormLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

DecodersDialog::DecodersDialog(std::shared_ptr<QueueDecoders> store, const QStringList &queues,
                               std::vector<DecoderId> shown, QWidget *parent)
    : QDialog(parent)
    , m_store(std::move(store))
    , m_shown(std::move(shown))
    , m_queue(new QComboBox)
    , m_steps(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_command(new QLineEdit)
    , m_secret(new QCheckBox(tr("&Treat its output as decrypted, and keep it off the disk")))
    , m_schema(new FileField(u"decodersSchema"_s, tr("Schema file"),
                             tr("Schemas (*.proto *.desc *.pb *.binpb *.protoset *.avsc);;All files (*)")))
    , m_type(new QLineEdit)
    , m_ids(new QLineEdit)
    , m_problem(wrappedLabel("decodersProblem", this))
{
    setObjectName("decodersDialog"_L1);
    setWindowTitle(tr("Queue decoders"));
    setAttribute(Qt::WA_DeleteOnClose);
    m_command->setObjectName("decodersCommand"_L1);
    m_command->setPlaceholderText(tr("A program and its arguments, without a shell"));
    m_ids->setObjectName("decodersSchemaIds"_L1);
    m_ids->setPlaceholderText(tr("Needed if the messages name several"));
    m_type->setObjectName("decodersType"_L1);
    m_type->setPlaceholderText(tr("Needed if the schema has several"));
    m_steps->setAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    std::erase_if(m_shown, [](DecoderId id) { return decoder::nameOf(id).isEmpty(); });
    for (const QString &queue : queues)
        m_queue->addItem(m_queue->count() == 0 ? visible(queue) : tr("Messages from %1").arg(visible(queue)), queue);
    if (m_store->chainOf(queues.last()))
        m_queue->setCurrentIndex(m_queue->count() - 1);

    auto *about = new PlainLabel(PlainLabel::Fit::Wrap, this);
    about->setText(tr("The editor, filters, columns and fixes decode each payload in this order. A repaired message is "
                      "encoded again."));
    auto *column = new QVBoxLayout(this);
    column->addWidget(about);
    auto *form = new QFormLayout;
    column->addLayout(form);
    form->addRow(tr("&Queue:"), m_queue);
    form->addRow(tr("Decoders:"), buildSteps());
    form->addRow(tr("Codec co&mmand:"), m_command);
    form->addRow(QString(), m_secret);
    form->addRow(tr("Schema &file:"), m_schema);
    form->addRow(tr("Message t&ype:"), m_type);
    form->addRow(tr("Schema &ID:"), m_ids);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel, this);
    column->addWidget(m_problem, 1);
    column->addWidget(buttons);
    buttons->button(QDialogButtonBox::Save)->setObjectName("decodersSave"_L1);
    buttons->button(QDialogButtonBox::Save)->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &DecodersDialog::save);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_queue, &QComboBox::currentIndexChanged, this, &DecodersDialog::load);
    load();
    resize(640, 320);
}

QLayout *DecodersDialog::buildSteps()
{
    auto *add = new QPushButton(tr("&Add"), this);
    add->setMenu(new QMenu(add));
    for (const DecoderId id : decoder::allNamed()) {
        auto *action = add->menu()->addAction(sentences::decoderName(id), this, [this, id] {
            m_settings.steps.push_back(id);
            showSteps();
        });
        action->setObjectName(u"decodersAdd_%1"_s.arg(decoder::nameOf(id)));
    }
    m_remove = new QPushButton(tr("&Remove last"), this);
    connect(m_remove, &QPushButton::clicked, this, [this] {
        m_settings.steps.pop_back();
        showSteps();
    });
    auto *row = new QHBoxLayout;
    row->addWidget(m_steps, 1);
    for (auto *button : {add, m_remove}) {
        button->setAutoDefault(false);
        row->addWidget(button);
    }
    return row;
}

void DecodersDialog::load()
{
    const auto chain = m_store->chainOf(m_queue->currentData().toString());
    m_settings = chain ? chain->settings() : ChainSettings{.steps = m_shown};
    m_command->setText(m_settings.codec.text());
    m_secret->setChecked(m_settings.codec.isSecret);
    m_schema->setFile(m_settings.schema.file);
    m_type->setText(m_settings.schema.type);
    m_ids->setText(m_settings.schema.ids.join(", "_L1));
    m_problem->setText(chain ? chain->fault() : QString());
    showSteps();
}

void DecodersDialog::showSteps()
{
    QStringList names;
    std::ranges::transform(m_settings.steps, std::back_inserter(names), sentences::decoderName);
    m_steps->setText(names.isEmpty() ? tr("None") : names.join(u" › "));
    m_remove->setEnabled(!names.isEmpty());
    m_command->setEnabled(m_settings.has(DecoderId::Codec));
    m_secret->setEnabled(m_settings.has(DecoderId::Codec));
    m_schema->setEnabled(m_settings.has(DecoderId::LocalSchema));
    m_type->setEnabled(m_settings.has(DecoderId::LocalSchema));
    m_ids->setEnabled(m_type->isEnabled());
}

void DecodersDialog::save()
{
    m_settings.codec.words = QProcess::splitCommand(m_command->text());
    m_settings.codec.isSecret = m_secret->isChecked();
    if (m_settings.codec.folder.isEmpty())
        m_settings.codec.folder = QDir::homePath();
    setEnabled(false);
    onWorker([settings = m_settings, store = m_store, queue = m_queue->currentData().toString(),
              file = m_schema->file(), type = m_type->text().trimmed(), ids = m_ids->text()] mutable {
        // The stored copy stays if its file has gone.
        if (settings.has(DecoderId::LocalSchema)
            && (file != settings.schema.file || type != settings.schema.type || QFileInfo::exists(file))) {
            const auto schema = LocalSchema::read(file, type);
            if (!schema)
                return sentences::schemaFileFault(schema.error());
            settings.schema = *schema;
        }
        settings.schema.setIds(ids);
        if (const QString problem = settings.problemToSave(); !problem.isEmpty())
            return problem;
        const auto saved = store->save(queue, settings);
        return saved ? QString() : tr("Could not save the decoders: %1").arg(saved.error().serverText);
    }).then(this, [this](const QString &problem) {
        setEnabled(true);
        m_problem->setText(problem);
        if (problem.isEmpty())
            accept();
    });
}

} // namespace dlo
