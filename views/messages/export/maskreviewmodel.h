// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/masking/masksurvey.h"

#include <QAbstractTableModel>

namespace dlo {

//! The rules of a hand-over and those that a survey proposes. A checked row applies. Rows never move.
class MaskReviewModel final : public QAbstractTableModel
{
    Q_OBJECT
public:
    enum Column : std::uint8_t
    {
        Rule,
        Result,
        Example,
        ColumnCount
    };

    //! \a fixed are the connection's rules, which cannot be cleared here.
    MaskReviewModel(MaskRules fixed, const MaskRules &chosen, QObject *parent);

    [[nodiscard]] MaskRules rules() const { return chosen() + m_fixed; }
    [[nodiscard]] MaskRules chosen() const { return MaskRules::of(m_chosen); }
    void add(const MaskRule &rule);
    void setSurvey(std::optional<MaskSurvey> survey); //!< nothing: one is under way

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

Q_SIGNALS:
    void rulesChanged();

private:
    void ensureRow(const MaskRule &rule);
    [[nodiscard]] QString resultOf(const MaskRule &rule) const;

    MaskRules m_fixed;
    QList<MaskRule> m_chosen;
    QList<MaskRule> m_rows;
    std::optional<MaskSurvey> m_survey;
};

} // namespace dlo
