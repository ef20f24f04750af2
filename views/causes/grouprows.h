// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroupsmodel.h"
#include "repair/causestep.h"
#include "session/connectionnotes.h"
#include "views/common/pill.h"
#include "watch/queuechange.h"
#include "views/causes/causerows.h"

namespace dlo {

//! LetterGroupsModel as text, with the colour, status, note and next step of each group.
class GroupRows final : public LetterGroupsModel, public CauseRows
{
    Q_OBJECT
public:
    using LetterGroupsModel::LetterGroupsModel;

    [[nodiscard]] bool hasCauses() const { return groups().by.kind == GroupBy::Kind::Signature; }
    [[nodiscard]] bool isFilterable(int row) const override;
    [[nodiscard]] RowStyle rowStyleAt(int /*row*/) const override
    {
        return hasCauses() ? RowStyle::Cause : RowStyle::Text;
    }
    [[nodiscard]] StepStyle stepStyleAt(int row) const override
    {
        return stepAt(row) ? StepStyle::Button : StepStyle::None;
    }
    void setNotes(const ConnectionNotes &notes); //!< for the current groupBy()
    [[nodiscard]] NotesByQueue notesOf(const LetterGroup &group) const;
    [[nodiscard]] CauseNote noteAt(int row) const override;
    void setColours(Colours colours) { m_colours = std::move(colours); }
    [[nodiscard]] QColor colourAt(int row) const override; //!< invalid unless the rows are causes
    void setChanges(const std::vector<CauseChange> &changes);
    [[nodiscard]] QList<Pill> pillsAt(int row) const override;
    [[nodiscard]] CauseChange changeAt(int row) const;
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
