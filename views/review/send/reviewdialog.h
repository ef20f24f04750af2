// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/fidelity.h"
#include "views/review/send/confirmationdialog.h"

#include <QPointer>

class QCheckBox;
class QHBoxLayout;
class QLineEdit;
class QScrollArea;
class QVBoxLayout;

namespace dlo {

class CauseNotesView;
class DryRunView;
class FidelityView;
class PlainLabel;
class PreflightPanel;
class Session;

/*! The review before one message or many are redriven or deleted. From the top: the environment, the headline, the dry
   run with its findings, the fields, the diff, the folded options and the buttons. A PlanReview fills it and decides
   when it may be confirmed. Tab follows the order in which it creates its widgets. */
class ReviewDialog final : public ConfirmationDialog
{
    Q_OBJECT
public:
    //! \a name begins the object names: "send" gives sendDialog, sendSummary, sendConfirm and so on.
    ReviewDialog(const QString &name, RedriveAction action, Session *session, QWidget *parent);

    //! \a queues hold the messages, and \a facts stand below the headline.
    void setSubject(qsizetype messages, const QStringList &queues, Settlement settlement, const QString &facts);
    void setDestination(const QString &queue); //!< empty: the headline names those that the dry run finds
    //! Says why it is a replay or a republish. With \a offersOther, a button leads to the other if the broker has it.
    void showMethod(bool isEdited, bool offersOther);
    void setEdited(bool isEdited); //!< for the headline
    void setCanSwitch(bool can); //!< not while that would drop the user's settings
    void setNotice(const QString &text); //!< what else the user must know; plain text

    [[nodiscard]] QVBoxLayout &fields() const { return *m_fields; }
    PlainLabel *addLine(QLatin1StringView name); //!< to the fields; hidden until showLine()
    [[nodiscard]] QVBoxLayout &content() const; //!< takes the spare height, and is the first to give it up
    void enlarge(); //!< for content that is worth the room
    void setOptions(QWidget *options); //!< once
    void setOptionsSummary(const QStringList &settings); //!< those that are not at their defaults
    void expandOptions();
    void showFidelity(Fidelity fidelity); //!< among the options; what is lost also with the findings
    void addButton(QPushButton *button); //!< beside the confirming one
    void setConfirmation(const QString &text, const QString &whyNot); //!< possible while \a whyNot is empty

    [[nodiscard]] PreflightPanel &preflight() const { return *m_preflight; }
    [[nodiscard]] DryRunView &dryRun() const { return *m_dryRun; }
    [[nodiscard]] CauseNotesView &causes() const { return *m_causes; }
    [[nodiscard]] QCheckBox &keep() const { return *m_keep; } //!< shown for a republish
    [[nodiscard]] QLineEdit &reason() const { return *m_reason; } //!< shown for a delete
    [[nodiscard]] QString reasonProblem() const;

Q_SIGNALS:
    void switchRequested(dlo::RedriveAction other); //!< after the dialog has closed

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void buildFooter();
    void buildHead(QVBoxLayout *column);
    void buildBody();
    void showExpanded(bool expanded);
    void showHeadline();
    void applyColours();
    void fit();
    void growTo(QSize wanted);

    QString m_name;
    RedriveAction m_action;
    QPointer<Session> m_session;
    qsizetype m_messages = 0;
    QStringList m_queues;
    Settlement m_settlement = Settlement::Delete;
    bool m_isEdited = false;
    QString m_destination;

    PlainLabel *m_band = nullptr;
    PlainLabel *m_headline = nullptr;
    PlainLabel *m_method = nullptr;
    PlainLabel *m_facts = nullptr;
    QPushButton *m_switch = nullptr;
    CauseNotesView *m_causes = nullptr;
    DryRunView *m_dryRun = nullptr;
    PlainLabel *m_lost = nullptr;
    PreflightPanel *m_preflight = nullptr;
    QScrollArea *m_body = nullptr;
    QVBoxLayout *m_fields = nullptr;
    PlainLabel *m_notice = nullptr;
    QLineEdit *m_reason = nullptr;
    QWidget *m_content = nullptr;
    QWidget *m_options = nullptr;
    FidelityView *m_fidelity = nullptr; //!< null without options
    PlainLabel *m_summary = nullptr;
    PlainLabel *m_whyNot = nullptr;
    QHBoxLayout *m_footer = nullptr;
    QPushButton *m_toggle = nullptr;
    QCheckBox *m_keep = nullptr;
    QPushButton *m_confirm = nullptr;
};

} // namespace dlo
