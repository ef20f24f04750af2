// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/reviewconsent.h"
#include "redrive/plannedletters.h"

#include <QWidget>

class QCheckBox;
class QToolButton;
class QTreeView;
class QVBoxLayout;

namespace dlo {

class LeftOutModel;
class NameCache;
class PlainLabel;

/*! The harms of a review, a row each, and how many messages they leave out. Object names: harmCard, harmHeading,
    harmMessages, and in a row "harm:", "show:", "allow:" or "answer:" followed by the code. */
class HarmCard final : public QWidget
{
    Q_OBJECT
public:
    HarmCard(RedriveAction action, NameCache &names, QWidget *parent);

    //! \a letters: those of the checked plan, of which \a leftOut do not go.
    void showHarms(const std::vector<ReviewConsent::Harm> &harms, const PlannedLetters &letters, qsizetype leftOut);

Q_SIGNALS:
    void allowed(const QString &code, bool isAllowed);
    void answered(const QString &code, bool isAnswered);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    //! It outlives a check, so that it keeps its place and the focus.
    struct Row
    {
        QWidget *widget = nullptr;
        PlainLabel *text = nullptr;
        QCheckBox *answer = nullptr;
        QToolButton *show = nullptr;
        QCheckBox *allow = nullptr;
        PlannedLetters letters = {};
    };

    [[nodiscard]] Row addRow(const QString &code);
    void showMessagesOf(const QString &code); //!< of none, if it has no row

    RedriveAction m_action;
    PlainLabel *m_heading;
    QVBoxLayout *m_column;
    LeftOutModel *m_model;
    QTreeView *m_messages;
    std::map<QString, Row> m_rows; //!< by code
    QString m_listed; //!< the code whose messages are shown
};

} // namespace dlo
