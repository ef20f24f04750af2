// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "messages/list/payloadpreview.h"
#include "views/common/plaintextdelegate.h"

#include <QIcon>

namespace dlo {

class LetterColumns;

/*! Draws the cells of the message list: times as short as their column needs, the preview with dimmed field names, and
   the marks for a draft and a repeat failure in the main column. */
class LetterCellDelegate final : public PlainTextDelegate
{
    Q_OBJECT
public:
    LetterCellDelegate(const LetterColumns &columns, QObject *parent);

    //! "21:43:46" on the day of \a now, "Dec 25 21:43" in its year, and otherwise the date.
    [[nodiscard]] static QString shortTime(EpochMs at, EpochMs now);
    //! Puts last the fields that are in \a common, and those that repeat a value in \a shown.
    [[nodiscard]] static PayloadPreview differencesFirst(PayloadPreview fields, const PayloadPreview &common,
                                                         const QStringList &shown);

    void paint(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override;

private:
    void paintPreview(QPainter &painter, const QStyleOptionViewItem &option, QRect room,
                      const QModelIndex &index) const;

    const LetterColumns &m_columns;
    QIcon m_draft;
};

} // namespace dlo
