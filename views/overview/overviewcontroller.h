// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"
#include "views/overview/causes/causerequest.h"

#include <QObject>

#include <memory>

class QSettings;
class QWidget;

namespace dlo {

class AlertWatch;
class OverviewCauses;
class ChangeTracker;
class OverviewPage;
class OverviewSource;
class OverviewWindow;
class Session;

//! Provides the overview as a page of the main window and as a separate window. Each is built when first needed.
class OverviewController final : public QObject
{
    Q_OBJECT
public:
    OverviewController(ChangeTracker &changes, QSettings &settings, QWidget *mainWindow);
    ~OverviewController() override;

    void setAlerts(AlertWatch &alerts);
    [[nodiscard]] OverviewPage *page();
    //! The causes of the place that the current connection lists, for its Summary.
    [[nodiscard]] OverviewCauses *createConnectionList();
    void showWindow();
    [[nodiscard]] QWidget *window() const; //!< null before showWindow()

Q_SIGNALS:
    // The main window is in front when these are emitted.
    void queueRequested(const QString &profileId, const QString &queue); //!< an empty queue stands for the connection
    void causeRequested(const dlo::CauseRequest &request);
    void connectRequested(const QString &profileId);
    void blockingMessageRequested(dlo::Session *session, const dlo::Blockage &blockage);

private:
    OverviewPage *createPage();
    template <typename Sender>
    void forwardRequests(Sender *sender);
    void follow(OverviewCauses *list);
    void readChanged(const QString &profileId, QWidget *parent);
    void raiseMainWindow();

    QSettings &m_settings;
    QWidget *m_mainWindow;
    OverviewSource *m_source;
    OverviewPage *m_page = nullptr;
    std::unique_ptr<OverviewWindow> m_window;
};

} // namespace dlo
