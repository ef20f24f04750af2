// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "payload/fields/messagedecoder.h"
#include "base/core/job.h"
#include "payload/masking/maskrules.h"
#include "views/editor/payload/faultplaces.h"

#include <QObject>

class QTabWidget;

namespace dlo {

class HighlightedText;
class MaskNotice;

/*! While a message is masked, replaces the payload and header pages of its tabs by read-only masked text. The real
   pages stay hidden and keep the real bytes, so masked text never reaches what is sent. Object names: maskedPayload,
   maskedHeaders. */
class MaskedTabs final : public QObject
{
    Q_OBJECT
public:
    MaskedTabs(QTabWidget &tabs, QWidget &payload, QWidget &headers); //!< becomes a child of \a tabs

    //! Empty \a rules restore the real pages. Emits errorMasked() at once, and again if a worker had to be used.
    void showLetter(const DeadLetter &letter, const MaskRules &rules, const MessageDecoder &decoder);
    void setFaults(const FaultPlaces &faults); //!< underlined in the masked payload
    void setEdited(bool edited); //!< there is a draft, which the masked pages do not show
    [[nodiscard]] int indexOf(QWidget *page) const; //!< the tab of a real page, or of its replacement
    //! Focuses Reveal. False if the payload is not masked.
    bool focusReveal();

Q_SIGNALS:
    void errorMasked(const QString &error); //!< the error text that may be shown

private:
    struct Page
    {
        QWidget *real;
        QWidget *masked = nullptr; //!< created on first use
        MaskNotice *notice = nullptr;
        HighlightedText *text = nullptr;
    };
    struct Texts
    {
        QString payload = {};
        QString remark = {};
        QString headers = {};
        QString error = {};
    };
    [[nodiscard]] static Texts textsOf(const DeadLetter &letter, const MaskRules &rules, const MessageDecoder &decoder);
    void build(Page &page);
    void setMasked(Page &page, bool masked);
    void showTexts(const Texts &texts);
    void updateNotices();
    void markFaults();

    QTabWidget &m_tabs;
    Page m_payload;
    Page m_headers;
    LatestJob<Texts> m_job;
    FaultPlaces m_faults;
    LatestJob<std::vector<TextProblem>> m_marking;
    QString m_remark;
    bool m_edited = false;
};

} // namespace dlo
