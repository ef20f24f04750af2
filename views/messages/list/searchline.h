// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/search/searcherror.h"

#include <QLineEdit>

#include <expected>
#include <vector>

namespace dlo {

/*! The line in which the search language is typed. It underlines errors. A pasted list of any length is read on a
   worker and shown as a summary, which is edited as one piece. Use fullText() in place of text(). */
class SearchLine final : public QLineEdit
{
    Q_OBJECT
public:
    explicit SearchLine(QWidget *parent = nullptr);

    [[nodiscard]] QString fullText() const;
    void setFullText(const QString &full);
    //! A pasted list becomes "any in (…)" even if it stands alone, so that fullText() is quick to parse.
    void setListsAsTerms(bool asTerms) { m_listsAsTerms = asTerms; }
    [[nodiscard]] bool holdsList() const; //!< as a summary
    [[nodiscard]] bool isReadingList() const; //!< fullText() has it as it was pasted
    [[nodiscard]] std::optional<SearchError> listError() const;

    void mark(const SearchError &error); //!< in fullText()
    void unmark();

Q_SIGNALS:
    void fullTextChanged(); //!< also when a list has been read or refused
    void listPasted(); //!< after it has been read

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    struct Fold
    {
        QString summary = {};
        QString values = {};
        QString pasted = {}; //!< replaces the summary while nothing else is in the line
        std::optional<SearchError> error = std::nullopt;
    };
    struct PastedList
    {
        Fold fold = {};
        QString scope = {};
        bool isShort = false;
    };
    using ReadList = std::expected<PastedList, SearchError>;

    //! Returns false if \a pasted is ordinary text, which the caller inserts.
    bool insertList(const QString &pasted);
    void pasteText(const QString &pasted);
    void startReading(const QString &pasted, const QString &before, const QString &after);
    void finishReading(const QString &placeholder, const QString &pasted, const ReadList &list);
    [[nodiscard]] QString addFold(Fold fold);
    [[nodiscard]] QString folded(const QString &full);
    [[nodiscard]] QString unfolded(const QString &shown) const;
    [[nodiscard]] const Fold *foldAt(QStringView rest) const;
    void selectWholeFolds(int key);
    void underline(qsizetype from, qsizetype size);

    std::vector<Fold> m_folds; //!< a deleted one stays until the next paste, for Undo
    LatestJob<ReadList> m_reading;
    bool m_listsAsTerms = false;
    bool m_marked = false;
};

} // namespace dlo
