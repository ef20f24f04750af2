// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/seriesstyle.h"

#include "views/common/colours.h"

#include <array>

namespace dlo {

QPen seriesPen(int index, const QPalette &palette)
{
    static constexpr std::array<QRgb, 9> onLight{0x0072b2, 0xd55e00, 0x007a5a, 0xc2629c, 0xab8400,
                                                 0x2b2b2b, 0x3d9ad1, 0x5d2f91, 0x858585};
    static constexpr std::array<QRgb, 9> onDark{0x4c9be8, 0xff8c42, 0x2ec4a0, 0xe79ac7, 0xf0e442,
                                                0xf2f2f2, 0xa6e1fa, 0x9d7be8, 0x949494};
    const QColor colour((colours::isDark(palette) ? onDark : onLight)[size_t(index) % onLight.size()]);
    return {colour, 2, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin};
}

} // namespace dlo
