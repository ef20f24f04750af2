// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/groups/lettergroupsmodel.h"
#include "triage/repair/causestep.h"
#include "views/overview/causes/causerequest.h"
#include "views/common/pill.h"

#include <QAbstractTableModel>
#include <QBrush>

namespace dlo {

/*! The rows of a CauseList, with the text, colour, status, note and next step of each. They are the causes of an
    overview with its headings and notices, or the groups of a message list. A row that stays keeps its persistent
    indexes, and with them selection and place. */
class CauseListModel final : public QAbstractTableModel
{
    Q_OBJECT
public:
    //! Up to LastSeen in the order of LetterGroupsModel::SortKey.
    enum Column
    {
        Value,
        Count,
        FirstSeen,
        Where = FirstSeen, //!< in an overview
        LastSeen,
        Status,
        Step,
        ColumnCount
    };
    using NoteAuthors = std::function<QString(const CausePart &part)>;
    using Brushes = std::function<QBrush(const QByteArray &key)>;
    struct Pill
    {
        QString text = {};
        pill::Tone tone = pill::Tone::Problem;
    };
    enum class StepStyle : std::uint8_t
    {
        None,
        Button,
        PrimaryButton,
        Text, //!< what follows " · " is muted
    };
    struct Row
    {
        enum class Kind : std::uint8_t
        {
            Connection,
            Blockage,
            Unread, //!< reading needs the user's consent
            Queue, //!< its causes are not all known
            Cause,
            Group, //!< of the listed messages
            InProgressHeading,
            DecidedHeading,
            WaitingHeading,
            Fold,
        };
        Kind kind = Kind::Cause;
        QByteArray id = {}; //!< of a group, its GroupValue::key
        OverviewCause cause = {};
        LetterGroup group = {};
        QString profileId = {};
        QString queue = {};
        std::optional<Blockage> blockage = std::nullopt;
        QString text = {}; //!< these three for notices and headings
        Pill status = {};
        QString button = {};
        QString where = {};
        std::optional<qint64> count = std::nullopt;
    };

    //! It follows \a groups, which outlives it; null: the rows come from setRows().
    CauseListModel(LetterGroupsModel *groups, QObject *parent);

    void setRows(std::vector<Row> rows, EpochMs now);
    void showGroups(); //!< again, with the time of now
    //! While the order is held, rows keep their places. Groups that are new are appended.
    void setOrderHeld(bool held);
    void setBrushes(Brushes brushes) { m_brushes = std::move(brushes); }
    void setPointedCause(const QByteArray &key); //!< whose rows get a background; empty: none
    void setNoteAuthors(NoteAuthors authors) { m_noteAuthors = std::move(authors); }

    // What is known about the groups.
    void setNotes(const ConnectionNotes &notes); //!< for the current grouping
    void setChanges(const QMap<QString, std::vector<CauseChange>> &byQueue);
    void setSteps(const CauseSteps &steps);
    [[nodiscard]] const CauseSteps &steps() const { return m_steps; }

    [[nodiscard]] bool hasGroups() const { return m_groups != nullptr; }
    [[nodiscard]] bool hasCauses() const { return !m_groups || m_groups->groupBy().kind == GroupBy::Kind::Signature; }
    [[nodiscard]] bool acceptsNotes() const { return !m_groups || m_groups->acceptsNotes(); }
    [[nodiscard]] qint64 messageCount() const { return m_groups->groups().letters; } //!< in all groups
    [[nodiscard]] const Row &at(int row) const; //!< an empty one if there is no such row
    [[nodiscard]] int rowOf(const QByteArray &id) const { return m_positions.value(id, -1); }
    //! The parts of a group do not name their connection.
    [[nodiscard]] OverviewCause causeAt(int row) const;
    [[nodiscard]] std::optional<CauseStep> stepAt(int row) const; //!< of a group; empty until it has been found
    [[nodiscard]] static CauseRequest::Kind nextStep(const OverviewCause &cause);
    [[nodiscard]] StepStyle stepStyleAt(int row) const;
    [[nodiscard]] QBrush brushAt(int row) const; //!< of its band in the chart; may be Qt::NoBrush
    [[nodiscard]] CauseNote noteAt(int row) const; //!< of all its queues, for display
    [[nodiscard]] QString remarkAt(int row, bool withTicket) const; //!< the line below the cause
    [[nodiscard]] QList<Pill> pillsAt(int row) const;
    [[nodiscard]] bool isFilterable(int row) const; //!< a filter can select its messages

    int rowCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : int(m_rows.size()); }
    int columnCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : ColumnCount; }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    void sort(int column, Qt::SortOrder order) override;

private:
    void keepPlaces(std::vector<Row> &rows) const;
    void updateCells();
    [[nodiscard]] QByteArray causeKeyAt(int row) const; //!< empty if it is no cause with messages
    [[nodiscard]] QString text(int row, int column) const;
    [[nodiscard]] QString details(int row, int column) const;
    [[nodiscard]] QString groupDetails(int row, int column) const;
    [[nodiscard]] static QString stepText(const OverviewCause &cause);

    LetterGroupsModel *m_groups;
    std::vector<Row> m_rows;
    QHash<QByteArray, int> m_positions; //!< by Row::id
    Brushes m_brushes;
    QByteArray m_pointedCause;
    NoteAuthors m_noteAuthors;
    ConnectionNotes m_notes;
    QHash<std::pair<QString, QByteArray>, CauseChange> m_changes; //!< by queue and key
    CauseSteps m_steps;
    EpochMs m_now = 0;
    bool m_isOrderHeld = false;
};

} // namespace dlo
