// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/maskedtabs.h"

#include "payload/fields/maskmarker.h"
#include "views/common/masknotice.h"
#include "views/editor/payload/highlightedtext.h"
#include "views/common/text/masktexts.h"
#include "views/common/text/decodersentences.h"
#include "views/common/visiblelines.h"

#include <QFontDatabase>
#include <QPushButton>
#include <QTabBar>
#include <QTabWidget>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

MaskedTabs::MaskedTabs(QTabWidget &tabs, QWidget &payload, QWidget &headers)
    : QObject(&tabs)
    , m_tabs(tabs)
    , m_payload{.real = &payload}
    , m_headers{.real = &headers}
{ }

MaskedTabs::Texts MaskedTabs::textsOf(const DeadLetter &letter, const MaskRules &rules, const MessageDecoder &decoder)
{
    constexpr qsizetype longest = 50'000; // characters that a text widget lays out without delay
    const MaskedMessage masked = maskMessage(rules, letter, decoder);
    const auto &decoders = masked.payload.decoders;
    return {.payload = rules.masksPayloads() ? visibleLines(masked.payload.text(longest)) : QString(),
            .remark = decoders.empty() ? masktexts::whyHidden(masked.payload)
                                       : tr("Decoded as %1.").arg(sentences::decoderChain(decoders)),
            .headers = masktexts::headers(masked.headers).left(longest),
            .error = masked.error};
}

void MaskedTabs::showLetter(const DeadLetter &letter, const MaskRules &rules, const MessageDecoder &decoder)
{
    m_job.cancel();
    setMasked(m_payload, rules.masksPayloads());
    setMasked(m_headers, !rules.isEmpty());
    if (rules.isEmpty())
        return showTexts({.error = letter.error});
    if (isQuickToMask(letter, decoder))
        return showTexts(textsOf(letter, rules, decoder));
    showTexts({.remark = tr("Masking…"), .error = letter.error.isEmpty() ? QString() : QString(maskmarker::text)});
    m_job.start(
        this, [letter, rules, decoder] { return textsOf(letter, rules, decoder); },
        [this](const Texts &texts) { showTexts(texts); });
}

void MaskedTabs::setFaults(const FaultPlaces &faults)
{
    m_faults = faults;
    markFaults();
}

void MaskedTabs::markFaults()
{
    QPlainTextEdit *view = m_payload.text;
    if (!view)
        return;
    m_marking.start(
        this, [faults = m_faults, text = view->toPlainText()] { return faults.in(text, text); },
        [view](const std::vector<TextProblem> &problems) {
            QList<QTextEdit::ExtraSelection> marks;
            for (const TextProblem &problem : problems) {
                QTextCursor place(view->document());
                place.setPosition(int(problem.from));
                if (marks.isEmpty() && view->textCursor().selectionEnd() == 0)
                    view->setTextCursor(place);
                place.setPosition(int(problem.to), QTextCursor::KeepAnchor);
                marks.append({place, problemFormat(problem.severity, view->palette())});
            }
            view->setExtraSelections(marks);
        });
}

void MaskedTabs::setEdited(bool edited)
{
    m_edited = edited;
    updateNotices();
}

int MaskedTabs::indexOf(QWidget *page) const
{
    const int index = m_tabs.indexOf(page);
    return index >= 0 ? index : m_tabs.indexOf(page == m_payload.real ? m_payload.masked : m_headers.masked);
}

bool MaskedTabs::focusReveal()
{
    if (m_tabs.indexOf(m_payload.real) >= 0)
        return false;
    m_tabs.setCurrentWidget(m_payload.masked);
    m_payload.notice->findChild<QPushButton *>()->setFocus(Qt::OtherFocusReason);
    return true;
}

void MaskedTabs::build(Page &page)
{
    const bool isPayload = &page == &m_payload;
    page.masked = new QWidget(&m_tabs);
    page.notice = new MaskNotice({}, page.masked);
    page.text = new HighlightedText(page.masked);
    page.text->setObjectName(isPayload ? "maskedPayload"_L1 : "maskedHeaders"_L1);
    page.text->setAccessibleName(isPayload ? tr("Masked payload") : tr("Masked headers"));
    page.text->setPlaceholderText(isPayload ? QString() : tr("No headers"));
    page.text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    page.text->setTabChangesFocus(true);
    page.text->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    auto *column = new QVBoxLayout(page.masked);
    column->setContentsMargins(0, 2, 0, 0);
    column->setSpacing(2);
    column->addWidget(page.notice);
    column->addWidget(page.text, 1);
    auto *reveal = page.notice->findChild<QPushButton *>();
    QWidget::setTabOrder(m_tabs.tabBar(), reveal);
    QWidget::setTabOrder(reveal, page.text);
}

void MaskedTabs::setMasked(Page &page, bool masked)
{
    if (masked == (m_tabs.indexOf(page.real) < 0))
        return;
    if (!page.masked)
        build(page);
    QWidget *before = masked ? page.real : page.masked;
    QWidget *after = masked ? page.masked : page.real;
    const int index = m_tabs.indexOf(before);
    const int current = m_tabs.currentIndex();
    const bool hadFocus = before->isAncestorOf(m_tabs.window()->focusWidget());
    m_tabs.insertTab(index, after, m_tabs.tabText(index));
    m_tabs.removeTab(index + 1);
    m_tabs.setCurrentIndex(current);
    if (hadFocus)
        m_tabs.setFocus(Qt::OtherFocusReason);
}

void MaskedTabs::showTexts(const Texts &texts)
{
    const auto fill = [](const Page &page, const QString &text) {
        if (page.text)
            page.text->showText(text);
    };
    fill(m_payload, texts.payload);
    fill(m_headers, texts.headers);
    m_remark = texts.remark;
    markFaults();
    updateNotices();
    Q_EMIT errorMasked(texts.error);
}

void MaskedTabs::updateNotices()
{
    const QString state = m_edited ? tr("Your draft is not shown, but Republish sends it.") : tr("Read-only view.");
    if (m_payload.notice)
        m_payload.notice->setText(m_remark.isEmpty() ? state : m_remark + u' ' + state);
    if (m_headers.notice)
        m_headers.notice->setText(state);
}

} // namespace dlo
