// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/dumpformat.h"

#include <QCoreApplication>

#include <optional>

namespace dlo {

//! What a file to import holds. A value.
struct ImportFormat
{
    Q_DECLARE_TR_FUNCTIONS(ImportFormat)
public:
    enum class Kind : std::uint8_t
    {
        Export, //!< an export file, or its message lines alone
        PayloadLines,
        PayloadArray,
        Dump,
    };
    Kind kind = Kind::Export;
    const DumpFormat *dump = nullptr; //!< with Kind::Dump

    bool operator==(const ImportFormat &) const = default;

    [[nodiscard]] QString id() const; //!< for `import --format` and its JSON output
    [[nodiscard]] QString name() const;
    [[nodiscard]] static std::vector<ImportFormat> all();
    [[nodiscard]] static std::optional<ImportFormat> withId(const QString &id);
    //! The format that wraps a payload as \a record does. Nothing: it is a payload, or no JSON.
    [[nodiscard]] static std::optional<ImportFormat> ofEnvelope(QByteArrayView record);
};

} // namespace dlo
