// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/window/help/manual.h"

#include <QWidget>

#include <optional>

class QLineEdit;
class QListWidget;
class QTextBrowser;

namespace dlo {

class Banner;

/*! The bundled manual in a non-modal window: pages or search results beside the text. It fetches nothing: for a link
    that leaves the manual, it shows the address. objectName "manualWindow", with "manualSearch", "manualPages",
    "manualText", "manualNotice" and the action "manualBack". */
class ManualWindow final : public QWidget
{
    Q_OBJECT
public:
    explicit ManualWindow(QWidget *parent);
    ~ManualWindow() override;

    //! Shows the manual window of \a owner, creating it on first use.
    static ManualWindow *open(QWidget *owner);

    void goTo(const manual::Location &location);
    [[nodiscard]] QString page() const { return m_shown.location.page; } //!< that is on the screen

private:
    struct Visit
    {
        manual::Location location = {};
        std::optional<int> scroll = std::nullopt; //!< where the reader left it
    };

    void buildLayout();
    void search();
    void showEntries(const QList<manual::Entry> &entries);
    void markCurrentPage();
    void followLink(const QUrl &url);
    void goBack();
    void load(const Visit &visit);
    void display(std::shared_ptr<QTextDocument> document, const Visit &visit);
    void highlightWords();

    QLineEdit *m_search;
    QListWidget *m_list;
    QTextBrowser *m_text;
    Banner *m_notice;
    QAction *m_back;
    QList<manual::Entry> m_entries;
    std::shared_ptr<QTextDocument> m_document;
    Visit m_shown;
    QList<Visit> m_history;
    quint64 m_loads = 0;
};

} // namespace dlo
