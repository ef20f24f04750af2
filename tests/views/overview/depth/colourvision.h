// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QColor>
#include <QVector3D>

#include <algorithm>
#include <array>
#include <cmath>

namespace dlo::test {

/*! The CIE76 distance of two colours to whoever tells them apart least: people with normal vision, protanopia or
    deuteranopia. The matrices are from Machado, Oliveira and Fernandes (2009). */
inline float leastDistance(const QColor &one, const QColor &other)
{
    using Matrix = std::array<QVector3D, 3>;
    const auto apply = [](const Matrix &rows, const QVector3D &vector) {
        const auto part = [&](size_t row) { return std::clamp(QVector3D::dotProduct(rows.at(row), vector), 0.F, 1.F); };
        return QVector3D(part(0), part(1), part(2));
    };
    const auto lab = [&](const QColor &colour, const Matrix &vision) {
        const auto linear = [](float v) { return v <= 0.04045F ? v / 12.92F : std::pow((v + 0.055F) / 1.055F, 2.4F); };
        const auto curve = [](float v) { return v > 0.008856F ? std::cbrt(v) : 7.787F * v + 16.F / 116; };
        const Matrix toXyz{{{0.4339F, 0.3762F, 0.1899F}, {0.2126F, 0.7152F, 0.0722F}, {0.0177F, 0.1095F, 0.8728F}}};
        const QVector3D xyz
            = apply(toXyz, apply(vision, {linear(colour.redF()), linear(colour.greenF()), linear(colour.blueF())}));
        const float y = curve(xyz.y());
        return QVector3D(116 * y, 500 * (curve(xyz.x()) - y), 200 * (y - curve(xyz.z())));
    };
    const std::array<Matrix, 3> visions{
        {{{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}},
         {{{0.152F, 1.053F, -0.205F}, {0.115F, 0.786F, 0.099F}, {-0.004F, -0.048F, 1.052F}}},
         {{{0.367F, 0.861F, -0.228F}, {0.280F, 0.673F, 0.047F}, {-0.012F, 0.043F, 0.969F}}}}};
    float least = 100;
    for (const Matrix &vision : visions)
        least = std::min(least, lab(one, vision).distanceToPoint(lab(other, vision)));
    return least;
}

} // namespace dlo::test
