// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QItemSelection>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <optional>
#include <vector>

namespace dlo {

class LetterTableModel;

/*! Adds up the letters of a selection: a few at once, many a little at each turn of the event loop, so that a million
   selected rows are no stand-still. GUI thread. */
class SelectionTally final : public QObject
{
    Q_OBJECT
public:
    struct Figures
    {
        qint64 letters = 0;
        qint64 bytes = 0; //!< of the payloads
        std::optional<EpochMs> oldest = std::nullopt; //!< failure, as far as that is known
        std::optional<EpochMs> newest = std::nullopt;

        bool operator==(const Figures &) const = default;
    };
    static constexpr size_t atOnce = 2000; //!< rows

    explicit SelectionTally(QObject *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none; nothing is selected then
    //! Anew. Ranges that do not begin in the first column are parts of a row and do not count.
    void count(const QItemSelection &selection);
    //! The number of letters is known at once, the rest when it isComplete().
    [[nodiscard]] const Figures &figures() const { return m_figures; }
    [[nodiscard]] bool isComplete() const { return m_next == m_rows.size(); }

Q_SIGNALS:
    void completed(); //!< not when count() itself came to the end

private:
    void goOn();
    void add(size_t upTo);
    void lookAgain();

    QPointer<LetterTableModel> m_letters;
    QItemSelection m_selection;
    std::vector<quint32> m_rows; //!< of the store
    quint64 m_lastSerial = 0; //!< of the last of them
    size_t m_next = 0;
    Figures m_figures;
    QTimer m_turn;
};

} // namespace dlo
