// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "views/editor/payload/payloadtext.h"
#include "payload/decode/decoderstack.h"

#include <QWidget>

#include <optional>

class QAction;
class QToolButton;

namespace dlo {

struct Draft;
class Badge;
class EditorPane;
class PayloadEditor;
class PayloadViews;
class PlainLabel;

//! The payload tab: its views, what kind of payload this is, where it is not JSON, and how much was changed.
class PayloadPanel : public QWidget
{
    Q_OBJECT
public:
    explicit PayloadPanel(QWidget *parent = nullptr);

    //! \a letter as it is to be shown; \a decrypting: its plain text is being asked for.
    void showPayload(const DeadLetter &letter, bool decrypting);
    void showDraft(const Draft &draft, bool protectionAssumed = false);
    [[nodiscard]] const PayloadViews *views() const { return m_views; }
    [[nodiscard]] PayloadViews *views() { return m_views; }
    void clear();
    void setRevertAction(QAction *action);
    void addBelow(QWidget *widget); //!< below the status line

    [[nodiscard]] PayloadEditor *editor() const { return m_editor; }
    [[nodiscard]] EditorPane *editorPane() const { return m_editorPane; }
    [[nodiscard]] Protection protection() const { return m_protection; }
    [[nodiscard]] QString keyName() const { return m_keyName; } //!< see DeadLetter::keyName
    //! The bytes behind the text are those of the letter on the screen, whole and ready to be edited or sent.
    [[nodiscard]] bool hasPayload() const { return m_hasPayload; }
    //! A long payload is prepared on a worker and put in piece by piece.
    [[nodiscard]] bool isLoading() const;

    [[nodiscard]] const DecoderStack &stack() const;
    //! protection(), or DecryptedHere while a decoder shows plain text.
    [[nodiscard]] Protection shownProtection() const;
    //! In any view: the payload to be sent is not the one that came.
    [[nodiscard]] bool isEdited() const;
    //! What is to be kept of the edits. None when there is nothing newer than what showDraft() got.
    [[nodiscard]] std::optional<Draft> draft() const;

Q_SIGNALS:
    void stateChanged();
    void editedChanged(bool edited);
    void composedChanged(); //!< lastComposed() is new
    void typed(); //!< something was changed in the editor

private:
    void describe(const DeadLetter &letter, bool decrypting);
    void updateNote();
    void updateBadge();
    void updateError();
    void updateStatus();

    PayloadEditor *m_editor;
    EditorPane *m_editorPane;
    PayloadViews *m_views;
    PlainLabel *m_note;
    PlainLabel *m_error;
    QToolButton *m_goToError;
    Badge *m_badge;
    QWidget *m_pointerArea;
    QToolButton *m_revert;
    PlainLabel *m_status;
    Protection m_protection = Protection::Plain;
    bool m_protectionAssumed = false; //!< see DeadLetter::protectionAssumed
    QString m_keyName;
    bool m_decrypting = false; //!< the broker is being asked
    QString m_shape;
    bool m_hasPayload = false;
};

} // namespace dlo
