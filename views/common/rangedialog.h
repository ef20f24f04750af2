// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>

#include <optional>

class QCheckBox;
class QDateTimeEdit;
class QFormLayout;

namespace dlo {

//! Asks for the ends of a time range, in the display time zone. Deletes itself when closed.
class RangeDialog final : public QDialog
{
    Q_OBJECT
public:
    RangeDialog(std::optional<qint64> from, std::optional<qint64> to, QWidget *parent);

    [[nodiscard]] std::optional<qint64> since() const { return m_since.value(); }
    [[nodiscard]] std::optional<qint64> until() const { return m_until.value(); }

private:
    struct Bound
    {
        QCheckBox *used = nullptr;
        QDateTimeEdit *time = nullptr;
        [[nodiscard]] std::optional<qint64> value() const;
    };
    Bound addBound(QFormLayout *form, const QString &name, const QString &title, qint64 at, bool used);

    Bound m_since;
    Bound m_until;
};

} // namespace dlo
