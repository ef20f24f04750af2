// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/overviewmodel.h"
#include "views/overview/walltext.h"

#include <QWidget>

#include <map>

namespace dlo {

class Banner;
class OverviewTile;
class WallButton;

/*! All connections on a second screen, to be read from three metres: a tile each, the most urgent first, with as many
   queues as fit. F11 fills the screen, Esc leaves that, Ctrl+S saves a picture, arrow keys and Tab go from queue to
   queue, Enter shows one in the main window; all but that is in the context menu too. While it is hidden or minimized
   it works out nothing and draws nothing. objectName "overviewWindow". */
class OverviewWindow final : public QWidget
{
    Q_OBJECT
public:
    explicit OverviewWindow(Workspace &workspace, QWidget *parent = nullptr);

    [[nodiscard]] OverviewModel &model() { return m_model; }
    [[nodiscard]] const OverviewModel &model() const { return m_model; }
    //! Of connections that are open, in the order in which they are shown; then those that are not.
    [[nodiscard]] QList<OverviewTile *> tiles() const { return m_shown; }
    [[nodiscard]] QList<WallText> texts() const { return m_texts; } //!< of the line above the tiles
    //! How often tiles were laid out; for tests.
    [[nodiscard]] int reflected() const { return m_reflected; }
    //! As a file, see picturefile; tells in the window when that fails.
    void savePicture(const QString &file);

Q_SIGNALS:
    //! To be shown in the main window: a group of a queue, a queue, or with neither a connection.
    void queueChosen(const QString &profileId, const QString &queue, const QString &group);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void addActions();
    void reflect();
    void layOutHeadline(const QRect &place);
    void place(OverviewTile *tile, const OverviewConnection &connection, const QRect &where);
    void restoreFocus(const QString &profileId, const DepthKey &key, bool isBand);
    void moveFocus(int key);
    void toggleFullScreen();
    void choosePicture();
    [[nodiscard]] QList<WallButton *> buttons() const;

    OverviewModel m_model;
    std::map<QString, OverviewTile *> m_tiles; //!< by profile
    QList<OverviewTile *> m_shown;
    QList<WallText> m_texts;
    QRect m_headline;
    Banner *m_banner;
    int m_reflected = 0;
    QColor m_headlineGround;
};

} // namespace dlo
