// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/decoderssection.h"

#include "base/core/job.h"
#include "session/session.h"
#include "views/common/filefield.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/text/decodersentences.h"
#include "views/common/text/schemafilesentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/dialogparts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDir>
#include <QFormLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

DecodersSection::DecodersSection(const QStringList &queues, std::vector<DecoderId> shown, Session &session)
    : QueueSection(session, tr("Decoders"),
                   tr("The editor, filters, columns and fixes decode each payload in this order. A repaired message is "
                      "encoded again."))
    , m_store(session.client()->decoders())
    , m_shown(std::move(shown))
    , m_queue(new QComboBox)
    , m_steps(new PlainLabel(PlainLabel::Fit::Wrap, this))
    , m_command(namedWidget<QLineEdit>("decodersCommand", nullptr))
    , m_secret(new QCheckBox(tr("&Treat its output as decrypted, and keep it off the disk")))
    , m_schema(new FileField(u"decodersSchema"_s, tr("Schema file"),
                             tr("Schemas (*.proto *.desc *.pb *.binpb *.protoset *.avsc);;All files (*)")))
    , m_type(namedWidget<QLineEdit>("decodersType", nullptr))
    , m_ids(namedWidget<QLineEdit>("decodersSchemaIds", nullptr))
    , m_problem(wrappedLabel("decodersProblem", this))
{
    m_command->setPlaceholderText(tr("A program and its arguments, without a shell"));
    m_ids->setPlaceholderText(tr("Needed if the messages name several"));
    m_type->setPlaceholderText(tr("Needed if the schema has several"));
    m_steps->setAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    std::erase_if(m_shown, [](DecoderId id) { return decoder::nameOf(id).isEmpty(); });
    for (const QString &queue : queues)
        m_queue->addItem(m_queue->count() == 0 ? visible(queue) : tr("Messages from %1").arg(visible(queue)), queue);
    if (m_store->chainOf(queues.last()))
        m_queue->setCurrentIndex(m_queue->count() - 1);

    m_form->addRow(tr("&Queue:"), m_queue);
    m_form->addRow(tr("Decoders:"), buildSteps());
    m_form->addRow(tr("Codec co&mmand:"), m_command);
    m_form->addRow(QString(), m_secret);
    m_form->addRow(tr("Schema &file:"), m_schema);
    m_form->addRow(tr("Message t&ype:"), m_type);
    m_form->addRow(tr("Schema &ID:"), m_ids);
    m_form->addRow(m_problem);
    setFocusProxy(m_queue);
    for (const QLineEdit *field : {m_command, m_type, m_ids})
        connect(field, &QLineEdit::textChanged, this, &DecodersSection::onEdited);
    connect(m_secret, &QCheckBox::toggled, this, &DecodersSection::onEdited);
    connect(m_schema, &FileField::changed, this, &DecodersSection::onEdited);
    connect(m_queue, &QComboBox::currentIndexChanged, this, &DecodersSection::load);
    load();
}

QLayout *DecodersSection::buildSteps()
{
    auto *add = new QPushButton(tr("&Add"), this);
    add->setMenu(new QMenu(add));
    for (const DecoderId id : decoder::allNamed()) {
        auto *action = add->menu()->addAction(sentences::decoderName(id), this, [this, id] {
            m_settings.steps.push_back(id);
            showSteps();
            onEdited();
        });
        action->setObjectName(u"decodersAdd_%1"_s.arg(decoder::nameOf(id)));
    }
    m_remove = new QPushButton(tr("&Remove last"), this);
    connect(m_remove, &QPushButton::clicked, this, [this] {
        m_settings.steps.pop_back();
        showSteps();
        onEdited();
    });
    auto *row = new QHBoxLayout;
    row->addWidget(m_steps, 1);
    for (auto *button : {add, m_remove}) {
        button->setAutoDefault(false);
        row->addWidget(button);
    }
    return row;
}

void DecodersSection::load()
{
    const auto chain = m_store->chainOf(m_queue->currentData().toString());
    m_settings = chain ? chain->settings() : ChainSettings{.steps = m_shown};
    m_command->setText(m_settings.codec.text());
    m_secret->setChecked(m_settings.codec.isSecret);
    m_schema->setFile(m_settings.schema.file);
    m_type->setText(m_settings.schema.type);
    m_ids->setText(m_settings.schema.ids.join(", "_L1));
    showLine(m_problem, chain ? chain->fault() : QString());
    m_isEdited = !chain && !m_shown.empty();
    showSteps();
}

void DecodersSection::showSteps()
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

void DecodersSection::onEdited()
{
    m_isEdited = true;
    Q_EMIT edited();
}

QCoro::Task<QString> DecodersSection::save()
{
    const QPointer self(this);
    const QPointer session(m_session);
    m_settings.codec.words = QProcess::splitCommand(m_command->text());
    m_settings.codec.isSecret = m_secret->isChecked();
    if (m_settings.codec.folder.isEmpty())
        m_settings.codec.folder = QDir::homePath();
    QString problem
        = co_await onWorker([settings = m_settings, store = m_store, queue = m_queue->currentData().toString(),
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
              if (const QString fault = settings.problemToSave(); !fault.isEmpty())
                  return fault;
              const auto saved = store->save(queue, settings);
              return saved ? QString() : tr("Could not save the decoders: %1").arg(saved.error().serverText);
          });
    if (self && problem.isEmpty())
        m_isEdited = false;
    if (session && problem.isEmpty())
        session->reloadDecoders();
    co_return problem;
}

} // namespace dlo
