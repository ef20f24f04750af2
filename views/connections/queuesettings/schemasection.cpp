// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/schemasection.h"

#include "messages/diagnosis/assist/fieldprivacy.h"
#include "base/core/savefile.h"
#include "base/core/userfile.h"
#include "base/core/job.h"
#include "payload/schema/jsonschemacheck.h"
#include "session/healthysamples.h"
#include "session/schemastore.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/text/schemafilesentences.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QFileDialog>
#include <QFormLayout>
#include <QGridLayout>
#include <QPushButton>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

std::expected<QByteArray, learnschema::Problem> inferredFrom(const std::vector<QByteArray> &samples)
{
    return learnschema::from(samples, {fieldprivacy::isPublicWord, fieldprivacy::isNamedLikeMap});
}

} // namespace

SchemaSection::SchemaSection(QString queue, const std::optional<QString> &payload, SchemaStore &store, Session &session)
    : QueueSection(session, tr("Schema"), tr("The editor validates this queue's payloads against a JSON Schema."))
    , m_store(store)
    , m_connection(session.profile().id)
    , m_queue(std::move(queue))
    , m_state(wrappedLabel("schemaAttached", this,
                           isAttached() ? tr("A schema is attached.") : tr("No schema is attached.")))
    , m_buttons(new QGridLayout)
    , m_note(wrappedLabel("schemaNote", this))
{
    m_form->addRow(m_state);
    m_form->addRow(m_buttons);
    const auto on
        = [this](const QPushButton *button, auto &&act) { connect(button, &QPushButton::clicked, this, act); };
    QPushButton *attach = addButton("schemaAttach", tr("&Attach from file…"), {});
    on(attach, [this] { chooseFile(tr("Attach JSON Schema"), &SchemaSection::attachFile); });
    on(addButton("schemaLearnFile", tr("Infer from sample &file…"),
                 tr("One JSON payload, an array of payloads or one payload per line")),
       [this] { chooseFile(tr("Infer schema from sample payloads"), &SchemaSection::inferFromFile); });
    QPushButton *fromEditor = addButton("schemaLearnThis", tr("Infer from &this payload"),
                                        tr("The JSON in the editor, unless it was encrypted"));
    fromEditor->setEnabled(payload.has_value());
    on(fromEditor, [this, text = payload.value_or(QString())] { inferFrom({text.toUtf8()}); });
    on(addButton("schemaLearnAccepted", tr("&Infer from accepted payloads"),
                 tr("Use the payloads in the journal that were republished to this queue")),
       [this] { inferFromAccepted(); });
    QPushButton *exportFile = addButton("schemaSave", tr("&Export…"), {});
    exportFile->setEnabled(isAttached());
    on(exportFile, [this] {
        QFileDialog *dialog = saveFileDialog("schemaFileDialog", tr("Save JSON Schema"), this);
        dialog->setDefaultSuffix(u"json"_s);
        connect(dialog, &QFileDialog::fileSelected, this, &SchemaSection::exportTo);
        dialog->open();
    });
    QPushButton *detach = addButton("schemaDetach", tr("&Detach"), {});
    detach->setEnabled(isAttached());
    on(detach, [this] { offer({}, {}); });
    m_form->addRow(m_note);
    setFocusProxy(attach);
}

QPushButton *SchemaSection::addButton(const char *name, const QString &text, const QString &tip)
{
    QPushButton *button = plainButton(name, text, this);
    button->setToolTip(tip);
    const int count = m_buttons->count();
    m_buttons->addWidget(button, count / 2, count % 2);
    return button;
}

bool SchemaSection::isAttached() const
{
    return m_store.has(m_connection, m_queue);
}

void SchemaSection::chooseFile(const QString &title, void (SchemaSection::*use)(const QString &))
{
    auto *dialog
        = openFileDialog("schemaFileDialog", this, title, {}, tr("JSON (*.json *.jsonl *.ndjson);;All files (*)"));
    connect(dialog, &QFileDialog::fileSelected, this, use);
    dialog->open();
}

void SchemaSection::attachFile(const QString &path)
{
    onWorker([path] {
        return schemafile::readJsonSchema(path);
    }).then(this, [this, path](const std::expected<QByteArray, schemafile::Fault> &text) {
        if (text)
            offer(*text, tr("Read %1.").arg(visible(path)));
        else
            m_note->setText(tr("Could not attach the schema. %1").arg(sentences::schemaFileFault(text.error())));
    });
}

void SchemaSection::inferFromFile(const QString &path)
{
    onWorker([path]() -> std::pair<Schema, size_t> {
        const auto text = userfile::read(path, {.limit = schemafile::maxSamples});
        if (!text)
            return {std::unexpected(sentences::schemaFileFault({.place = text.error()})), 0};
        const auto samples = learnschema::samplesIn(*text);
        const auto schema = samples ? inferredFrom(*samples) : std::unexpected(samples.error());
        if (!schema)
            return {std::unexpected(sentences::sampleFileFault(path, schema.error())), 0};
        return {*schema, samples->size()};
    }).then(this, [this](const std::pair<Schema, size_t> &inferred) {
        offerInferred(inferred.first, inferred.second);
    });
}

QCoro::Task<void> SchemaSection::inferFromAccepted()
{
    if (!m_session)
        co_return;
    const QPointer self(this);
    const auto payloads = co_await m_session->acceptedPayloads(m_queue);
    if (!self)
        co_return;
    if (!payloads)
        m_note->setText(errorText(payloads.error()));
    else if (payloads->empty())
        m_note->setText(
            tr("The journal has no payloads that were republished to this queue and accepted. It does not store "
               "payloads that were encrypted."));
    else
        inferFrom(*payloads);
}

void SchemaSection::inferFrom(const std::vector<QByteArray> &samples)
{
    onWorker([samples] {
        return inferredFrom(samples).transform_error(sentences::learningProblem);
    }).then(this, [this, count = samples.size()](const Schema &schema) { offerInferred(schema, count); });
}

void SchemaSection::offerInferred(const Schema &schema, size_t samples)
{
    if (!schema)
        m_note->setText(tr("Could not infer a schema. %1").arg(schema.error()));
    else if (schema->size() > JsonSchemaCheck::maxSchema)
        m_note->setText(tr("The inferred schema is larger than %1 and was not attached.")
                            .arg(sentences::size(JsonSchemaCheck::maxSchema)));
    else
        offer(*schema, tr("Schema inferred from %Ln payload(s).", nullptr, int(samples)));
}

void SchemaSection::offer(const QByteArray &schema, const QString &origin)
{
    m_pending = schema;
    const QString effect = isAttached() ? tr("Saving discards the current schema. To keep it, export it first.")
                                        : tr("Saving attaches it.");
    m_state->setText(QString(origin + u' ' + effect).trimmed());
    m_note->setText({});
    Q_EMIT edited();
}

void SchemaSection::exportTo(const QString &path)
{
    onWorker([path, stored = m_store.fileOf(m_connection, m_queue)] {
        const auto text = userfile::read(stored, {.limit = JsonSchemaCheck::maxSchema, .mayBeEmpty = true});
        if (!text)
            return text.error().reason();
        SaveFile file(path);
        const bool saved = file.open(QIODevice::WriteOnly) && file.write(*text) == text->size() && file.commit();
        return saved ? QString() : file.errorString();
    }).then(this, [this](const QString &problem) {
        m_note->setText(problem.isEmpty() ? tr("Schema saved.")
                                          : tr("Could not save the schema: %1").arg(visible(problem)));
    });
}

QCoro::Task<QString> SchemaSection::save()
{
    const QByteArray schema = m_pending.value_or(QByteArray());
    const auto saved
        = schema.isEmpty() ? m_store.detach(m_connection, m_queue) : m_store.attach(m_connection, m_queue, schema);
    if (!saved)
        co_return tr("Could not save the schema: %1").arg(visible(saved.error().serverText));
    m_pending.reset();
    m_session->healthySamples().reload(m_queue);
    co_return QString();
}

} // namespace dlo
