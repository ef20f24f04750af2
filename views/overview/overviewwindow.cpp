// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewwindow.h"

#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/overview/depth/depthsaver.h"

#include <QAction>
#include <QKeyEvent>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

OverviewWindow::OverviewWindow(QWidget *page)
    : m_page(page)
{
    setObjectName(u"overviewWindow"_s);
    setWindowTitle(tr("Overview – Dead Letter Office"));
    setAttribute(Qt::WA_QuitOnClose, false);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setMinimumSize(480, 320);
    resize(1280, 720);
    QVBoxLayout *layout = innerColumn(this, 0);
    layout->addWidget(page, 1);
    Banner *banner = hiddenBanner("overviewBanner"_L1, this);
    layout->addWidget(banner);
    page->setFocus();

    const auto picture = [this] {
        return Picture{m_page, m_page->size(), windowTitle(), [this](QPainter &painter) { m_page->render(&painter); }};
    };
    auto *saver = new DepthSaver(picture, tr("Save overview as image"), tr("overview", "the name of a file"), this);
    connect(saver, &DepthSaver::saved, banner, &Banner::dismiss);
    connect(saver, &DepthSaver::failed, banner,
            [banner](const sentences::Message &message) { banner->show(Banner::Kind::Error, message); });
    addAction(tr("&Full screen"), Qt::Key_F11, this, &OverviewWindow::toggleFullScreen)
        ->setObjectName(u"overviewFullScreen"_s);
    addAction(tr("&Save as image…"), Qt::CTRL | Qt::Key_S, saver, [saver] {
        saver->ask({});
    })->setObjectName(u"overviewSave"_s);
    addAction(tr("&Close overview"), Qt::CTRL | Qt::Key_W, this, &QWidget::close)->setObjectName(u"overviewClose"_s);
}

void OverviewWindow::toggleFullScreen()
{
    setWindowState(windowState() ^ Qt::WindowFullScreen);
}

void OverviewWindow::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && isFullScreen())
        toggleFullScreen();
    else
        QWidget::keyPressEvent(event);
}

void OverviewWindow::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    QFont scaled = font();
    scaled.setPixelSize(std::max(fontInfo().pixelSize(), std::min(width() / 85, height() / 40)));
    m_page->setFont(scaled);
}

} // namespace dlo
