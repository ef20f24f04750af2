// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/fidelity.h"
#include "views/review/sendplan.h"

#include <QObject>

class QSettings;
class QWidget;

namespace dlo {

class DiffView;
class ReviewDialog;
class Session;
struct PreparedMessage;

/*! Shows in a review how the copy of a single message differs from it, where SamplesView shows several. The dialog owns
    it. Object names: sendDiff, sendResetDiff, sendUnchanged. */
class MessageDiffView final : public QObject
{
    Q_OBJECT
public:
    //! \a settings remembers how the diff is shown, unless it is null.
    MessageDiffView(SendPlan plan, const std::vector<Header> &sentHeaders, const Session &session, QSettings *settings,
                    ReviewDialog *dialog);

    void showPrepared(const PreparedMessage &message);
    [[nodiscard]] const FidelityQuestion &question() const { return m_question; }

private:
    void addHeaders(const std::vector<Header> &sent, const Capabilities &can);
    void addDiff(const Session &session, QSettings *settings);
    [[nodiscard]] QString unchangedText(const Session &session) const;

    SendPlan m_plan;
    ReviewDialog *m_dialog;
    FidelityQuestion m_question;
    QWidget *m_content = nullptr; //!< the diff of the edit, or the line that says that there is none
    DiffView *m_resetDiff = nullptr; //!< replaces it while a retry count in the payload is reset
};

} // namespace dlo
