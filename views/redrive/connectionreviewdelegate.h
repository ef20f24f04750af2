// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStyledItemDelegate>

namespace dlo {

//! Paints a connection of the CombinedReviewDialog: its name, environment and count above the result of its dry run.
class ConnectionReviewDelegate final : public QStyledItemDelegate
{
public:
    enum Role : std::uint16_t
    {
        EnvironmentRole = Qt::UserRole, //!< an Environment as int; invalid: unknown
        CountRole,
        VerdictRole,
        ToneRole, //!< a pill::Tone as int
        DetailRole
    };

    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;
    //! The same for every state, so that no row moves when a dry run ends.
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override;
};

} // namespace dlo
