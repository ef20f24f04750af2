// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/lettersnapshot.h"
#include "messages/list/lettertablemodel.h"

#include <QElapsedTimer>
#include <QObject>
#include <QPointer>
#include <QTimer>

#include <cstdint>

namespace dlo {

/*! Says when what is computed from the letters of a table is to be computed anew: soon after they changed, not while
   the table itself is computed, and not again and again while a long list is being read. GUI thread. */
class LetterFollower final : public QObject
{
    Q_OBJECT
public:
    enum Part : std::uint8_t
    {
        Content = 1,
        Filter = 2,
        Range = 4, //!< LetterTableModel::failedBetween
    };
    Q_DECLARE_FLAGS(Parts, Part)

    explicit LetterFollower(QObject *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    [[nodiscard]] LetterTableModel *letters() const { return m_letters; }
    //! Which changes count; Content at first.
    void setParts(Parts parts);
    //! For results from a sample, which hardly change once the list is long: the rest grows with the list.
    void setSamples(bool samples) { m_samples = samples; }
    //! While it is not, changes are only remembered. Inactive at first.
    void setActive(bool active);
    [[nodiscard]] bool isActive() const { return m_active; }
    //! As if something had changed.
    void request();
    [[nodiscard]] bool isDue() const { return m_due; }
    [[nodiscard]] LetterSnapshot snapshot(LetterSnapshot::Of of) const;

    //! What due() asked for has begun and has ended: the next one waits for that, and a few times as long as it took.
    void begin();
    void end();

Q_SIGNALS:
    void due();

private:
    void noteOrder();
    void note(Part part);
    void schedule();
    void tell();

    QPointer<LetterTableModel> m_letters;
    Parts m_parts = Content;
    QTimer m_delay;
    QElapsedTimer m_since; //!< begin()
    qint64 m_rest = 0; //!< milliseconds until the next one
    bool m_samples = false;
    bool m_active = false;
    bool m_due = false;
    bool m_isRequested = false; //!< since begin()
    bool m_running = false;
    // As they were when the order was last swapped in.
    QString m_line;
    LetterTableModel::FailedBetween m_range;
    int m_sortColumn = -1;
    Qt::SortOrder m_sortOrder = Qt::AscendingOrder;
};

Q_DECLARE_OPERATORS_FOR_FLAGS(LetterFollower::Parts)

} // namespace dlo
