// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewwindow.h"

#include "core/displaytime.h"
#include "views/common/banner.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/depth/overviewtexts.h"
#include "views/depth/picturefile.h"
#include "views/overview/overviewband.h"
#include "views/overview/overviewcell.h"
#include "views/overview/overviewlayout.h"
#include "views/overview/overviewtile.h"

#include <QAction>
#include <QFileDialog>
#include <QKeyEvent>
#include <QPainter>
#include <QStyle>

#include <cmath>

using namespace Qt::StringLiterals;

namespace dlo {

OverviewWindow::OverviewWindow(Workspace &workspace, QWidget *parent)
    : QWidget(parent, Qt::Window)
    , m_model(workspace)
    , m_banner(hiddenBanner("overviewBanner"_L1, this))
{
    setObjectName(u"overviewWindow"_s);
    setWindowTitle(tr("Overview – Dead Letter Office"));
    setAccessibleName(tr("Overview"));
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setFocusPolicy(Qt::StrongFocus);
    setMinimumSize(480, 320);
    resize(1280, 720);
    addActions();
    connect(&m_model, &OverviewModel::changed, this, &OverviewWindow::reflect);
    connect(DisplayTime::notifier(), &DisplayTime::zoneChanged, this, &OverviewWindow::reflect);
}

void OverviewWindow::addActions()
{
    const auto add = [this](const char *name, const QString &text, const QKeySequence &keys, auto call) {
        auto *action = new QAction(text, this);
        action->setObjectName(QString::fromLatin1(name));
        action->setShortcut(keys);
        connect(action, &QAction::triggered, this, call);
        addAction(action);
    };
    add("overviewFullScreen", tr("&Full screen"), QKeySequence(Qt::Key_F11), &OverviewWindow::toggleFullScreen);
    add("overviewSave", tr("&Save as image…"), QKeySequence(Qt::CTRL | Qt::Key_S), &OverviewWindow::choosePicture);
    add("overviewClose", tr("&Close overview"), QKeySequence(Qt::CTRL | Qt::Key_W), &QWidget::close);
}

void OverviewWindow::toggleFullScreen()
{
    setWindowState(windowState() ^ Qt::WindowFullScreen);
}

void OverviewWindow::choosePicture()
{
    auto *dialog = saveFileDialog(u"overviewPictureDialog"_s, tr("Save overview as image"), this);
    dialog->setNameFilters(picturefile::nameFilters());
    const auto suffix = [dialog] {
        dialog->setDefaultSuffix(dialog->selectedNameFilter().contains("*.svg"_L1) ? u"svg"_s : u"png"_s);
    };
    suffix();
    connect(dialog, &QFileDialog::filterSelected, dialog, suffix);
    connect(dialog, &QFileDialog::fileSelected, this, &OverviewWindow::savePicture);
    dialog->open();
}

void OverviewWindow::savePicture(const QString &file)
{
    m_banner->dismiss(); // it is no part of the picture
    if (const auto saved = picturefile::save(*this, file); !saved) {
        m_banner->show(Banner::Kind::Error,
                       {.what = tr("Could not save the image: %1").arg(saved.error().serverText),
                        .next = tr("Choose another folder or file name.")});
        m_banner->setGeometry(0, height() - m_banner->sizeHint().height(), width(), m_banner->sizeHint().height());
        m_banner->raise();
    }
}

void OverviewWindow::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (focusWidget() == nullptr)
        setFocus(Qt::OtherFocusReason); // and not the first queue, before anybody takes the keyboard
    m_model.setActive(!isMinimized());
}

void OverviewWindow::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    m_model.setActive(false);
}

void OverviewWindow::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::WindowStateChange)
        m_model.setActive(isVisible() && !isMinimized());
    else if (event->type() == QEvent::PaletteChange || event->type() == QEvent::LayoutDirectionChange
             || event->type() == QEvent::FontChange)
        reflect();
}

void OverviewWindow::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    reflect();
}

void OverviewWindow::reflect()
{
    if (!isVisible())
        return;
    ++m_reflected;
    const auto *focused = qobject_cast<WallButton *>(focusWidget());
    const auto *focusedCell = qobject_cast<const OverviewCell *>(focused);
    const auto *focusedTile = focused != nullptr ? qobject_cast<OverviewTile *>(focused->parentWidget()) : nullptr;
    const QString focusedId = focusedTile != nullptr ? focusedTile->profileId() : QString();
    const DepthKey focusedKey = focusedCell != nullptr ? focusedCell->entry().key : DepthKey();

    const auto &connections = m_model.connections();
    const auto isClosed
        = [](const OverviewConnection &connection) { return connection.state == OverviewConnection::State::Closed; };
    const auto closed = int(std::ranges::count_if(connections, isClosed));
    const auto wall = overviewlayout::wall(size(), int(connections.size()) - closed, closed);
    layOutHeadline(wall.headline);
    m_shown.clear();
    std::map<QString, OverviewTile *> before;
    before.swap(m_tiles);
    qsizetype open = 0;
    qsizetype shut = 0;
    for (const OverviewConnection &connection : connections) {
        const auto found = before.find(connection.profileId);
        OverviewTile *tile = found != before.end() ? found->second : nullptr;
        if (tile == nullptr) {
            tile = new OverviewTile(this);
            connect(tile, &OverviewTile::chosen, this, &OverviewWindow::queueChosen);
        } else {
            before.erase(found);
        }
        m_tiles.emplace(connection.profileId, tile);
        place(tile, connection, isClosed(connection) ? wall.closed[shut++] : wall.tiles[open++]);
    }
    for (const auto &[id, tile] : before)
        tile->deleteLater();
    QWidget *previous = nullptr;
    for (WallButton *button : buttons()) {
        if (previous != nullptr)
            setTabOrder(previous, button);
        previous = button;
    }
    if (!focusedId.isEmpty())
        restoreFocus(focusedId, focusedKey, focusedCell == nullptr);
    update();
}

void OverviewWindow::place(OverviewTile *tile, const OverviewConnection &connection, const QRect &where)
{
    tile->show(m_model, connection, QStyle::visualRect(layoutDirection(), rect(), where), overviewlayout::unit(size()));
    m_shown.append(tile);
}

//! Queues change places; who stands on one stays on it.
void OverviewWindow::restoreFocus(const QString &profileId, const DepthKey &key, bool isBand)
{
    const auto found = m_tiles.find(profileId);
    if (found == m_tiles.end())
        return;
    if (isBand)
        return found->second->band()->setFocus(Qt::OtherFocusReason);
    for (OverviewCell *cell : found->second->cells()) {
        if (cell->entry().key.first == key.first)
            return cell->setFocus(Qt::OtherFocusReason);
    }
    found->second->band()->setFocus(Qt::OtherFocusReason);
}

void OverviewWindow::layOutHeadline(const QRect &place)
{
    m_texts.clear();
    m_headline = QStyle::visualRect(layoutDirection(), rect(), place);
    const auto headline = overviewtexts::headline(m_model.connections());
    colours::Pair pair{palette().color(QPalette::Window), palette().color(QPalette::WindowText)};
    if (headline.isTrouble || headline.isCalm)
        pair = colours::state(headline.isTrouble ? colours::State::Warning : colours::State::Success, palette());
    m_headlineGround = pair.background;
    const QColor text = pair.text;
    const int padding = place.height() / 4;
    const int pixels = overviewlayout::linePixels(place.height());
    const QRect inner = place.adjusted(padding, 0, -padding, 0);
    const int clockWidth = qMin(inner.width() / 3, pixels * 6);
    const auto mirrored = [this](const QRect &each) { return QStyle::visualRect(layoutDirection(), rect(), each); };
    const Qt::Alignment begin = isRightToLeft() ? Qt::AlignRight : Qt::AlignLeft;
    const Qt::Alignment end = isRightToLeft() ? Qt::AlignLeft : Qt::AlignRight;
    QFont bold = font();
    bold.setWeight(QFont::DemiBold);
    m_texts.append(WallText::fitted(headline.words, bold, mirrored(inner.adjusted(0, 0, -clockWidth - padding, 0)),
                                    pixels, text, begin));
    // That it goes on says that the figures are of now.
    const QString now = DisplayTime::minute(m_model.now());
    m_texts.append(WallText::fitted(
        {now + u' ' + DisplayTime::zoneName(), now}, font(),
        mirrored(QRect(inner.right() + 1 - clockWidth, inner.top(), clockWidth, inner.height())), pixels, text, end));
    setAccessibleName(tr("Overview") + u" · "_s + headline.words.first());
    if (m_model.connections().empty()) {
        const QRect middle(0, height() * 2 / 5, width(), height() / 6);
        m_texts.append(WallText::fitted(
            {tr("No connections yet. Add one in the main window."), tr("No connections yet")}, font(),
            middle.adjusted(padding, 0, -padding, 0), pixels, palette().color(QPalette::WindowText), Qt::AlignHCenter));
    }
}

QList<WallButton *> OverviewWindow::buttons() const
{
    QList<WallButton *> result;
    for (const OverviewTile *tile : m_shown)
        result.append(tile->buttons());
    return result;
}

//! To the nearest one in that direction; from nowhere to the first.
void OverviewWindow::moveFocus(int key)
{
    const auto all = buttons();
    if (all.isEmpty())
        return;
    auto *from = qobject_cast<WallButton *>(focusWidget());
    if (from == nullptr || !all.contains(from))
        return all.first()->setFocus(Qt::TabFocusReason);
    const auto centre = [this](const QWidget *widget) { return QPointF(widget->mapTo(this, widget->rect().center())); };
    const bool isSideways = key == Qt::Key_Left || key == Qt::Key_Right;
    const int sign = key == Qt::Key_Left || key == Qt::Key_Up ? -1 : 1;
    WallButton *best = nullptr;
    qreal least = 0;
    for (WallButton *button : all) {
        const QPointF way = centre(button) - centre(from);
        const qreal along = sign * (isSideways ? way.x() : way.y());
        const qreal across = std::abs(isSideways ? way.y() : way.x());
        if (button == from || along < 1)
            continue;
        if (const qreal distance = along + 3 * across; best == nullptr || distance < least) {
            best = button;
            least = distance;
        }
    }
    if (best != nullptr)
        best->setFocus(Qt::TabFocusReason);
}

void OverviewWindow::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left:
    case Qt::Key_Right:
    case Qt::Key_Up:
    case Qt::Key_Down:
        return moveFocus(event->key());
    case Qt::Key_Escape:
        if (isFullScreen())
            return toggleFullScreen();
        break;
    default:
        break;
    }
    QWidget::keyPressEvent(event);
}

void OverviewWindow::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), palette().color(QPalette::Window));
    painter.fillRect(m_headline, m_headlineGround);
    for (const WallText &text : std::as_const(m_texts))
        text.paint(painter);
}

} // namespace dlo
