// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/connections/queuesettings/queuesection.h"

#include <expected>
#include <optional>

class QGridLayout;
class QPushButton;

namespace dlo {

class PlainLabel;
class SchemaStore;

//! Attaches, infers, exports and detaches the JSON Schema of a queue.
class SchemaSection final : public QueueSection
{
    Q_OBJECT
public:
    //! \a payload: the JSON in the editor, if a schema may be inferred from it.
    SchemaSection(QString queue, const std::optional<QString> &payload, SchemaStore &store, Session &session);

    [[nodiscard]] bool isChanged() const override { return m_pending.has_value(); }
    [[nodiscard]] bool isRisky() const override { return isChanged() && isAttached(); }
    QCoro::Task<QString> save() override;

private:
    using Schema = std::expected<QByteArray, QString>;

    QPushButton *addButton(const char *name, const QString &text, const QString &tip);
    void chooseFile(const QString &title, void (SchemaSection::*use)(const QString &));
    void attachFile(const QString &path);
    void inferFromFile(const QString &path);
    QCoro::Task<void> inferFromAccepted();
    void inferFrom(const std::vector<QByteArray> &samples);
    void offerInferred(const Schema &schema, size_t samples);
    void offer(const QByteArray &schema, const QString &origin);
    void exportTo(const QString &path);
    [[nodiscard]] bool isAttached() const;

    SchemaStore &m_store;
    QString m_connection;
    QString m_queue;
    std::optional<QByteArray> m_pending; //!< empty: detach
    PlainLabel *m_state;
    QGridLayout *m_buttons;
    PlainLabel *m_note;
};

} // namespace dlo
