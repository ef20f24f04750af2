// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewtile.h"

#include "views/common/colours.h"
#include "views/overview/overviewband.h"
#include "views/overview/overviewcell.h"
#include "views/overview/overviewlayout.h"
#include "views/depth/overviewtexts.h"

#include <QEvent>
#include <QPainter>
#include <QStyle>

namespace dlo {

namespace {

using ConnectionState = OverviewConnection::State;

QRect line(const QRect &body, int top, int height)
{
    return {body.left(), top, body.width(), height};
}

} // namespace

OverviewTile::OverviewTile(QWidget *parent)
    : QWidget(parent)
    , m_band(new OverviewBand(this))
{
    connect(m_band, &QPushButton::clicked, this, [this] { Q_EMIT chosen(m_connection.profileId, {}, {}); });
}

QRect OverviewTile::mirrored(const QRect &rectangle) const
{
    return QStyle::visualRect(layoutDirection(), rect(), rectangle);
}

OverviewCell *OverviewTile::addCell()
{
    auto *cell = new OverviewCell(this);
    connect(cell, &QPushButton::clicked, this,
            [this, cell] { Q_EMIT chosen(m_connection.profileId, cell->entry().key.first, cell->entry().key.second); });
    m_cells.append(cell);
    return cell;
}

void OverviewTile::show(const OverviewModel &model, const OverviewConnection &connection, const QRect &place, int whole)
{
    m_connection = connection;
    setGeometry(place);
    const bool isClosed = connection.state == ConnectionState::Closed;
    m_now = model.now();
    const bool hasNotice = !overviewtexts::notice(connection, m_now).isEmpty();
    const auto parts = overviewlayout::tile(place.size(), whole, int(connection.entries.size()), hasNotice);
    m_notice = parts.notice;
    m_footer = parts.footer;
    m_body = parts.body;
    m_shown = isClosed ? 0 : int(parts.cells.size());
    const QString spoken = overviewtexts::spoken(connection, m_shown, m_now);
    m_band->setGeometry(mirrored(isClosed ? rect() : parts.band));
    m_band->show(connection, spoken);
    if (accessibleName() != spoken)
        setAccessibleName(spoken);
    showCells(model, isClosed ? QList<QRect>() : parts.cells);
    layOutTexts(m_now);
    update();
    setVisible(true);
}

void OverviewTile::showCells(const OverviewModel &model, const QList<QRect> &places)
{
    for (qsizetype i = 0; i < places.size(); ++i) {
        OverviewCell *cell = i < m_cells.size() ? m_cells[i] : addCell();
        const OverviewEntry &entry = m_connection.entries[size_t(i)];
        cell->setGeometry(mirrored(places[i]));
        cell->show(entry, model.runs(m_connection.profileId, entry.key, places[i].width() / 2), m_now,
                   m_connection.isOld());
    }
    for (qsizetype i = places.size(); i < m_cells.size(); ++i)
        m_cells[i]->hide();
}

void OverviewTile::layOutTexts(EpochMs now)
{
    m_texts.clear();
    m_mark = {};
    if (m_connection.state == ConnectionState::Closed)
        return;
    const int inset = m_notice.height() / 2;
    if (!m_notice.isEmpty()) {
        QFont bold = font();
        bold.setWeight(QFont::DemiBold);
        const auto state
            = m_connection.state == ConnectionState::Connecting ? colours::State::Info : colours::State::Warning;
        m_texts.append(WallText::fitted(
            overviewtexts::notice(m_connection, now), bold, mirrored(m_notice.adjusted(inset, 0, -inset, 0)),
            overviewlayout::linePixels(m_notice.height()), colours::state(state, palette()).text,
            isRightToLeft() ? Qt::AlignRight : Qt::AlignLeft));
    }
    if (const QStringList rest = overviewtexts::rest(m_connection, m_shown); !rest.isEmpty()) {
        m_texts.append(WallText::fitted(rest, font(), mirrored(m_footer), overviewlayout::linePixels(m_footer.height()),
                                        colours::muted(palette()), isRightToLeft() ? Qt::AlignRight : Qt::AlignLeft));
    }
    const QStringList empty = overviewtexts::emptiness(m_connection);
    if (m_shown > 0 || empty.isEmpty())
        return;
    // A mark, a line that says it and one about it, in the middle.
    const int unit = qMin(m_body.height() / 8, m_body.width() / 9);
    const int top = m_body.center().y() - 3 * unit;
    if (m_connection.isCalm())
        m_mark = QRectF(m_body.center().x() - 1.3 * unit, top, 2.6 * unit, 2.6 * unit);
    QFont bold = font();
    bold.setWeight(QFont::DemiBold);
    m_texts.append(WallText::fitted({empty.first()}, bold, line(m_body, top + 3 * unit, unit * 3 / 2), unit,
                                    palette().color(QPalette::WindowText), Qt::AlignHCenter));
    m_texts.append(WallText::fitted({empty.last()}, font(), line(m_body, top + unit * 9 / 2, unit), unit * 3 / 5,
                                    colours::muted(palette()), Qt::AlignHCenter));
}

QList<WallButton *> OverviewTile::buttons() const
{
    QList<WallButton *> result{m_band};
    for (OverviewCell *cell : cells())
        result.append(cell);
    return result;
}

QList<OverviewCell *> OverviewTile::cells() const
{
    return m_cells.first(m_shown);
}

void OverviewTile::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange) {
        layOutTexts(m_now);
        update();
    }
}

void OverviewTile::paintEvent(QPaintEvent * /*event*/)
{
    if (m_connection.state == ConnectionState::Closed)
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), palette().color(QPalette::AlternateBase));
    if (!m_notice.isEmpty()) {
        const auto state
            = m_connection.state == ConnectionState::Connecting ? colours::State::Info : colours::State::Warning;
        painter.fillRect(mirrored(m_notice), colours::state(state, palette()).background);
    }
    for (const WallText &text : std::as_const(m_texts))
        text.paint(painter);
    if (!m_mark.isEmpty()) {
        const qreal size = m_mark.width();
        painter.setPen(Qt::NoPen);
        painter.setBrush(colours::accent(colours::State::Success, palette()));
        painter.drawEllipse(m_mark);
        painter.setPen(QPen(palette().color(QPalette::Base), size / 9, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.drawPolyline(QPolygonF{m_mark.topLeft() + QPointF(0.28, 0.53) * size,
                                       m_mark.topLeft() + QPointF(0.44, 0.68) * size,
                                       m_mark.topLeft() + QPointF(0.73, 0.36) * size});
    }
    // Production stands out by its frame too.
    const bool isProduction = m_connection.profile.environment == Environment::Production;
    const int thick = isProduction ? qMax(3, m_band->height() / 10) : 1;
    const QColor frame = isProduction ? colours::environment(Environment::Production, palette()).background
                                      : palette().color(QPalette::Mid);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(frame, thick, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin));
    painter.drawRect(QRectF(rect()).adjusted(thick / 2.0, thick / 2.0, -thick / 2.0, -thick / 2.0));
}

} // namespace dlo
