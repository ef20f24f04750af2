// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/schemaview.h"

#include "base/core/userfile.h"
#include "session/schemastore.h"
#include "views/common/colours.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/text/sentences.h"
#include "views/editor/payload/payloadeditor.h"
#include "base/json/utf8.h"
#include "views/common/dialogparts.h"
#include "views/editor/text/problems.h"

#include <QHBoxLayout>
#include <QListWidget>
#include <QLocale>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

SchemaView::SchemaView(PayloadEditor *editor, QWidget *parent)
    : QWidget(parent)
    , m_editor(editor)
    , m_state(wrappedLabel("schemaState", this))
    , m_showList(toolButton("schemaShowList"_L1, tr("Vi&olations"), this))
    , m_list(namedWidget<QListWidget>("schemaPlaces", tr("Schema violations"), this))
{
    setObjectName("schemaView"_L1);
    m_showList->setCheckable(true);
    m_showList->setChecked(true);
    m_showList->setToolTip(tr("Show schema violations"));
    m_list->setUniformItemSizes(true);
    auto *row = nestedRow(8);
    row->addWidget(m_state, 1);
    row->addWidget(m_showList, 0, Qt::AlignTop);
    auto *column = innerColumn(this, 4);
    column->addLayout(row);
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
    updateState();
}

std::optional<QString> SchemaView::sample() const
{
    if (m_protection != Protection::Plain || !m_editorShown || !m_editor->base().isJson())
        return std::nullopt;
    return m_editor->isComposedCurrent() ? m_editor->lastTyped() : m_editor->typedText();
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

void SchemaView::setQueue(const QString &connection, const QString &queue)
{
    if (connection == m_connection && queue == m_queue)
        return;
    m_connection = connection;
    m_queue = queue;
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
    m_schema.reset();
    m_checking.cancel();
    m_compiling.cancel();
    setMarks({});
    if (m_store && !m_queue.isEmpty() && m_store->has(m_connection, m_queue)) {
        const auto compile = [file = m_store->fileOf(m_connection, m_queue)] {
            const auto text = userfile::read(file, {.limit = JsonSchemaCheck::maxSchema, .mayBeEmpty = true});
            if (!text)
                return Compiled(std::unexpect, JsonSchemaCheck::Trouble{.detail = text.error().reason()});
            auto compiled = JsonSchemaCheck::compile(*text);
            if (compiled && compiled->checksNothing())
                compiled
                    = std::unexpected(JsonSchemaCheck::Trouble{.code = JsonSchemaCheck::Trouble::Code::ChecksNothing});
            return compiled;
        };
        m_compiling.start(this, compile, [this](const Compiled &schema) {
            m_schema = schema;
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
    m_again = m_checking.isRunning(); // one at a time: a long one must not fill the pool
    if (m_again)
        return;
    const auto text = m_editor->isComposedCurrent() ? m_editor->lastTyped() : m_editor->typedText();
    const auto check = [schema = **m_schema, text] {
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
    };
    m_checking.start(this, check, [this](const Checked &checked) {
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
    m_editor->problems()->setViolations(m_marks);
}

void SchemaView::say(const QString &text, bool warns)
{
    m_state->setText(text);
    setTextColour(m_state, warns ? colours::state(colours::State::Warning, palette()).text : palette().text().color());
    setVisible(!text.isEmpty() || !m_marks.empty());
}

void SchemaView::updateState()
{
    const bool attached = m_store && !m_queue.isEmpty() && m_store->has(m_connection, m_queue);
    m_showList->setVisible(!m_marks.empty());
    m_list->setVisible(!m_marks.empty() && m_showList->isChecked());
    if (!attached)
        say({});
    else if (!m_schema)
        say(tr("Loading schema…"));
    else if (!m_schema->has_value())
        say(sentences::schemaTrouble(m_schema->error()), true);
}

} // namespace dlo
