// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/verdict.h"
#include "views/common/banner.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>
#include <QPointer>
#include <QSet>
#include <QTimer>

#include <optional>

class QAction;

namespace dlo {

class CurrentLetter;
class LetterActions;
class RedriveController;
class VerdictBanner;

[[nodiscard]] Banner::Kind bannerKindOf(const Verdict &verdict);

/*! Decides which result the banner shows and which action it offers. A failure is shown again with its message; a
   success stays while the list moves on to the next message. */
class VerdictController : public QObject
{
    Q_OBJECT
public:
    VerdictController(const CurrentLetter &current, const LetterActions &actions, RedriveController &flow,
                      VerdictBanner &banner);

    void add(const Verdict &verdict, const QString &connection);
    void showForCurrent(); //!< after the selection has changed
    void clear(); //!< after the connection has changed
    //! An action on \a letter succeeded here, so its disappearance needs no warning.
    [[nodiscard]] bool wasHandled(const LetterKey &letter) const { return m_handled.contains(letter); }

Q_SIGNALS:
    void letterRequested(const dlo::LetterKey &key);
    void undoRequested(const dlo::LetterKey &letter); //!< of its delete on the current connection

private:
    enum class Subject : std::uint8_t
    {
        Current,
        Previous, //!< the list has moved on
        Other
    };
    void show(const Verdict &verdict, Subject subject);
    [[nodiscard]] QAction *actionFor(const Verdict &verdict, Subject subject) const;
    void updateName();
    [[nodiscard]] QString nameOf(const LetterKey &letter) const; //!< empty if it has only an ID
    void readVerificationSoon();
    QCoro::Task<> readVerification();

    const CurrentLetter &m_current;
    const LetterActions &m_actions;
    VerdictBanner &m_banner;
    QAction *m_showLetter;
    QAction *m_undo;
    std::optional<std::pair<Verdict, Subject>> m_named; //!< the banner's content, while it shows a payload value
    LetterKey m_subject; //!< of the banner
    bool m_showsRedrive = false; //!< the banner is about a message that was sent on the current connection
    QTimer m_later;
    QHash<LetterKey, Verdict> m_failures;
    QSet<LetterKey> m_handled;
    std::optional<Verdict> m_lingering; //!< survives one change of selection
};

} // namespace dlo
