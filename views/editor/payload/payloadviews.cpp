// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/payloadviews.h"

#include "base/core/job.h"
#include "views/common/banner.h"
#include "views/common/text/decodersentences.h"
#include "views/common/text/schemafilesentences.h"
#include "views/editor/text/largetextpane.h"
#include "views/editor/text/largetextview.h"
#include "views/editor/payload/fieldsview.h"
#include "views/editor/payload/hexview.h"
#include "views/editor/payload/payloadbar.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/common/text/sentences.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"

#include <QAction>
#include <QFileDialog>
#include <QStackedWidget>
#include <QVBoxLayout>
#include <QTextCursor>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr qsizetype copiedAtOnce = qsizetype(8) * 1024 * 1024; // bytes that are copied in a millisecond or two

QString editedExportHint()
{
    return PayloadViews::tr("To change the bytes, use Redrive → Fix → Apply edited export.");
}
} // namespace

PayloadViews::PayloadViews(PayloadEditor *editor, QWidget *editorPage, QWidget *parent)
    : QWidget(parent)
    , m_editor(editor)
    , m_editorPage(editorPage)
    , m_large(new LargeTextPane(this))
    , m_hex(new HexView(this))
    , m_fields(new FieldsView(editor, this))
    , m_bar(new PayloadBar(this))
    , m_hint(hiddenBanner("payloadHint", this))
    , m_stack(new QStackedWidget(this))
    , m_decodeSuggested(namedAction("payloadDecodeSuggested", tr("Decode"), this))
    , m_decodeMore(namedAction("payloadDecodeMore", tr("Decode more"), this))
    , m_lookAtPart(namedAction("payloadLookAtPart", tr("Show partial result"), this))
{
    m_stack->addWidget(editorPage);
    m_stack->addWidget(m_large);
    m_stack->addWidget(m_hex);
    m_stack->addWidget(m_fields);
    auto *column = innerColumn(this, 3);
    column->addWidget(m_bar);
    column->addWidget(m_hint);
    column->addWidget(m_stack, 1);
    connect(m_stack, &QStackedWidget::currentChanged, this, &PayloadViews::positionChanged);
    connectBar();
    connectViews();
}

bool PayloadViews::showsEditor() const
{
    return m_stack->currentWidget() == m_editorPage;
}

void PayloadViews::connectBar()
{
    connect(m_bar, &PayloadBar::viewChosen, this, &PayloadViews::chooseView);
    connect(m_bar, &PayloadBar::charsetChosen, this, &PayloadViews::chooseCharset);
    connect(m_bar, &PayloadBar::decodeChosen, this,
            [this](DecoderId id) { whenCurrent([this, id] { m_controller.decode({id}); }); });
    connect(m_bar, &PayloadBar::queueDecodersRequested, this, &PayloadViews::queueDecodersRequested);
    connect(m_bar, &PayloadBar::schemaWanted, this, &PayloadViews::chooseSchema);
    connect(m_bar, &PayloadBar::layersChosen, this,
            [this](int count) { whenCurrent([this, count] { m_controller.removeDownTo(std::size_t(count)); }); });
    connect(m_decodeSuggested, &QAction::triggered, this,
            [this] { whenCurrent([this] { m_controller.decode(m_controller.suggestions().chain); }); });
    connect(m_decodeMore, &QAction::triggered, this, [this] { m_controller.decodeMore(); });
    connect(m_lookAtPart, &QAction::triggered, this,
            [this] { whenCurrent([this] { m_controller.lookAtPart(!m_controller.isLookingAtPart()); }); });
    connect(m_hint, &Banner::dismissed, this, [this] {
        m_decodingProblem.clear();
        m_controller.forgetProblem();
    });
}

void PayloadViews::connectViews()
{
    connect(&m_controller, &PayloadController::shownChanged, this, &PayloadViews::onShownChanged);
    connect(&m_controller, &PayloadController::composedChanged, this, [this] {
        updateEdited();
        Q_EMIT composedChanged();
        goOn();
        showProblem();
    });
    connect(&m_controller, &PayloadController::looksChanged, this, &PayloadViews::onLooksChanged);
    for (const auto changed : {&PayloadController::problemChanged, &PayloadController::suggestionsChanged}) {
        connect(&m_controller, changed, this, &PayloadViews::updateBar);
        connect(&m_controller, changed, this, &PayloadViews::updateHint);
    }
    connect(&m_controller, &PayloadController::workingChanged, this, [this] {
        applyEditable(); // what would be typed meanwhile would be lost
        updateBar();
        Q_EMIT stateChanged();
    });
    connect(m_editor, &PayloadEditor::composedChanged, this, &PayloadViews::onEditorComposed);
    connect(m_editor, &PayloadEditor::editedChanged, this, &PayloadViews::updateEdited);
    connect(m_editor, &PayloadEditor::loaded, this, &PayloadViews::onEditorLoaded);
    connect(m_editor, &PayloadEditor::typed, this, &PayloadViews::typed);
    connect(m_editor, &PayloadEditor::leaveRequested, this, &PayloadViews::leaveRequested);
    connect(m_editor, &QPlainTextEdit::cursorPositionChanged, this, &PayloadViews::positionChanged);
    for (const ByteView *view : QList<ByteView *>{m_hex, m_large->view()}) {
        connect(view, &ByteView::refused, this, &PayloadViews::say);
        connect(view, &ByteView::leaveRequested, this, &PayloadViews::leaveRequested);
    }
    connect(m_hex, &HexView::moved, this, &PayloadViews::positionChanged);
    connect(m_large, &LargeTextPane::positionChanged, this, &PayloadViews::positionChanged);
    connect(m_fields, &FieldsView::refused, this, &PayloadViews::say);
    connect(m_fields, &FieldsView::leaveRequested, this, &PayloadViews::leaveRequested);
    connect(m_fields, &FieldsView::showRequested, this, [this](qsizetype position) {
        chooseView(PayloadView::Json);
        m_editor->goTo(position);
    });
}

//! Does something that needs what was typed: at once, or when it is composed.
void PayloadViews::whenCurrent(std::function<void()> then)
{
    m_then = std::move(then);
    composeSoon();
    goOn();
}

void PayloadViews::goOn()
{
    if (!m_then || m_restoring || !isComposedCurrent() || m_controller.isWorking())
        return;
    const auto then = std::exchange(m_then, {});
    if (lastComposed().unwritable >= 0) {
        say(tr("%1 Correct this first to keep your edits.").arg(whyNotSendable()));
        updateBar();
        return;
    }
    then();
}

void PayloadViews::chooseView(PayloadView view)
{
    whenCurrent([this, view] {
        m_chosenByHand = true;
        if (view == m_view)
            return updateBar();
        m_view = view;
        load();
    });
}

void PayloadViews::chooseCharset(TextCharset charset)
{
    whenCurrent([this, charset] {
        m_chosenByHand = true;
        m_charset = charset;
        m_editorOf = 0;
        load();
    });
}

void PayloadViews::chooseSchema(DecoderId id)
{
    auto *dialog = openFileDialog("payloadSchemaDialog", this, tr("Select Avro schema"), {},
                                  tr("Avro schemas (*.avsc *.avro *.json);;All files (*)"));
    connect(dialog, &QFileDialog::fileSelected, this, [this, id](const QString &name) {
        onWorker([name] { return schemafile::readAvroSchema(name); })
            .then(this,
                  [this, id, payload = m_controller.document().payload()](
                      const std::expected<QByteArray, schemafile::Fault> &schema) {
                      if (payload != m_controller.document().payload()) // another message is shown by now
                          return;
                      if (!schema)
                          return say(
                              tr("Could not load the schema. %1").arg(sentences::schemaFileFault(schema.error())));
                      whenCurrent([this, id, text = *schema] {
                          const auto &layers = m_controller.document().stack().layers();
                          if (!layers.empty() && layers.back().id == id) // its header only was shown
                              m_controller.removeDownTo(layers.size() - 1);
                          m_controller.decode({id}, text);
                      });
                  });
    });
    dialog->open();
}

void PayloadViews::composeSoon()
{
    if (usesEditor())
        m_editor->composeSoon();
}

bool PayloadViews::isComposedCurrent() const
{
    const bool view = !usesEditor() || m_editor->isComposedCurrent();
    // Whether an edited text must be JSON has to be known before it is sent.
    return view && m_controller.isComposedCurrent() && (m_controller.looks().isSure || !m_edited);
}

bool PayloadViews::isLoading() const
{
    return m_controller.isWorking() || m_preparing || (usesEditor() && m_editor->isLoading());
}

void PayloadViews::revert()
{
    if (!m_edited || isLoading())
        return;
    const auto &document = m_controller.document();
    const bool sameBase = document.stack().payload() == document.payload();
    if (sameBase && usesEditor() && m_editor->base().original() == document.before() && m_exact
        && (!m_editorIsPlain || m_charset == TextCharset::Utf8))
        return m_editor->revert(); // can be undone
    m_controller.revert();
}

void PayloadViews::goToError()
{
    const auto &error = lastComposed().error;
    const bool inEditor = usesEditor();
    if (error && m_view == PayloadView::Fields)
        chooseView(PayloadView::Json);
    if (error && inEditor) {
        m_editor->goTo(error->offset);
    } else if (error) {
        byteView()->goTo(error->offset);
        byteView()->setFocus(Qt::OtherFocusReason);
    } else if (lastComposed().unwritable >= 0) {
        m_editor->goTo(lastComposed().unwritable);
    }
}

void PayloadViews::focusView()
{
    if (m_view == PayloadView::Fields)
        m_fields->setFocus(Qt::ShortcutFocusReason);
    else if (usesEditor())
        m_editor->setFocus(Qt::ShortcutFocusReason);
    else
        byteView()->setFocus(Qt::ShortcutFocusReason);
}

QString PayloadViews::position() const
{
    if (m_view == PayloadView::Fields)
        return {};
    if (m_isLarge)
        return m_large->position();
    if (usesEditor())
        return tr("Ln %1, Col %2").arg(m_editor->line()).arg(m_editor->column());
    return tr("Offset %1").arg(m_hex->cursor());
}

QString PayloadViews::whyNotSendable() const
{
    const auto &composed = lastComposed();
    if (composed.unwritable >= 0)
        return tr("The character at position %1 cannot be encoded in %2.")
            .arg(composed.unwritable + 1)
            .arg(charset::name(m_charset));
    if (composed.problem)
        return sentences::encodeProblem(m_controller.document().stack().layers()[composed.problem->layer].id,
                                        composed.problem->problem);
    if (composed.error && m_controller.looks().isJson)
        return sentences::jsonError(*composed.error);
    return {};
}

std::optional<payloadtext::Comparison> PayloadViews::comparison() const
{
    if (!usesEditor() || m_editor->base().original() != m_controller.document().before()
        || (m_editorIsPlain && m_charset != TextCharset::Utf8))
        return std::nullopt;
    return payloadtext::Comparison{.base = m_editor->base(), .after = m_editor->lastTyped()};
}

QStringList PayloadViews::notes() const
{
    QStringList notes;
    const auto &stack = m_controller.document().stack();
    for (const auto &layer : stack.layers())
        notes.append(sentences::layerNotes(layer));
    if (const auto why = sentences::whyOnlyForLooking(stack); !why.isEmpty())
        notes.append(why);
    if (m_controller.isLookingAtPart())
        notes.append(tr("Read-only: only this part could be decoded."));
    if (const auto differ = sentences::rewriting(lastComposed().rewriting); !differ.isEmpty())
        notes.append(differ);
    if (m_view == PayloadView::Hex && mayEdit())
        notes.append(tr("The Hex view is read-only.") + u' ' + editedExportHint());
    return notes + largeNotes();
}

ByteView *PayloadViews::byteView() const
{
    return m_isLarge ? static_cast<ByteView *>(m_large->view()) : m_hex;
}

bool PayloadViews::isTooLarge() const
{
    const auto &before = m_controller.document().before();
    const auto &shown = m_controller.shown();
    if (std::max(before.size(), shown.size()) > maxInEditor || m_longLineOf == m_controller.revision())
        return true;
    // Text is shown in the lines it has; JSON in others, which are measured when they are known.
    return m_view == PayloadView::Text && m_charset == TextCharset::Utf8
        && payloadtext::longestLine(QByteArrayView(shown)) > maxLineInEditor;
}

//! In a read-only view: hex, or text that is too large for the editor.
void PayloadViews::showBytes()
{
    m_isLarge = m_view != PayloadView::Hex;
    if (m_isLarge) {
        m_exact = true;
        m_editorOf = 0;
        if (!m_editor->isSteppedBack())
            m_editor->stepBack();
    }
    if (m_view == PayloadView::Fields) {
        m_stack->setCurrentWidget(m_fields);
        m_fields->refresh();
        return;
    }
    m_stack->setCurrentWidget(m_isLarge ? static_cast<QWidget *>(m_large) : m_hex);
    if (std::exchange(m_isLarge ? m_largeOf : m_hexOf, m_controller.revision()) != m_controller.revision())
        byteView()->setBytes(m_controller.shown());
    showProblem();
}

//! What all of it looks like is known now. What somebody reads or edits already stays as it is shown.
void PayloadViews::onLooksChanged()
{
    const auto &looks = m_controller.looks();
    if (!m_chosenByHand && !m_isLarge && !m_edited && looks.view != m_view) {
        m_view = looks.view;
        m_charset = looks.charset;
        load();
    }
    updateBar();
    showProblem();
    Q_EMIT stateChanged();
    Q_EMIT composedChanged(); // whether what is wrong with it matters
    goOn();
}

//! Where the large text is not JSON: as it came, or as it is edited.
void PayloadViews::showProblem()
{
    if (!usesLarge())
        return;
    const auto &composed = lastComposed();
    const auto &error = m_edited ? composed.error : m_controller.looks().error;
    m_large->view()->setProblem(error && m_view == PayloadView::Json ? std::optional(error->offset) : std::nullopt);
}

QStringList PayloadViews::largeNotes() const
{
    QStringList notes;
    if (!usesLarge() || m_view == PayloadView::Fields)
        return notes;
    const auto &document = m_controller.document();
    const bool all = std::max(document.before().size(), m_controller.shown().size()) > maxInEditor;
    notes.append(all ? tr("Read-only and unformatted: the payload exceeds %1.").arg(sentences::size(maxInEditor))
                     : tr("Read-only and unformatted: a line exceeds %1.").arg(sentences::size(maxLineInEditor)));
    if (mayEdit())
        notes.last() += u' ' + editedExportHint();
    if (m_view == PayloadView::Text && m_charset != TextCharset::Utf8)
        notes.append(tr("Text of this size is always shown as UTF-8, regardless of its character set."));
    const auto &looks = m_controller.looks();
    if (m_view == PayloadView::Json && !looks.isSure)
        notes.append(tr("Validating JSON…"));
    else if (m_view == PayloadView::Json && !looks.isJson)
        notes.append(looks.error ? sentences::jsonError(*looks.error) : tr("The payload is not JSON."));
    return notes;
}

void PayloadViews::showPayload(const Slice &payload, bool editable)
{
    m_restoring.reset();
    m_then = {};
    m_editable = editable;
    m_chosenByHand = false;
    m_goTo.reset();
    m_hint->dismiss();
    ++m_loading;
    m_preparing = false;
    m_editorOf = m_hexOf = m_largeOf = m_longLineOf = 0;
    m_large->view()->setBytes({});
    if (payload.size() > PayloadController::syncLimit || m_editor->isSteppedBack()) {
        m_editor->clearContent();
        m_hex->setBytes({});
        m_fields->clear();
    }
    if (payload.size() <= copiedAtOnce)
        return takeDocument(payload.bytes());
    takeDocument({});
    m_preparing = true;
    Q_EMIT stateChanged();
    onWorker([payload] { return payload.bytes(); }).then(this, [this, loading = m_loading](const QByteArray &bytes) {
        if (loading != m_loading)
            return;
        m_preparing = false;
        takeDocument(bytes);
    });
}

void PayloadViews::takeDocument(const QByteArray &payload)
{
    m_controller.setDocument(PayloadDocument(payload));
    updateEdited();
    Q_EMIT stateChanged();
}

void PayloadViews::setQueueDecoding(const QueueDecoding &decoding, bool decode)
{
    m_controller.setQueueLayers(decoding.layers);
    if (std::exchange(m_decodingProblem, decoding.problem) != decoding.problem)
        updateHint();
    if (!decode || decoding.layers.empty())
        return;
    whenCurrent([this] {
        if (m_editable && !m_edited && !m_chosenByHand && m_controller.document().options().empty())
            m_controller.decode(m_controller.queueDecoders());
    });
}

void PayloadViews::clear()
{
    showPayload({}, false);
}

void PayloadViews::showDraft(const Draft &draft)
{
    showPayload({}, true);
    m_restoring = draft;
    m_controller.setDocument(draft.document);
    updateEdited();
    Q_EMIT stateChanged();
}

void PayloadViews::onShownChanged()
{
    if (m_restoring) {
        m_chosenByHand = true;
        m_view = m_restoring->view;
        m_charset = m_restoring->charset;
    } else if (m_controller.isLookingAtPart()) {
        const auto looks = payloadtext::looksOf(
            m_controller.shown().first(std::min<qsizetype>(m_controller.shown().size(), PayloadController::syncLimit)));
        m_view = looks.view == PayloadView::Hex ? PayloadView::Hex : PayloadView::Text;
        m_charset = looks.charset;
    } else if (!m_chosenByHand || !m_controller.document().options().empty()) {
        m_view = m_controller.looks().view;
        m_charset = m_controller.looks().charset;
    }
    load();
}

//! Shows what is there in the view that is chosen, unless that shows it already.
void PayloadViews::load()
{
    ++m_loading;
    m_preparing = false;
    const auto revision = m_controller.revision();
    updateBar();
    updateHint();
    applyEditable();
    if (m_restoring && m_restoring->text) {
        restore();
    } else if (m_view == PayloadView::Hex || isTooLarge()) {
        const auto restored = std::exchange(m_restoring, std::nullopt);
        showBytes();
        if (restored)
            byteView()->select(restored->cursor, 0);
    } else {
        m_isLarge = false;
        m_stack->setCurrentWidget(m_view == PayloadView::Fields ? static_cast<QWidget *>(m_fields) : m_editorPage);
        const bool plain = m_view == PayloadView::Text;
        if (m_editorOf != revision || m_editorIsPlain != plain)
            loadEditor();
        else if (m_view == PayloadView::Fields)
            m_fields->refresh();
    }
    updateEdited();
    Q_EMIT positionChanged();
    Q_EMIT stateChanged();
}

void PayloadViews::loadEditor()
{
    const auto before = m_controller.isLookingAtPart() ? m_controller.shown() : m_controller.document().before();
    const auto make = [before, shown = m_controller.shown(), plain = m_view == PayloadView::Text, charset = m_charset] {
        return plain ? payloadtext::asText(before, shown, charset) : payloadtext::asJson(before, shown);
    };
    m_editorIsPlain = m_view == PayloadView::Text;
    m_editorOf = m_controller.revision();
    if (std::max(before.size(), m_controller.shown().size()) <= PayloadController::syncLimit) {
        setEditorText(make());
        return;
    }
    m_preparing = true;
    m_editor->clearContent();
    m_fields->clear();
    onWorker(make).then(this, [this, loading = m_loading](const payloadtext::EditorText &text) {
        if (loading != m_loading)
            return;
        m_preparing = false;
        setEditorText(text);
    });
}

void PayloadViews::setEditorText(const payloadtext::EditorText &text)
{
    if (payloadtext::longestLine(text.typed.value_or(text.base.shown())) > maxLineInEditor) {
        m_longLineOf = m_controller.revision();
        return load();
    }
    m_exact = text.isExact;
    m_editor->setContent(text.base, mayEdit() && text.isExact, text.typed);
    if (m_view == PayloadView::Fields)
        m_fields->refresh(); // while the editor is filled
    Q_EMIT stateChanged();
}

void PayloadViews::applyEditable()
{
    const bool editable = mayEdit() && !m_preparing; // what is typed into the empty view would be lost
    if (!m_editor->isLoading())
        m_editor->setReadOnly(!editable || !m_exact || !m_editor->base().isEditable());
}

//! What was being typed, as it was.
void PayloadViews::restore()
{
    const auto draft = *m_restoring;
    m_isLarge = false;
    m_stack->setCurrentWidget(m_view == PayloadView::Fields ? static_cast<QWidget *>(m_fields) : m_editorPage);
    m_editorIsPlain = m_view == PayloadView::Text;
    m_editorOf = m_controller.revision();
    m_goTo = draft.cursor;
    m_exact = true;
    m_editor->setContent(draft.text->base, mayEdit(), draft.text->typed);
}

void PayloadViews::onEditorLoaded()
{
    m_restoring.reset();
    if (const auto place = std::exchange(m_goTo, std::nullopt))
        m_editor->select(*place, 0);
    applyEditable(); // perhaps a decoder is at work by now
    if (m_view == PayloadView::Fields)
        m_fields->refresh();
    Q_EMIT stateChanged();
    goOn();
}

void PayloadViews::onEditorComposed()
{
    if (m_view == PayloadView::Fields && !m_editor->isLoading())
        m_fields->refresh();
    if (!usesEditor() || m_preparing || m_editor->isLoading() || !m_editor->isComposedCurrent()
        || m_editorOf != m_controller.revision() || !mayEdit() || !m_exact)
        return;
    const auto &composed = m_editor->lastComposed();
    const auto charset = m_editorIsPlain ? m_charset : TextCharset::Utf8;
    const auto &present = m_controller.document().present();
    const bool same = charset == TextCharset::Utf8 && composed.bytes.size() == present.size()
        && composed.bytes.constData() == present.constData();
    if (same && !composed.error && m_controller.isComposedCurrent() && !lastComposed().error)
        return; // just put in
    ViewEdit edit{.text = composed.bytes, .charset = charset, .error = composed.error};
    const auto &document = m_controller.document();
    if (document.options().empty() && m_editor->base().original().constData() == document.payload().constData())
        edit.counted = {composed.changedBytes, composed.identicalBytes};
    if (m_editorIsPlain && !m_controller.looks().isJson)
        edit.error.reset(); // nobody said that this is JSON
    m_controller.edit(edit);
    m_editorOf = m_controller.revision();
}

void PayloadViews::updateEdited()
{
    bool edited
        = m_controller.document().isEdited() || lastComposed().unwritable >= 0 || (m_restoring && m_restoring->text);
    if (usesEditor() && !m_editor->isComposedCurrent())
        edited = m_editor->isEdited() || (edited && m_editor->base().original() != m_controller.document().before());
    if (edited == m_edited)
        return;
    m_edited = edited;
    Q_EMIT editedChanged(edited);
    Q_EMIT stateChanged();
}

std::optional<PayloadViews::Look> PayloadViews::look() const
{
    const auto &document = m_controller.document();
    if (m_restoring || m_edited || isLoading() || (!m_chosenByHand && document.options().empty())
        || std::ranges::any_of(document.options(), &DecodeOptions::isOfQueue))
        return std::nullopt;
    return Look{.layers = document.parts().layers, .view = m_view, .charset = m_charset};
}

std::optional<Draft> PayloadViews::draft() const
{
    if (m_restoring)
        return std::nullopt;
    Draft draft{.document = m_controller.document(), .view = m_view, .charset = m_charset};
    if (isLoading() || m_controller.isLookingAtPart())
        return draft; // there is nothing newer
    if (usesEditor()) {
        const bool current = m_editor->isComposedCurrent();
        draft.text = {.base = m_editor->base(), .typed = current ? m_editor->lastTyped() : m_editor->typedText()};
        draft.cursor = m_editor->textCursor().position();
    } else {
        draft.cursor = byteView()->cursor();
    }
    return draft;
}

void PayloadViews::updateBar()
{
    auto layers = m_controller.decoders();
    const bool part = m_controller.isLookingAtPart();
    if (part)
        layers.push_back(m_controller.problem()->id);
    m_bar->setView(m_view);
    m_bar->setCharset(m_charset);
    m_bar->setLayers(layers, part);
    m_bar->setSuggested(m_controller.suggestions().others);
    m_bar->setDecodable(m_editable && !part && !m_controller.isWorking());
}

void PayloadViews::updateHint()
{
    using Kind = Banner::Kind;
    if (const auto &problem = m_controller.problem()) {
        const bool some = !problem->what.partial.isEmpty();
        m_lookAtPart->setText(m_controller.isLookingAtPart() ? tr("Show undecoded bytes") : tr("Show partial result"));
        const auto what = problem->encoding ? sentences::encodeProblem(problem->id, problem->what)
                                            : sentences::decodeProblem(problem->id, problem->what);
        m_hint->show(problem->encoding ? Kind::Error : Kind::Warning,
                     {what,
                      problem->encoding ? tr("The decoder and your edits are kept. Correct the error or revert.")
                                        : tr("The payload is unchanged.")},
                     some ? m_lookAtPart : nullptr);
        return;
    }
    const auto &layers = m_controller.document().stack().layers();
    if (!layers.empty() && layers.back().decoded.cutAtLimit) {
        const auto size = sentences::size(layers.back().decoded.bytes.size());
        m_hint->show(Kind::Warning,
                     {tr("Decoded output is truncated at %1.").arg(size),
                      m_controller.canDecodeMore() ? QString() : tr("This is the maximum decoded size.")},
                     m_controller.canDecodeMore() ? m_decodeMore : nullptr);
        return;
    }
    if (layers.empty() && !m_decodingProblem.isEmpty()) {
        m_hint->show(Kind::Warning, {m_decodingProblem, tr("The raw payload is shown and can be sent unchanged.")});
        return;
    }
    if (const auto &chain = m_controller.suggestions().chain; !chain.empty() && m_editable) {
        m_hint->show(Kind::Info, {tr("Possible encoding: %1.").arg(sentences::decoderChain(chain)), {}},
                     m_decodeSuggested);
        return;
    }
    const QSignalBlocker blocker(m_hint); // nobody dismissed it
    m_hint->dismiss();
}

void PayloadViews::say(const QString &sentence)
{
    m_hint->show(Banner::Kind::Warning, {sentence, {}});
}

} // namespace dlo
