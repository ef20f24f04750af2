// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/payloadpanel.h"

#include "brokers/headerrules.h"
#include "base/json/utf8.h"
#include "views/common/badge.h"
#include "views/common/icons.h"
#include "views/common/plainlabel.h"
#include "views/common/text/sentences.h"
#include "views/editor/text/editorpane.h"
#include "views/editor/text/pointerline.h"
#include "views/editor/payload/drafts.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/editor/payload/payloadviews.h"
#include "views/editor/payload/payloadbar.h"
#include "views/common/dialogparts.h"

#include <QAction>
#include <QHBoxLayout>
#include <QLocale>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
//! What a payload is that is easily taken for "nothing".
QString shapeOf(QByteArrayView payload)
{
    const auto bare = payload.trimmed();
    if (payload.isEmpty())
        return PayloadPanel::tr("The payload is empty (0 bytes).");
    if (bare.isEmpty())
        return PayloadPanel::tr("The payload contains only whitespace.");
    if (bare == "null")
        return PayloadPanel::tr("The payload is the JSON value null.");
    if (bare == "\"\"")
        return PayloadPanel::tr("The payload is the empty JSON string \"\".");
    if (bare == "0")
        return PayloadPanel::tr("The payload is the JSON number 0.");
    if (bare == "false")
        return PayloadPanel::tr("The payload is the JSON value false.");
    if (payload.startsWith("\xef\xbb\xbf"))
        return PayloadPanel::tr("The payload begins with a byte order mark (EF BB BF), which JSON does not allow.");
    return {};
}

//! Of a large one only the beginning is looked at: this is asked often.
bool isUtf8(const QByteArray &bytes)
{
    constexpr qsizetype looked = qsizetype(256) * 1024;
    const auto invalid = utf8::firstInvalid(QByteArrayView(bytes).first(std::min(bytes.size(), looked)));
    return invalid < 0 || (bytes.size() > looked && invalid > looked - 4); // a character cut in two
}
} // namespace

PayloadPanel::PayloadPanel(QWidget *parent)
    : QWidget(parent)
    , m_editor(new PayloadEditor(this))
    , m_editorPane(new EditorPane(m_editor, this))
    , m_views(new PayloadViews(m_editor, m_editorPane, this))
    , m_note(wrappedLabel("payloadNote", this))
    , m_error(wrappedLabel("payloadError", this))
    , m_goToError(toolButton("payloadGoToError"_L1, tr("Go to error"), this))
    , m_badge(new Badge(this))
    , m_pointerArea(new QWidget(this))
    , m_revert(toolButton("payloadRevert", {}, this))
    , m_status(elidedLabel("payloadStatus", this))
{
    m_badge->setObjectName("payloadProtection"_L1);
    m_goToError->setToolTip(tr("Move the cursor to the JSON syntax error"));
    m_revert->setAutoRaise(true);
    m_revert->setIcon(lineIcon(u"revert"_s));
    m_status->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    m_status->setMinimumHeight(m_revert->sizeHint().height()); // the editor keeps its height when a button appears
    m_views->bar()->addBadge(m_badge);

    auto *errorRow = nestedRow(8);
    errorRow->addWidget(m_error, 1);
    errorRow->addWidget(m_goToError, 0, Qt::AlignTop);
    auto *pointerRow = innerRow(m_pointerArea);
    m_editorPane->layout()->removeWidget(m_editorPane->pointerLine());
    pointerRow->addWidget(m_editorPane->pointerLine());
    m_pointerArea->setMinimumWidth(80);
    // The status gets the width of its text, which is its maximum, and the pointer gets the rest.
    auto *statusRow = nestedRow(4);
    statusRow->addWidget(m_pointerArea, 1);
    statusRow->addStretch();
    statusRow->addWidget(m_status, 100);
    statusRow->addWidget(m_revert);
    auto *column = paddedColumn(this, {0, 3, 0, 0}, 2);
    column->addWidget(m_note);
    column->addWidget(m_views, 1);
    column->addLayout(errorRow);
    column->addLayout(statusRow);

    connect(m_goToError, &QToolButton::clicked, m_views, &PayloadViews::goToError);
    connect(m_views, &PayloadViews::composedChanged, this, [this] {
        updateError();
        updateStatus();
        updateNote();
        Q_EMIT composedChanged();
        Q_EMIT stateChanged();
    });
    connect(m_views, &PayloadViews::editedChanged, this, [this](bool edited) {
        updateStatus();
        Q_EMIT editedChanged(edited);
        Q_EMIT stateChanged();
    });
    connect(m_views, &PayloadViews::stateChanged, this, [this] {
        updateNote();
        updateError();
        updateStatus();
        Q_EMIT stateChanged();
    });
    connect(m_views, &PayloadViews::typed, this, &PayloadPanel::typed);
    connect(m_views, &PayloadViews::positionChanged, this, &PayloadPanel::updateStatus);
    clear();
}

void PayloadPanel::setRevertAction(QAction *action)
{
    action->setIcon(m_revert->icon());
    m_revert->setDefaultAction(action);
    m_revert->setAccessibleName(action->iconText());
}

void PayloadPanel::addBelow(QWidget *widget)
{
    layout()->addWidget(widget);
}

void PayloadPanel::showPayload(const DeadLetter &letter, bool decrypting)
{
    m_hasPayload = letter.payload.isPresent() && !decrypting;
    describe(letter, decrypting);
    m_views->showPayload(letter.payload, m_hasPayload);
    updateNote();
}

bool PayloadPanel::isLoading() const
{
    return m_views->isLoading();
}

void PayloadPanel::showDraft(const Draft &draft, bool protectionAssumed)
{
    m_hasPayload = true;
    DeadLetter shown;
    shown.payload = Slice::of(draft.document.payload());
    shown.protection = draft.protection;
    shown.protectionAssumed = protectionAssumed;
    shown.keyName = draft.keyName;
    describe(shown, false);
    m_views->showDraft(draft);
    updateNote();
}

void PayloadPanel::clear()
{
    m_hasPayload = false;
    describe({}, false);
    m_shape.clear();
    m_views->clear();
    updateNote();
}

bool PayloadPanel::isEdited() const
{
    return m_views->isEdited();
}

std::optional<Draft> PayloadPanel::draft() const
{
    auto draft = m_views->draft();
    if (draft) {
        draft->protection = m_protection;
        draft->keyName = m_keyName;
    }
    return draft;
}

void PayloadPanel::describe(const DeadLetter &letter, bool decrypting)
{
    m_protection = letter.protection;
    m_protectionAssumed = letter.protectionAssumed;
    m_keyName = letter.keyName;
    m_decrypting = decrypting;
    m_editor->setPlaceholderText({});
    if (!letter.payload.isPresent() && letter.bodyNotKept) {
        m_shape = tr("The broker did not keep this dead letter's payload. It can be republished only while the "
                     "original message still exists.");
    } else if (!letter.payload.isPresent()) {
        m_shape = tr("The broker returned no payload for this message. This is not the same as an empty payload.");
    } else if (decrypting) {
        m_shape = tr("The payload is encrypted. Requesting the plaintext from the broker…");
    } else if (letter.protection == Protection::Envelope) {
        m_shape = tr("This is the envelope of an encrypted payload. It cannot be decrypted here.");
    } else if (letter.bodyNotKept) {
        m_shape = tr("The broker did not keep this dead letter's payload, so it was recovered from the original "
                     "message. It can be republished, but not replayed.");
    } else if (hasNullPayload(letter)) {
        m_shape = tr("The value is null (a tombstone). This is not the same as an empty payload.");
        m_editor->setPlaceholderText(u"null"_s);
    } else {
        m_shape = shapeOf(letter.payload.view());
        if (letter.payload.size() == 0)
            m_editor->setPlaceholderText(tr("empty"));
    }
}

void PayloadPanel::updateNote()
{
    QStringList notes;
    if (!m_shape.isEmpty() && (!isEdited() || m_shape != shapeOf(m_views->controller().document().payload())))
        notes.append(m_shape);
    notes += m_views->notes();
    const auto &base = m_editor->base();
    const auto view = m_views->view();
    const auto &looks = m_views->controller().looks();
    const bool known = m_hasPayload && !isLoading() && view != PayloadView::Hex && !base.original().isEmpty();
    if (known && m_views->isForeignText())
        notes.append(tr("Read-only: some bytes are not valid in this character set. The Hex view shows all bytes."));
    else if (known && !base.isEditable() && isUtf8(base.original()))
        notes.append(tr("Read-only: the text contains NUL characters, mixed line endings or other characters that a "
                        "text editor would change. To change it, apply an edited export."));
    else if (known && !base.isEditable())
        notes.append(tr("Read-only in this view: the payload is not valid UTF-8."));
    else if (known && looks.isSure && !looks.isJson && view != PayloadView::Fields && !isEdited() && m_shape.isEmpty())
        notes.append(looks.error ? sentences::jsonError(*looks.error) : tr("The payload is not JSON."));
    if (isLoading())
        notes.append(tr("Loading…"));
    if (view != PayloadView::Hex && !m_editor->isHighlighted())
        notes.append(tr("Syntax highlighting is off: the text exceeds %1 or a line exceeds %2.")
                         .arg(sentences::size(PayloadEditor::maxHighlighted),
                              sentences::size(PayloadEditor::maxHighlightedLine)));
    showLine(m_note, notes.join(u'\n'));

    updateBadge();
}

//! How the payload came to be readable, or that it did not.
void PayloadPanel::updateBadge()
{
    using State = colours::State;
    constexpr qsizetype longest = 40; // of a badge's name; the tooltip has all of it
    m_badge->setToolTip({});
    switch (m_protection) {
    case Protection::Plain:
        m_badge->hide();
        break;
    case Protection::DecryptedByBroker:
        if (m_protectionAssumed) {
            m_badge->show(State::Warning, tr("encryption unknown"));
            m_badge->setToolTip(tr("The queue's encryption setting could not be read, so the payload is treated as "
                                   "decrypted and is not written to disk."));
        } else {
            m_badge->show(State::Info, sentences::protection(m_protection));
        }
        break;
    case Protection::DecryptedHere:
        m_badge->show(State::Info,
                      sentences::protection(m_protection,
                                            m_keyName.size() > longest ? m_keyName.left(longest) + u'…' : m_keyName));
        m_badge->setToolTip(PlainLabel::literalToolTip(sentences::protection(m_protection, m_keyName)));
        break;
    case Protection::Envelope:
        m_badge->show(State::Warning, m_decrypting ? tr("encrypted") : tr("cannot be decrypted"));
        break;
    }
}

void PayloadPanel::updateError()
{
    const auto &composed = m_views->lastComposed();
    auto why = m_views->whyNotSendable();
    if (why.isEmpty() && composed.error)
        why = sentences::jsonError(*composed.error);
    const bool shown = !why.isEmpty() && m_views->isEdited();
    m_error->setVisible(shown);
    m_goToError->setVisible(shown && (composed.error || composed.unwritable >= 0));
    m_error->setText(shown ? why : QString());
    setTextColour(m_error, colours::state(colours::State::Error, palette()).text);
}

void PayloadPanel::updateStatus()
{
    const bool edited = m_views->isEdited();
    m_pointerArea->setVisible(m_views->showsEditor());
    m_revert->setVisible(edited);
    const auto &composed = m_views->lastComposed();
    const bool known = m_hasPayload && !m_views->controller().isWorking();
    const QLocale locale;
    QStringList parts;
    if (known && composed.error && edited) {
        parts.append(tr("invalid JSON")); // a count of bytes would mean nothing
    } else if (known && edited && (composed.problem || composed.unwritable >= 0)) {
        parts.append(tr("cannot be encoded"));
    } else if (known && !edited) {
        parts.append(sentences::size(composed.bytes.size()));
    } else if (known && stack().plainText()) {
        parts.append(tr("edited and encrypted again"));
    } else if (known && composed.changedBytes > 16) { // it may include all that lies between two edits
        parts.append(tr("at most %1 changed").arg(sentences::size(composed.changedBytes)));
    } else if (known) {
        const auto identical = locale.toString(composed.identicalBytes);
        parts.append(tr("%Ln byte(s) changed, %1 identical", nullptr, int(composed.changedBytes)).arg(identical));
    }
    if (const auto position = m_views->position(); !position.isEmpty())
        parts.append(position);
    const auto status = parts.join(u" · "_s);
    m_status->setMaximumWidth(m_status->fontMetrics().horizontalAdvance(status) + 4);
    m_status->setText(status);
}

const DecoderStack &PayloadPanel::stack() const
{
    return m_views->controller().document().stack();
}

Protection PayloadPanel::shownProtection() const
{
    return stack().plainText() ? Protection::DecryptedHere : m_protection;
}

} // namespace dlo
