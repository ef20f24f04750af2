// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

class QComboBox;
class QProgressBar;
class QPushButton;
class QVBoxLayout;

namespace dlo {

class Banner;
class CoverageNotice;
class FindModel;
class FindQuery;
class FindTable;
class PlainLabel;
struct FindActions;
struct FindCoverage;

//! The page of search results. FindController fills it. objectName "findPage".
class FindPage final : public QWidget
{
    Q_OBJECT
public:
    FindPage(const FindActions &actions, QWidget *parent);

    [[nodiscard]] FindModel &model() const { return *m_model; }
    [[nodiscard]] FindTable &table() const { return *m_table; }
    void addFooter(QWidget *footer); //!< below the table, where it moves no row

    //! Updates everything around the table, for the results that the model has.
    void showSearch(const FindQuery &query, const FindCoverage &coverage);
    void setRedriveCount(qsizetype messages, bool isSelection);

Q_SIGNALS:
    void fieldChosen(const QString &path);

private:
    void buildLayout();
    void showFields();

    FindModel *m_model;
    QVBoxLayout *m_column;
    PlainLabel *m_heading;
    QProgressBar *m_progress;
    QPushButton *m_cancel;
    QComboBox *m_field;
    QPushButton *m_export;
    QPushButton *m_redrive;
    PlainLabel *m_counts;
    PlainLabel *m_searched;
    CoverageNotice *m_notice;
    FindTable *m_table;
    Banner *m_sideEffects;
};

} // namespace dlo
