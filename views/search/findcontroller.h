// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "triage/find/messagefinder.h"
#include "views/common/banner.h"
#include "views/search/findactions.h"
#include "views/redrive/foundletters.h"

class QSettings;

namespace dlo {

class BackgroundConnector;
class FindPage;
class KeyRing;
class Workspace;

//! Runs the window's search, shows it on a FindPage and carries out the page's actions.
class FindController final : public QObject
{
    Q_OBJECT
public:
    //! \a page becomes the parent.
    FindController(Workspace &workspace, QSettings &settings, std::shared_ptr<KeyRing> keys, const FindActions &actions,
                   BackgroundConnector &connector, FindPage &page);

    void search(const QString &text); //!< a filter or a list; emits started() unless it is refused
    void refresh(); //!< keeps the chosen field and the user's confirmation
    void setPageShown(bool shown);
    [[nodiscard]] QString filterText() const; //!< empty for a list

Q_SIGNALS:
    void started(const QString &summary);
    void closed();
    void messageRequested(const QString &profileId, const dlo::LetterKey &key, bool isHandled);
    void entryRequested(qint64 entry); //!< of the journal
    void connectRequested(const QString &profileId);
    void redriveRequested(const std::vector<dlo::FoundLetters> &found);
    void exported(const QString &sentence);
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    //! What the user has asked for, which refresh() repeats.
    struct Request
    {
        QString text = {};
        QString field = {};
        bool areReadsConfirmed = false;
    };

    void connectActions();
    void parse(const Request &request);
    void start(const FindQuery &query);
    void close();
    [[nodiscard]] FindCoverage coverage() const;
    void updateUi();
    void updateActions(const FindCoverage &coverage);
    void collectOpenMessages();
    void openHit(const FindHit &hit);
    void showTickets();
    void chooseConnection();
    void askExportFile();
    void exportTo(const QString &file);

    Workspace &m_workspace;
    QSettings &m_settings;
    std::shared_ptr<KeyRing> m_keys;
    FindActions m_actions;
    BackgroundConnector &m_connector;
    FindPage &m_page;
    Request m_request;
    std::unique_ptr<MessageFinder> m_finder;
    EpochMs m_startedAt = 0;
    qsizetype m_openCount = 0;
    bool m_isPageShown = false;
    bool m_isRedriveRequested = false; //!< until m_collecting has finished
    LatestJob<std::expected<FindQuery, SearchError>> m_parsing;
    LatestJob<std::vector<FoundLetters>> m_collecting;
};

} // namespace dlo
