// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/document/textsearch.h"

#include <QObject>
#include <QTimer>

#include <stop_token>

namespace dlo {

//! Searches the text of a view, and steps through the matches. Results that arrive late are dropped.
class MatchFinder : public QObject
{
    Q_OBJECT
public:
    explicit MatchFinder(QObject *view);
    ~MatchFinder() override { m_stop.request_stop(); }

    void begin() { m_anchor = selection().from; } //!< the next setQuery() searches from the cursor on
    void setQuery(const TextQuery &query); //!< and selects the first match
    void end() { setQuery({}); }
    void findNext() { step(Then::Next); }
    void findPrevious() { step(Then::Previous); }

    [[nodiscard]] const TextQuery &query() const { return m_query; }
    [[nodiscard]] bool isSearching() const { return m_searching; }
    [[nodiscard]] const textsearch::Found &found() const { return m_found; }
    [[nodiscard]] qsizetype current() const; //!< number of the selected match, from 1; 0: none
    [[nodiscard]] bool hasWrapped() const { return m_wrapped; }

Q_SIGNALS:
    void changed();

protected:
    enum class Then : std::uint8_t
    {
        Nothing,
        First,
        Next,
        Previous
    };

    [[nodiscard]] virtual TextMatch selection() const = 0;
    virtual void select(const TextMatch &match) = 0;
    virtual void start() = 0; //!< ends in take()
    virtual void mark() = 0;

    void reset(Then then);
    void search(Then then);
    void take(quint64 generation, const textsearch::Found &found);
    void onTextChanged();

    TextQuery m_query;
    textsearch::Found m_found;
    std::stop_source m_stop;
    quint64 m_generation = 0; //!< of query and text

private:
    void step(Then then);

    QTimer m_again;
    qsizetype m_anchor = 0;
    Then m_then = Then::Nothing;
    bool m_searching = false;
    bool m_wrapped = false;
};

} // namespace dlo
