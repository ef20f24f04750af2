// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "brokers/values.h"
#include "payload/schema/jsonschemacheck.h"
#include "views/editor/text/problems.h"

#include <QPointer>
#include <QWidget>

#include <expected>
#include <vector>

class QListWidget;
class QToolButton;

namespace dlo {

class PayloadEditor;
class PlainLabel;
class SchemaStore;

/*! The line below the editor that says whether the payload fits the schema attached to its queue, with a list of the
   violations. Hidden without a schema. Checks on a worker after each validation of the editor. */
class SchemaView : public QWidget
{
    Q_OBJECT
public:
    explicit SchemaView(PayloadEditor *editor, QWidget *parent = nullptr);

    void setStore(SchemaStore *store); //!< not owned; null: no schemas
    void setQueue(const QString &connection, const QString &queue); //!< of the shown message; empty: none
    void setProtection(Protection protection);
    //! The editor shows the text that is edited; otherwise it is some other view, and nothing is checked.
    void setEditorShown(bool shown);

    //! The JSON in the editor, unless it was encrypted: a schema inferred from it would be written to disk.
    [[nodiscard]] std::optional<QString> sample() const;
    [[nodiscard]] const std::vector<TextProblem> &marks() const { return m_marks; }

private:
    using Compiled = std::expected<JsonSchemaCheck, JsonSchemaCheck::Trouble>;
    struct Checked
    {
        std::expected<JsonSchemaCheck::Report, JsonSchemaCheck::Trouble> report = {};
        std::vector<TextProblem> places = {}; //!< one for each violation, without its message
    };
    void reload();
    void checkSoon();
    void take(const Checked &checked);
    void setMarks(std::vector<TextProblem> marks);
    void say(const QString &text, bool warns = false);
    void updateState();

    PayloadEditor *m_editor;
    PlainLabel *m_state;
    QToolButton *m_showList;
    QListWidget *m_list;
    QPointer<SchemaStore> m_store;
    QString m_connection;
    QString m_queue;
    Protection m_protection = Protection::Plain;
    bool m_editorShown = true;
    std::optional<Compiled> m_schema;
    std::vector<TextProblem> m_marks;
    LatestJob<Compiled> m_compiling;
    LatestJob<Checked> m_checking;
    bool m_again = false;
};

} // namespace dlo
