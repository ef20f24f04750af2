// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/payloadbar.h"

#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/decodersentences.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QMenu>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr int lastDecoder = int(DecoderId::WrappedBody);

bool takesSchema(DecoderId id)
{
    return id == DecoderId::AvroSingleObject || id == DecoderId::Confluent;
}
} // namespace

PayloadBar::PayloadBar(QWidget *parent)
    : QWidget(parent)
    , m_view(namedWidget<QComboBox>("payloadView", tr("Payload view"), this))
    , m_charset(namedWidget<QComboBox>("payloadCharset", tr("Character set"), this))
    , m_crumbs(namedWidget<QWidget>("payloadLayers", this))
    , m_crumbRow(innerRow(m_crumbs, 0))
    , m_decode(toolButton("payloadDecode"_L1, tr("Decode"), this))
    , m_menu(namedWidget<QMenu>("payloadDecodeMenu", this))
{
    m_view->setToolTip(m_view->accessibleName());
    m_view->setFrame(false);
    m_view->addItem(tr("JSON"), int(PayloadView::Json));
    m_view->addItem(tr("Text"), int(PayloadView::Text));
    m_view->addItem(tr("Hex"), int(PayloadView::Hex));
    m_view->addItem(tr("Fields"), int(PayloadView::Fields));
    for (const auto charset : charset::available())
        m_charset->addItem(charset::name(charset), int(charset));
    m_charset->hide();
    m_decode->setToolTip(tr("View the payload through a decoder without changing it"));
    m_decode->setPopupMode(QToolButton::InstantPopup);
    m_decode->setAutoRaise(true);
    m_decode->setFocusPolicy(Qt::TabFocus);
    m_decode->setMenu(m_menu);
    fillMenu();

    auto *row = innerRow(this, 6);
    row->addWidget(m_view);
    row->addWidget(m_charset);
    row->addWidget(m_crumbs);
    row->addStretch(1);
    row->addWidget(m_decode);

    connect(m_view, &QComboBox::activated, this,
            [this] { Q_EMIT viewChosen(PayloadView(m_view->currentData().toInt())); });
    connect(m_charset, &QComboBox::activated, this,
            [this] { Q_EMIT charsetChosen(TextCharset(m_charset->currentData().toInt())); });
}

void PayloadBar::addBadge(QWidget *badge)
{
    auto *row = static_cast<QHBoxLayout *>(layout());
    row->insertWidget(row->indexOf(m_decode), badge);
}

void PayloadBar::setView(PayloadView view)
{
    m_view->setCurrentIndex(m_view->findData(int(view)));
    m_charset->setVisible(view == PayloadView::Text);
}

void PayloadBar::setCharset(TextCharset charset)
{
    m_charset->setCurrentIndex(m_charset->findData(int(charset)));
}

QToolButton *PayloadBar::addCrumb(const QString &text, const QString &tip, int layers)
{
    auto *button = symbolButton({}, text, tip, m_crumbs);
    button->setFocusPolicy(Qt::TabFocus);
    m_crumbRow->addWidget(button);
    connect(button, &QToolButton::clicked, this, [this, layers] { Q_EMIT layersChosen(layers); });
    return button;
}

void PayloadBar::setLayers(const std::vector<DecoderId> &layers, bool part)
{
    const auto old = m_crumbs->findChildren<QWidget *>(Qt::FindDirectChildrenOnly);
    const bool hadFocus = m_crumbs->isAncestorOf(window()->focusWidget());
    for (auto *widget : old) {
        widget->hide();
        widget->setObjectName({});
        widget->deleteLater(); // perhaps this is its own click
    }
    m_crumbs->setVisible(!layers.empty());
    if (layers.empty()) {
        if (hadFocus)
            m_view->setFocus(Qt::OtherFocusReason);
        return;
    }
    addCrumb(tr("Payload"), tr("Remove all decoders"), 0)->setObjectName("payloadLayer0"_L1);
    for (int count = 1; const auto id : layers) {
        auto *arrow = new QLabel(u"›"_s, m_crumbs);
        m_crumbRow->addWidget(arrow);
        const bool last = count == int(layers.size());
        const auto name = sentences::decoderName(id);
        const auto text = last && part ? tr("%1 (partial)").arg(name) : name;
        auto *crumb = addCrumb(
            text, last ? tr("Last decoder: %1").arg(text) : tr("Remove the decoders after %1").arg(name), count);
        crumb->setObjectName(u"payloadLayer%1"_s.arg(count));
        ++count;
    }
    auto *remove = addCrumb(u"✕"_s, tr("Remove %1").arg(sentences::decoderName(layers.back())), int(layers.size()) - 1);
    remove->setObjectName("payloadRemoveLayer"_L1);
    if (hadFocus)
        remove->setFocus(Qt::OtherFocusReason);
}

void PayloadBar::setSuggested(const std::vector<DecoderId> &ids)
{
    if (m_suggested == ids)
        return;
    m_suggested = ids;
    fillMenu();
}

void PayloadBar::setDecodable(bool decodable)
{
    m_decode->setEnabled(decodable);
}

void PayloadBar::addDecoder(DecoderId id, QMenu *menu)
{
    auto *action = menu->addAction(sentences::decoderName(id), this, [this, id] { Q_EMIT decodeChosen(id); });
    action->setObjectName(u"decode_%1"_s.arg(int(id)));
}

void PayloadBar::fillMenu()
{
    m_menu->clear();
    m_menu->addAction(tr("Decoders of this queue…"), this, &PayloadBar::queueDecodersRequested)
        ->setObjectName("decodeQueue"_L1);
    m_menu->addSeparator();
    if (!m_suggested.empty()) {
        m_menu->addSection(tr("Suggested"));
        for (const auto id : m_suggested)
            addDecoder(id, m_menu);
        m_menu->addSection(tr("All decoders"));
    }
    for (int id = 0; id <= lastDecoder; ++id) {
        if (DecoderId(id) == DecoderId::AvroSingleObject) // keeps the Avro entries together
            addDecoder(DecoderId::AvroContainer, m_menu);
        addDecoder(DecoderId(id), m_menu);
        if (!takesSchema(DecoderId(id)))
            continue;
        auto *action = m_menu->addAction(tr("%1 with schema file…").arg(sentences::decoderName(DecoderId(id))));
        action->setObjectName(u"decodeWithSchema_%1"_s.arg(id));
        connect(action, &QAction::triggered, this, [this, id] { Q_EMIT schemaWanted(DecoderId(id)); });
    }
}

} // namespace dlo
