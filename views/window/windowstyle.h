// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QProxyStyle>

class QStyleOptionHeaderV2;
class QStyleOptionSpinBox;
class QStyleOptionToolButton;

namespace dlo {

/*! Fusion with the palettes of theme.h, the spacing of style.h and flat controls. Standard icons are replaced by line
   icons, which follow the palette and do not load the desktop's icon theme. For QApplication::setStyle(). GUI thread.
 */
class WindowStyle : public QProxyStyle
{
    Q_OBJECT
public:
    WindowStyle();

    QIcon standardIcon(StandardPixmap which, const QStyleOption *option, const QWidget *widget) const override;
    int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                  QStyleHintReturn *data) const override;
    void drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                     const QWidget *widget) const override;
    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                            const QWidget *widget) const override;
    int pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const override;
    QSize sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                           const QWidget *widget) const override;
    QRect subElementRect(SubElement element, const QStyleOption *option, const QWidget *widget) const override;
    QRect subControlRect(ComplexControl control, const QStyleOptionComplex *option, SubControl part,
                         const QWidget *widget) const override;
    using QProxyStyle::polish;
    void polish(QPalette &palette) override;
    void polish(QWidget *widget) override;

private:
    void drawSpinBox(const QStyleOptionSpinBox &box, QPainter *painter, const QWidget *widget) const;
    void drawMenuButton(QStyleOptionToolButton button, QPainter *painter, const QWidget *widget) const;
    void drawHeader(const QStyleOptionHeaderV2 &header, QPainter *painter, const QWidget *widget) const;
};

} // namespace dlo
