// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>
#include <QPainter>
#include <QPalette>
#include <QRectF>
#include <QString>

namespace dlo {

//! The values at the chart's crosshair. All text is plain.
struct DepthTooltip
{
    struct Row
    {
        QString name = {};
        QString value = {};
        std::optional<int> look = std::nullopt; //!< see bandColour()

        void paint(QPainter &painter, const QPalette &palette, QRectF cell) const;
        bool operator==(const Row &) const = default;
    };

    QList<Row> rows = {};

    [[nodiscard]] QString text() const; //!< for screen readers
    //! Beside the crosshair at \a x, in as many columns as it takes to stay within \a area.
    void paint(QPainter &painter, const QPalette &palette, const QRectF &area, double x) const;
};

} // namespace dlo
