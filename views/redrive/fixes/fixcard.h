// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFrame>

class QGridLayout;
class QPushButton;
class QToolButton;

namespace dlo {

class PlainLabel;
struct FixActions;
struct FixOffer;

/*! The card below the payload that offers a fix, or asks which one is meant. Object names: fixCard, fixTitle,
    fixExample, fixEvidence, fixApplyHere, fixReviewAll, fixTemplate, fixLeftover, fixChooseAgain, fixDismiss, and
   fixAnswer0 with fixResult0 and so on. */
class FixCard final : public QFrame
{
    Q_OBJECT
public:
    enum class NextStep : std::uint8_t
    {
        Review,
        Unlock,
        SaveInFile
    };
    struct Context
    {
        NextStep next = NextStep::Review;
        bool isListComplete = true;
        QString whyNot = {}; //!< nothing may be republished now
    };

    FixCard(const FixActions &actions, QWidget *parent);

    void showOffer(const FixOffer &offer, const Context &context); //!< enable the actions first
    void focusAnswers();

Q_SIGNALS:
    void answered(int index); //!< into FixQuestion::answers
    void leftoverRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct AnswerRow
    {
        QPushButton *button;
        PlainLabel *result;
    };

    [[nodiscard]] static QString titleOf(const FixOffer &offer);
    [[nodiscard]] static QString noteOf(const FixOffer &offer, const Context &context);
    [[nodiscard]] static QString reviewTextOf(const FixOffer &offer, NextStep next);
    void showAnswers(const FixOffer &offer);
    void addAnswerRow();

    PlainLabel *m_title;
    PlainLabel *m_example;
    PlainLabel *m_evidence;
    QPushButton *m_chooseAgain;
    QPushButton *m_leftover;
    QPushButton *m_applyHere;
    QPushButton *m_template;
    QPushButton *m_review;
    QToolButton *m_dismiss;
    QGridLayout *m_answerGrid;
    QList<AnswerRow> m_answers;
};

} // namespace dlo
