// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroupsmodel.h"
#include "session/connectionnotes.h"

namespace dlo {

//! LetterGroupsModel as text, with the note of each group.
class GroupRows final : public LetterGroupsModel
{
    Q_OBJECT
public:
    static constexpr int SparklineRole = Qt::UserRole; //!< QList<double>: messages over time

    using LetterGroupsModel::LetterGroupsModel;

    [[nodiscard]] double share(int row) const; //!< of all letters in groups
    [[nodiscard]] bool isFilterable(int row) const; //!< a filter term can express it
    void setNotes(const ConnectionNotes &notes); //!< for the current groupBy()
    [[nodiscard]] NotesByQueue notesOf(const LetterGroup &group) const;
    [[nodiscard]] CauseNote noteAt(int row) const; //!< of all its queues, for display

    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

Q_SIGNALS:
    void notesChanged();

private:
    [[nodiscard]] QString text(const LetterGroup &group, int column) const;
    [[nodiscard]] QString whole(const LetterGroup &group, int column) const;

    ConnectionNotes m_notes;
};

} // namespace dlo
