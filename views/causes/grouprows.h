// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroupsmodel.h"
#include "repair/causestep.h"
#include "session/connectionnotes.h"
#include "views/common/pill.h"
#include "watch/queuechange.h"

namespace dlo {

//! LetterGroupsModel as text, with the colour, status, note and next step of each group.
class GroupRows final : public LetterGroupsModel
{
    Q_OBJECT
public:
    using Colours = std::function<QColor(const QByteArray &key)>;
    struct Pill
    {
        QString text;
        pill::Tone tone;
    };

    using LetterGroupsModel::LetterGroupsModel;

    [[nodiscard]] bool hasCauses() const { return groups().by.kind == GroupBy::Kind::Signature; }
    [[nodiscard]] bool isFilterable(int row) const; //!< a filter term can express it
    void setNotes(const ConnectionNotes &notes); //!< for the current groupBy()
    [[nodiscard]] NotesByQueue notesOf(const LetterGroup &group) const;
    [[nodiscard]] CauseNote noteAt(int row) const; //!< of all its queues, for display
    void setColours(Colours colours) { m_colours = std::move(colours); }
    [[nodiscard]] QColor colourAt(int row) const; //!< invalid unless the rows are causes
    void setChanges(const std::vector<CauseChange> &changes);
    [[nodiscard]] QList<Pill> pillsAt(int row) const;
    void setSteps(const CauseSteps &steps);
    [[nodiscard]] const CauseSteps &steps() const { return m_steps; }
    [[nodiscard]] std::optional<CauseStep> stepAt(int row) const; //!< empty until it has been found

    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    [[nodiscard]] QString text(int row, int column) const;
    [[nodiscard]] QString details(int row, int column) const;
    [[nodiscard]] static QString stepText(const CauseStep &step);
    [[nodiscard]] static QString stepReason(const CauseStep &step);
    void updateColumns(Column first, Column last);

    ConnectionNotes m_notes;
    Colours m_colours;
    QHash<QByteArray, CauseChange> m_changes;
    CauseSteps m_steps;
};

} // namespace dlo
