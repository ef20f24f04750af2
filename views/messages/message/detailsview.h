// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "brokers/values.h"

#include <QScrollArea>

#include <vector>

class QGridLayout;
class QToolButton;

namespace dlo {

class PlainLabel;
struct SiblingGroups;

//! All that is known of a letter as rows of name and value, each with a copy button. What the broker does not tell says
//! so.
class DetailsView : public QScrollArea
{
    Q_OBJECT
public:
    explicit DetailsView(QWidget *parent = nullptr);
    void showLetter(const DeadLetter &letter);
    //! Capabilities::numbersPartitions: a letter has one partition in its source and another in the DLQ.
    void setNumbersPartitions(bool numbers);
    void setCountsReceives(bool counts); //!< instead of retries
    void showSiblings(const SiblingGroups &siblings);

protected:
    void showEvent(QShowEvent *event) override;

private:
    struct Row
    {
        QString id;
        QWidget *name;
        PlainLabel *value;
        QToolButton *copy;
        QString copied;
    };
    void addRow(QGridLayout *grid, const QString &id, const QString &title);
    void set(const QString &id, const QString &shown, const QString &copied);
    void setTitle(const QString &id, const QString &title);
    void showPlace(const DeadLetter &letter);
    void showState(LetterState state);
    void setRowVisible(const QString &id, bool shown);
    void setOrNotTold(const QString &id, const QString &value);
    void setTime(const QString &id, const std::optional<EpochMs> &time);
    void showTimes();
    void showTraceId();
    void showHandling(const Handling &handling);
    void updateHash();
    void showHash(const QByteArray &hash);

    std::vector<Row> m_rows;
    DeadLetter m_letter;
    bool m_hashWanted = false;
    LatestJob<QByteArray> m_hashing;
};

} // namespace dlo
