// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewwindow.h"

#include "views/common/banner.h"
#include "views/common/dialogparts.h"
#include "views/overview/picturefile.h"

#include <QAction>
#include <QFileDialog>
#include <QKeyEvent>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

OverviewWindow::OverviewWindow(QWidget *page)
    : m_page(page)
    , m_banner(hiddenBanner("overviewBanner"_L1, this))
{
    setObjectName(u"overviewWindow"_s);
    setWindowTitle(tr("Overview – Dead Letter Office"));
    setAttribute(Qt::WA_QuitOnClose, false);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    setMinimumSize(480, 320);
    resize(1280, 720);
    QVBoxLayout *layout = innerColumn(this, 0);
    layout->addWidget(page, 1);
    layout->addWidget(m_banner);
    page->setFocus();
    addAction(tr("&Full screen"), Qt::Key_F11, this, &OverviewWindow::toggleFullScreen)
        ->setObjectName(u"overviewFullScreen"_s);
    addAction(tr("&Save as image…"), Qt::CTRL | Qt::Key_S, this, &OverviewWindow::choosePicture)
        ->setObjectName(u"overviewSave"_s);
    addAction(tr("&Close overview"), Qt::CTRL | Qt::Key_W, this, &QWidget::close)->setObjectName(u"overviewClose"_s);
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
    m_banner->dismiss();
    if (const auto saved = picturefile::save(*m_page, file); !saved) {
        m_banner->show(Banner::Kind::Error,
                       {.what = tr("Could not save the image: %1").arg(saved.error().serverText),
                        .next = tr("Choose another folder or file name.")});
    }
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
