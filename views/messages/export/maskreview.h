// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/list/letterlist.h"
#include "views/messages/export/maskreviewmodel.h"

#include <QWidget>

class QLineEdit;
class QTreeView;

namespace dlo {

class PlainLabel;

//! Shows what masking hides in the messages of an incident file and what still looks private, and edits the rules.
class MaskReview final : public QWidget
{
    Q_OBJECT
public:
    static constexpr std::size_t mostSurveyed = 5000; //!< messages, spread evenly over the list

    //! See MaskReviewModel.
    MaskReview(const MaskRules &fixed, const MaskRules &chosen, MessageDecoder decoder, QWidget *parent);

    void setMessages(LetterList messages, bool withDecrypted);
    [[nodiscard]] const MaskReviewModel &model() const { return *m_model; }
    //! The survey has ended, and no typed rule waits to be added.
    [[nodiscard]] bool isSettled() const;

Q_SIGNALS:
    void changed();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void survey();
    void showSurvey(const MaskSurvey &survey);
    void addTyped();

    MessageDecoder m_decoder;
    LetterList m_messages;
    bool m_withDecrypted = false;
    MaskReviewModel *m_model;
    QTreeView *m_table;
    QLineEdit *m_field;
    PlainLabel *m_summary;
    LatestJob<MaskSurvey> m_job;
};

} // namespace dlo
