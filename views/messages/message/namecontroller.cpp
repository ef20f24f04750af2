// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/namecontroller.h"

#include "messages/names/namecache.h"
#include "session/session.h"
#include "views/editor/text/cursorplace.h"
#include "views/editor/text/editorpane.h"
#include "views/editor/text/pointerline.h"
#include "views/messages/message/currentletter.h"
#include "views/messages/message/letterheading.h"
#include "views/editor/payload/fieldsview.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/editor/payload/payloadviews.h"
#include "views/review/send/namechoice.h"
#include "views/common/text/visibletext.h"

#include <QMenu>

namespace dlo {

NameController::NameController(const CurrentLetter &current, LetterHeading &heading, PayloadPanel &payload)
    : m_current(current)
    , m_heading(heading)
    , m_payload(payload)
{
    connect(payload.editorPane(), &EditorPane::menuAboutToShow, this, &NameController::extendEditorMenu);
    FieldsView *fields = payload.views()->fieldsView();
    fields->offerNaming();
    connect(fields, &FieldsView::namingRequested, this, &NameController::choose);
}

void NameController::showName()
{
    const auto &listed = m_current.listed();
    if (!listed || !m_current.session())
        return;
    NameCache &names = m_current.session()->names();
    connect(&names, &NameCache::changed, this, &NameController::showName, Qt::UniqueConnection);
    // The details may have a payload that the list lacks or could not decrypt.
    const bool isListedWhole = listed->payload.isPresent() && listed->protection != Protection::Envelope;
    const MessageName name = names.nameOf(isListedWhole ? *listed : m_current.whole());
    m_heading.showName(name.label(), MessageNamer::titleOf(name.field));
}

void NameController::extendEditorMenu(QMenu *menu)
{
    if (!m_payload.editorPane()->pointerLine()->canCopy())
        return;
    const CursorPlace *place = m_payload.editor()->place();
    menu->addSeparator();
    QAction *action = menu->addAction(QString(), this, [this, place] { choose(place->pointer()); });
    action->setObjectName("payloadNameField");
    const auto update = [action, place] {
        action->setEnabled(place->isCurrent() && !place->pointer().isEmpty());
        action->setText(
            action->isEnabled()
                ? tr("Name messages b&y %1").arg(actionText(MessageNamer::titleOf(place->pointer()).left(40)))
                : tr("Name messages b&y this field"));
    };
    connect(place, &CursorPlace::changed, action, update);
    update();
}

void NameController::choose(const QString &pointer)
{
    if (const auto path = FieldPath::parse(pointer); path && m_current.listed() && m_current.session())
        chooseNameField(m_current.session()->letters().decoder(), m_current.listed()->address.queue, *path, &m_heading);
}

} // namespace dlo
