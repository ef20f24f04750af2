// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QCoreApplication>

#include <optional>

namespace dlo {

//! One kind of private data, or one place that holds it.
struct MaskRule
{
    Q_DECLARE_TR_FUNCTIONS(MaskRule)
public:
    enum class Kind : std::uint8_t
    {
        // Recognised by their form, or by the name beside them.
        Email,
        Card,
        Secret,
        Phone,
        Iban,
        IpAddress,
        Personal, //!< see privatedata::looksPersonal()
                  // These have a name.
        Field,
        Header
    };
    Kind kind = Kind::Field;
    QString name = {};

    [[nodiscard]] bool isPattern() const { return kind < Kind::Field; }
    //! As files store it: "pattern:email", "header:NAME" or a path.
    [[nodiscard]] QString id() const;
    [[nodiscard]] static MaskRule ofId(const QString &id);
    [[nodiscard]] QString title() const; //!< untrusted text

    auto operator<=>(const MaskRule &) const = default;
};

} // namespace dlo
