// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/groups/lettergroupsmodel.h"
#include "session/causenote.h"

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
    //! By GroupValue::key, for the current groupBy().
    void setNotes(const QHash<QByteArray, CauseNote> &notes);
    [[nodiscard]] CauseNote note(const QByteArray &key) const { return m_notes.value(key); }
    [[nodiscard]] CauseNote noteAt(int row) const;

    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

Q_SIGNALS:
    void notesChanged();

private:
    [[nodiscard]] QString text(const LetterGroup &group, int column) const;
    [[nodiscard]] QString whole(const LetterGroup &group, int column) const;

    QHash<QByteArray, CauseNote> m_notes;
};

} // namespace dlo
