// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QTableWidget>

namespace dlo {

class Session;

/*! Who reads the listed queue, or the queues whose dead letters it holds, with the longest backlog first. As tall as
   its rows. objectName "summaryConsumers". */
class ConsumerTable final : public QTableWidget
{
    Q_OBJECT
public:
    static constexpr int mostRows = 8;

    explicit ConsumerTable(QWidget *parent);

    void reflect(Session &session);
    [[nodiscard]] int omitted() const { return m_omitted; } //!< beyond mostRows

private:
    void setCell(int row, int column, const QString &text);

    int m_omitted = 0;
};

} // namespace dlo
