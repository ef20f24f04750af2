// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/payload/schemaview.h"

#include "core/userfile.h"
#include "core/workerresult.h"
#include "session/schemastore.h"
#include "session/session.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/text/sentences.h"
#include "views/payload/payloadeditor.h"
#include "views/text/schemafilesentences.h"
#include "views/text/visibletext.h"
#include "json/utf8.h"
#include "views/common/dialogparts.h"
#include "core/savefile.h"

#include <QAction>
#include <QHBoxLayout>
#include <QListWidget>
#include <QLocale>
#include <QMenu>
#include <QToolButton>
#include <QVBoxLayout>
#include <QFileDialog>
#include <QMessageBox>
#include <QPushButton>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

SchemaView::SchemaView(PayloadEditor *editor, QWidget *parent)
    : QWidget(parent)
    , m_editor(editor)
    , m_button(new QToolButton(this))
    , m_state(wrappedLabel("schemaState", this))
    , m_note(wrappedLabel("schemaNote", this))
    , m_showList(new QToolButton(this))
    , m_list(new QListWidget(this))
{
    setObjectName("schemaView"_L1);
    m_button->setObjectName("schemaMenu"_L1);
    m_showList->setObjectName("schemaShowList"_L1);
    m_showList->setCheckable(true);
    m_showList->setChecked(true);
    m_showList->setText(tr("Vi&olations"));
    m_showList->setToolTip(tr("Show schema violations"));
    m_list->setObjectName("schemaPlaces"_L1);
    m_list->setAccessibleName(tr("Schema violations"));
    m_list->setUniformItemSizes(true);
    buildMenu();
    auto *row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_state, 1);
    row->addWidget(m_showList, 0, Qt::AlignTop);
    auto *column = innerColumn(this, 4);
    column->addLayout(row);
    column->addWidget(m_note);
    column->addWidget(m_list);
    const auto go = [this](const QListWidgetItem *item) {
        const auto row_ = size_t(m_list->row(item));
        if (row_ < m_marks.size())
            m_editor->goTo(m_marks[row_].from);
    };
    connect(m_list, &QListWidget::itemActivated, this, go);
    connect(m_list, &QListWidget::itemClicked, this, go);
    connect(m_showList, &QToolButton::toggled, this, &SchemaView::updateState);
    connect(m_editor, &PayloadEditor::composedChanged, this, &SchemaView::checkSoon);
    connect(m_editor, &PayloadEditor::loaded, this, &SchemaView::checkSoon);
    note({});
    updateState();
}

QWidget *SchemaView::menuButton() const
{
    return m_button;
}

void SchemaView::setStore(SchemaStore *store)
{
    if (m_store)
        m_store->disconnect(this);
    m_store = store;
    if (store)
        connect(store, &SchemaStore::changed, this, [this](const QString &connection, const QString &queue) {
            if (connection == m_connection && queue == m_queue)
                reload();
        });
    reload();
}

void SchemaView::setQueue(Session *session, const QString &queue)
{
    const auto connection = session ? session->profile().id : QString();
    m_session = session;
    if (connection == m_connection && queue == m_queue)
        return;
    m_connection = connection;
    m_queue = queue;
    ++m_queueShown;
    note({});
    reload();
}

void SchemaView::setProtection(Protection protection)
{
    const bool other = std::exchange(m_protection, protection) != protection;
    updateState();
    if (other)
        checkSoon();
}

void SchemaView::setEditorShown(bool shown)
{
    if (std::exchange(m_editorShown, shown) != shown)
        checkSoon();
}

//! Reads and compiles the schema of the queue, on a worker.
void SchemaView::reload()
{
    const auto place = ++m_place;
    m_schema.reset();
    m_text.clear();
    m_checking = false;
    setMarks({});
    if (m_store && !m_queue.isEmpty() && m_store->has(m_connection, m_queue)) {
        onWorker([file = m_store->fileOf(m_connection, m_queue)] {
            const auto text = userfile::read(file, {.limit = JsonSchemaCheck::maxSchema, .mayBeEmpty = true});
            if (!text)
                return std::pair(QByteArray(),
                                 Compiled(std::unexpect, JsonSchemaCheck::Trouble{.detail = text.error().reason()}));
            auto compiled = JsonSchemaCheck::compile(*text);
            if (compiled && compiled->checksNothing())
                compiled
                    = std::unexpected(JsonSchemaCheck::Trouble{.code = JsonSchemaCheck::Trouble::Code::ChecksNothing});
            return std::pair(*text, std::move(compiled));
        }).then(this, [this, place](const std::pair<QByteArray, Compiled> &read) {
            if (place != m_place)
                return;
            m_text = read.first;
            m_schema = read.second;
            checkSoon();
        });
    }
    updateState();
}

void SchemaView::checkSoon()
{
    if (!m_schema || !m_schema->has_value() || m_editor->isLoading())
        return updateState();
    if (m_editor->isSteppedBack()) {
        setMarks({});
        return say(tr("Not validated against the schema: the payload is too large for the editor."));
    }
    if (m_protection == Protection::Envelope) { // the schema is about what is in it
        setMarks({});
        return say(tr("Not validated against the schema: the payload is encrypted."));
    }
    if (!m_editorShown) {
        setMarks({});
        return say(tr("Not validated against the schema. Switch to the JSON view to validate."));
    }
    m_again = std::exchange(m_checking, true); // one at a time: a long one must not fill the pool
    if (m_again)
        return;
    const auto text = m_editor->isComposedCurrent() ? m_editor->lastTyped() : m_editor->typedText();
    onWorker([schema = **m_schema, text] {
        const auto bytes = text.toUtf8();
        Checked checked{.report = schema.validate(bytes)};
        if (!checked.report)
            return checked;
        qsizetype byte = 0;
        qsizetype position = 0; // of that byte, in UTF-16 units
        const auto moveTo = [&](qsizetype to) {
            const auto units = utf8::utf16Units(QByteArrayView(bytes).sliced(std::min(byte, to), std::abs(to - byte)));
            position += to < byte ? -units : units;
            byte = to;
            return position;
        };
        for (const auto &violation : checked.report->violations)
            checked.places.push_back(
                {.from = moveTo(violation.offset), .to = moveTo(violation.offset + violation.size)});
        return checked;
    }).then(this, [this, place = m_place](const Checked &checked) {
        if (place != m_place)
            return;
        m_checking = false;
        if (std::exchange(m_again, false) || m_protection == Protection::Envelope || !m_editorShown
            || m_editor->isSteppedBack())
            checkSoon(); // the text is another by now
        else
            take(checked);
    });
}

void SchemaView::take(const Checked &checked)
{
    if (!checked.report) {
        setMarks({});
        return say(sentences::schemaTrouble(checked.report.error()));
    }
    auto marks = checked.places;
    for (size_t i = 0; i < marks.size(); ++i)
        marks[i].message = sentences::schemaViolation(checked.report->violations[i]);
    setMarks(std::move(marks));
    const auto count = int(m_marks.size());
    if (count == 0)
        return say(tr("The payload matches the schema."));
    if (checked.report->more)
        return say(tr("At least %1 schema violations.").arg(QLocale().toString(count)), true);
    say(tr("%Ln schema violation(s).", nullptr, count), true);
}

void SchemaView::setMarks(std::vector<TextProblem> marks)
{
    const bool nothing = marks.empty() && m_marks.empty();
    m_marks = std::move(marks);
    if (nothing)
        return;
    m_list->clear();
    for (const auto &mark : m_marks)
        m_list->addItem(mark.message);
    constexpr int shown = 5; // rows, the rest is scrolled to
    m_list->setFixedHeight(2 * m_list->frameWidth()
                           + std::clamp(m_list->count(), 1, shown) * std::max(1, m_list->sizeHintForRow(0)));
    updateState();
    m_editor->setViolations(m_marks);
    Q_EMIT marksChanged();
}

void SchemaView::say(const QString &text, bool warns)
{
    m_state->setText(text);
    auto own = palette();
    if (warns)
        own.setColor(QPalette::WindowText, colours::state(colours::State::Warning, palette()).text);
    m_state->setPalette(own);
    updateVisible();
}

void SchemaView::note(const QString &text)
{
    showLine(m_note, text);
    updateVisible();
}

void SchemaView::updateVisible()
{
    setVisible(!m_state->text().isEmpty() || !m_note->text().isEmpty() || !m_marks.empty());
}

void SchemaView::updateState()
{
    const bool queue = m_store && !m_queue.isEmpty();
    const bool attached = queue && m_store->has(m_connection, m_queue);
    const bool plain = m_protection == Protection::Plain;
    m_button->setEnabled(queue);
    m_learnThis->setEnabled(queue && plain && m_editorShown && m_editor->base().isJson());
    m_learnThis->setToolTip(
        plain ? tr("Infer a schema from the editor's content")
              : tr("Unavailable: this payload was encrypted, and inferred schemas are written to disk"));
    m_learnAccepted->setEnabled(queue && m_session);
    m_save->setEnabled(!m_text.isEmpty());
    m_detach->setEnabled(attached);
    m_showList->setVisible(!m_marks.empty());
    m_list->setVisible(!m_marks.empty() && m_showList->isChecked());
    if (!attached)
        say({});
    else if (!m_schema)
        say(tr("Loading schema…"));
    else if (!m_schema->has_value())
        say(sentences::schemaTrouble(m_schema->error()), true);
}

QAction *SchemaView::addAction(const char *name, const QString &text, const QString &tip)
{
    auto *action = new QAction(text, this);
    action->setObjectName(QLatin1StringView(name));
    action->setToolTip(tip);
    action->setStatusTip(tip);
    m_button->menu()->addAction(action);
    return action;
}

void SchemaView::buildMenu()
{
    auto *menu = new QMenu(m_button);
    menu->setToolTipsVisible(true);
    m_button->setText(tr("&Schema"));
    m_button->setToolTip(tr("JSON Schema for this queue's payloads"));
    m_button->setPopupMode(QToolButton::InstantPopup);
    m_button->setAutoRaise(true);
    m_button->setMenu(menu);
    auto *fromFile = addAction("schemaAttach", tr("&Attach from file…"),
                               tr("Validate this queue's payloads against a JSON Schema"));
    auto *fromSamples = addAction("schemaLearnFile", tr("Infer from sample &file…"),
                                  tr("One JSON payload, an array of payloads or one payload per line"));
    m_learnThis = addAction("schemaLearnThis", tr("Infer from &this payload"), {});
    m_learnAccepted = addAction("schemaLearnAccepted", tr("&Infer from accepted payloads"),
                                tr("Use the payloads in the journal that were republished to this queue"));
    menu->addSeparator();
    m_save = addAction("schemaSave", tr("&Save schema as…"), tr("Save the attached schema to a file"));
    m_detach = addAction("schemaDetach", tr("&Detach"), tr("Remove the schema from this queue"));
    connect(fromFile, &QAction::triggered, this,
            [this] { openDialog(false, tr("Attach JSON Schema"), &SchemaView::attachFile); });
    connect(fromSamples, &QAction::triggered, this,
            [this] { openDialog(false, tr("Infer schema from sample payloads"), &SchemaView::learnFromFile); });
    connect(m_learnThis, &QAction::triggered, this, &SchemaView::learnFromPayload);
    connect(m_learnAccepted, &QAction::triggered, this, &SchemaView::learnFromAccepted);
    connect(m_save, &QAction::triggered, this,
            [this] { openDialog(true, tr("Save JSON Schema"), &SchemaView::saveTo); });
    connect(m_detach, &QAction::triggered, this, &SchemaView::detach);
}

void SchemaView::openDialog(bool save, const QString &title, void (SchemaView::*then)(const QString &))
{
    auto *dialog = new QFileDialog(this, title, {}, tr("JSON (*.json *.jsonl *.ndjson);;All files (*)"));
    dialog->setObjectName("schemaFileDialog"_L1);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(save ? QFileDialog::AcceptSave : QFileDialog::AcceptOpen);
    dialog->setFileMode(save ? QFileDialog::AnyFile : QFileDialog::ExistingFile);
    if (save)
        dialog->setDefaultSuffix(u"json"_s);
    // Of the queue that was shown when the dialog was opened: of another one it would be a surprise.
    connect(dialog, &QFileDialog::fileSelected, this, [this, then, place = m_queueShown](const QString &path) {
        if (place == m_queueShown)
            (this->*then)(path);
        else
            note(tr("Cancelled: a different queue is now shown."));
    });
    dialog->open();
}

void SchemaView::attachFile(const QString &path)
{
    onWorker([path] {
        return schemafile::readJsonSchema(path);
    }).then(this, [this, place = m_queueShown](const std::expected<QByteArray, schemafile::Fault> &text) {
        if (place != m_queueShown)
            return;
        if (!text)
            return note(tr("Could not attach the schema. %1").arg(sentences::schemaFileFault(text.error())));
        offer(*text, tr("Schema attached to this queue."));
    });
}

void SchemaView::learnFromFile(const QString &path)
{
    struct Learning
    {
        std::optional<FileFault> unread = std::nullopt;
        std::expected<QByteArray, learnschema::Problem> schema = {};
        std::size_t samples = 0;
    };
    onWorker([path] {
        const auto text = userfile::read(path, {.limit = schemafile::maxSamples});
        if (!text)
            return Learning{.unread = text.error()};
        const auto samples = learnschema::samplesIn(*text);
        return samples ? Learning{.schema = learnschema::from(*samples), .samples = samples->size()}
                       : Learning{.schema = std::unexpected(samples.error())};
    }).then(this, [this, path, place = m_queueShown](const Learning &learning) {
        if (place != m_queueShown)
            return;
        if (learning.unread)
            return attachLearned(std::unexpected(sentences::schemaFileFault({.place = *learning.unread})), 0);
        attachLearned(
            learning.schema.transform_error([&](auto &problem) { return sentences::sampleFileFault(path, problem); }),
            learning.samples);
    });
}

void SchemaView::learnFromPayload()
{
    if (m_protection != Protection::Plain)
        return;
    const auto text = m_editor->isComposedCurrent() ? m_editor->lastTyped() : m_editor->typedText();
    learnFrom({text.toUtf8()});
}

QCoro::Task<void> SchemaView::learnFromAccepted()
{
    if (!m_session)
        co_return;
    const QPointer self(this);
    const auto place = m_queueShown;
    const auto payloads = co_await m_session->acceptedPayloads(m_queue);
    if (!self || place != m_queueShown)
        co_return;
    if (!payloads)
        note(sentences::ofError(payloads.error()).what);
    else if (payloads->empty())
        note(tr("The journal has no payloads that were republished to this queue and accepted. It does not store "
                "payloads that were encrypted."));
    else
        learnFrom(*payloads);
}

void SchemaView::learnFrom(const std::vector<QByteArray> &samples)
{
    onWorker([samples] {
        return learnschema::from(samples);
    }).then(this, [this, place = m_queueShown, count = samples.size()](const auto &learned) {
        if (place == m_queueShown)
            attachLearned(learned.transform_error(sentences::learningProblem), count);
    });
}

void SchemaView::attachLearned(const std::expected<QByteArray, QString> &text, std::size_t samples)
{
    if (!text)
        return note(tr("Could not infer a schema. %1").arg(text.error()));
    offer(*text, tr("Schema inferred from %Ln payload(s) and attached to this queue.", nullptr, int(samples)));
}

void SchemaView::offer(const QByteArray &text, const QString &done)
{
    if (text.size() > JsonSchemaCheck::maxSchema)
        return note(tr("The inferred schema is larger than %1 and was not attached.")
                        .arg(sentences::size(JsonSchemaCheck::maxSchema)));
    if (m_store && m_store->has(m_connection, m_queue) && text != m_text)
        askToReplace(text, done);
    else
        attach(text, done);
}

void SchemaView::askToReplace(const QByteArray &text, const QString &done)
{
    auto *box
        = new QMessageBox(QMessageBox::Question, tr("Replace schema"),
                          tr("Replace the schema attached to %1?").arg(visible(m_queue)), QMessageBox::Cancel, this);
    box->setObjectName("schemaReplace"_L1);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setInformativeText(tr("The current schema will be discarded. To keep it, save it first."));
    auto *replace = box->addButton(tr("&Replace"), QMessageBox::DestructiveRole);
    replace->setObjectName("schemaReplaceNow"_L1);
    box->setDefaultButton(QMessageBox::Cancel);
    connect(replace, &QPushButton::clicked, this, [this, text, done, place = m_queueShown] {
        if (place == m_queueShown)
            attach(text, done);
    });
    box->open();
}

void SchemaView::attach(const QByteArray &text, const QString &done)
{
    if (!m_store || m_queue.isEmpty())
        return;
    const auto attached = m_store->attach(m_connection, m_queue, text);
    note(attached ? done : tr("Could not store the schema: %1").arg(visible(attached.error().serverText)));
}

void SchemaView::saveTo(const QString &path)
{
    SaveFile file(path);
    const bool saved = file.open(QIODevice::WriteOnly) && file.write(m_text) == m_text.size() && file.commit();
    note(saved ? tr("Schema saved.") : tr("Could not save the schema: %1").arg(visible(file.errorString())));
}

void SchemaView::detach()
{
    if (!m_store)
        return;
    const auto detached = m_store->detach(m_connection, m_queue);
    note(detached ? tr("Schema detached. This queue's payloads are no longer validated.")
                  : tr("Could not detach the schema: %1").arg(visible(detached.error().serverText)));
}

} // namespace dlo
