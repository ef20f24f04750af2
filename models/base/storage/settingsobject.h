// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/userfile.h"
#include "base/json/jsonindex.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonObject>

namespace dlo {

//! The JSON object of a settings file, which people also edit by hand. It knows where its entries are in the file.
class SettingsObject
{
    Q_DECLARE_TR_FUNCTIONS(SettingsObject)
public:
    [[nodiscard]] static std::expected<SettingsObject, FileFault> of(const QString &file, JsonIndex index);

    [[nodiscard]] const QJsonObject &object() const { return m_object; }
    [[nodiscard]] const QByteArray &text() const { return m_index.text(); }
    //! The member \a name, which must be an array.
    [[nodiscard]] std::expected<QJsonArray, FileFault> list(QLatin1StringView name) const;
    //! A fault at the member \a name, or at its element \a entry. If there is none, at the enclosing value.
    [[nodiscard]] FileFault fault(const QString &sentence, QLatin1StringView name, qsizetype entry = -1) const;

    //! The first member, at any depth, whose name occurs twice in its object. object() has only the last value.
    [[nodiscard]] std::optional<FileFault> duplicateMember() const;

    //! Names each of \a names that is not \a known, with a suggestion. Empty if there is none.
    [[nodiscard]] static QString unknownMembers(const QStringList &names, const QStringList &known);

private:
    QString m_file;
    JsonIndex m_index;
    QJsonObject m_object;
};

} // namespace dlo
