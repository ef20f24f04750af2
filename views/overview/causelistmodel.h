// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/causes/causerequest.h"
#include "views/causes/causerows.h"
#include "views/overview/overviewtexts.h"

#include <QAbstractTableModel>

namespace dlo {

/*! The causes of an Overview in three parts: those that need a decision, below what could not be checked, then the
    decided and the waiting ones. Decisions without messages follow a row that folds them. */
class CauseListModel final : public QAbstractTableModel, public CauseRows
{
    Q_OBJECT
public:
    struct Row
    {
        enum class Kind : std::uint8_t
        {
            Connection,
            Blockage,
            Unread, //!< reading needs the user's consent
            Queue, //!< its causes are not all known
            Cause,
            DecidedHeading,
            WaitingHeading,
            Fold,
        };
        Kind kind = Kind::Cause;
        QString id = {};
        OverviewCause cause = {};
        QString profileId = {};
        QString queue = {};
        std::optional<Blockage> blockage = std::nullopt;
        AttentionItem item = {}; //!< the texts of all but a cause
        QString where = {};
        std::optional<qint64> count = std::nullopt;
    };

    using QAbstractTableModel::QAbstractTableModel;

    //! With \a keepOrder, the rows stay where they are if they are the same ones.
    void setOverview(const Overview &overview, std::vector<OverviewCause> causes, bool keepOrder);
    void toggleFold() { m_showsUnused = !m_showsUnused; } //!< takes effect in setOverview()
    void setColours(Colours colours) { m_colours = std::move(colours); }

    [[nodiscard]] const Row &at(int row) const { return m_rows[size_t(row)]; }
    [[nodiscard]] int rowOf(const QString &id) const; //!< -1: none
    [[nodiscard]] std::vector<OverviewCause> decided() const; //!< with messages
    [[nodiscard]] static CauseRequest::Kind nextStep(const OverviewCause &cause);

    int rowCount(const QModelIndex &parent = {}) const override { return parent.isValid() ? 0 : int(m_rows.size()); }
    int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : LetterGroupsModel::ColumnCount;
    }
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    [[nodiscard]] RowStyle rowStyleAt(int row) const override;
    [[nodiscard]] StepStyle stepStyleAt(int row) const override;
    [[nodiscard]] QColor colourAt(int row) const override;
    [[nodiscard]] CauseNote noteAt(int row) const override;
    [[nodiscard]] QList<Pill> pillsAt(int row) const override;
    [[nodiscard]] bool isFilterable(int /*row*/) const override { return false; }

private:
    [[nodiscard]] static std::vector<Row> noticesOf(const Overview &overview);
    void addCauses(std::vector<Row> &rows, std::vector<OverviewCause> causes) const;
    [[nodiscard]] QString text(int row, int column) const;
    [[nodiscard]] QString details(int row, int column) const;
    [[nodiscard]] static QString stepText(const OverviewCause &cause);

    std::vector<Row> m_rows;
    Colours m_colours;
    EpochMs m_now = 0;
    bool m_showsUnused = false;
};

} // namespace dlo
