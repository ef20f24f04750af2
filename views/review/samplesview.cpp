// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/samplesview.h"

#include "brokers/descriptor.h"
#include "payload/masking/displaymask.h"
#include "payload/masking/maskedmessage.h"
#include "redrive/plannames.h"
#include "redrive/plantotals.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/editor/payload/diffview.h"
#include "views/review/samplepreview.h"
#include "views/common/text/changesentences.h"
#include "views/common/text/decodersentences.h"
#include "views/common/text/headersentences.h"
#include "views/common/text/preflightsentences.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QHeaderView>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr qsizetype mostText = 300; // characters of an error
constexpr qsizetype mostBytesAtOnce = qsizetype(16) * 1024; // of a payload that is changed and compared at once
constexpr int indexRole = Qt::UserRole;

QTreeWidgetItem *itemOf(const DeadLetter &letter, qsizetype index)
{
    auto *item
        = new QTreeWidgetItem({QString(), visible(letter.address.partition.value_or(QString())),
                               sentences::groupName(letter.failedGroup()), sentences::size(letter.payload.size())});
    item->setData(0, indexRole, index);
    return item;
}

QStringList headerLinesOf(const SamplePreview &preview, bool isMasked)
{
    const auto changes = headers::difference(preview.headersBefore, preview.headersAfter);
    if (changes.empty())
        return {};
    constexpr qsizetype mostLines = 8;
    const auto describe = isMasked ? sentences::maskedHeaderChanges : sentences::headerChanges;
    return QStringList{SamplesView::tr("Headers: %1").arg(sentences::headerSummary(changes))}
    + describe(preview.headersBefore, preview.headersAfter, changes).mid(0, mostLines);
}

} // namespace

SamplesView::SamplesView(bool showsPayload, WhyNot whyNot, Session *session, QWidget *parent)
    : QWidget(parent)
    , m_showsPayload(showsPayload)
    , m_whyNot(std::move(whyNot))
    , m_session(session)
    , m_layout(new QBoxLayout(QBoxLayout::TopToBottom, this))
    , m_list(namedWidget<QTreeWidget>("planSamples"_L1, this))
    , m_words(wrappedLabel("planSampleWords"_L1, this))
    , m_diff(new DiffView(nullptr, this))
{
    m_list->setHeaderLabels({tr("Message"), descriptorFor(session->profile().kind).vocabulary().partition,
                             tr("Consumer group"), tr("Size"), tr("Error")});
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_diff->setObjectName("planSampleDiff"_L1);
    m_diff->setMinimumHeight(120);
    m_diff->setInline(true); // beside the list, two columns would cut off the changes
    m_diff->hide();
    auto *preview = nestedColumn(4);
    preview->addWidget(m_words);
    preview->addWidget(m_diff, 1);
    preview->addStretch();
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(6);
    m_layout->addWidget(m_list, 1);
    m_layout->addLayout(preview);
    setFocusProxy(m_list);
    arrange();
    connect(m_list, &QTreeWidget::currentItemChanged, this, &SamplesView::showChosen);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        if ((m_showsExcerpt || (m_change && m_change->changesHeaders())) && m_session)
            showChosen();
    });
    connect(&session->names(), &NameCache::changed, this, [this] {
        showNamesAndErrors();
        arrange();
    });
}

void SamplesView::showNamesAndErrors()
{
    const MaskRules masks = DisplayMask::activeFor(m_session->profile().id);
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        QTreeWidgetItem *item = m_list->topLevelItem(row);
        const QVariant index = item->data(0, indexRole);
        if (!index.isValid())
            continue;
        const DeadLetter letter = m_letters[std::size_t(index.toLongLong())];
        const QString error = quickMaskedError(masks, letter, m_session->letters().decoder()).left(mostText);
        item->setText(0, visible(m_session->names().nameOf(letter, payloadLoader(m_whole)).text));
        item->setText(4, visible(error.section(u'\n', 0, 0)));
        item->setToolTip(0, PlainLabel::literalToolTip(letter.name() + u": "_s + error));
    }
}

//! With a change, the list shrinks to its IDs and the diff takes the room beside it.
void SamplesView::arrange()
{
    const bool hasDiff
        = m_change || std::ranges::any_of(m_parts.all, [](const PlanPart &part) { return !part.change.isNone(); });
    const ActionPolicy &policy = m_session->policy();
    m_layout->setDirection(hasDiff ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_layout->setStretch(1, hasDiff ? 3 : 0);
    for (int column = 1; column < m_list->columnCount(); ++column)
        m_list->setColumnHidden(column,
                                hasDiff || (column == 1 && policy.partitionKind() == PartitionKind::None)
                                    || (column == 2 && !policy.exists(Ability::ListGroups)));
    for (int column = 0; column < 4; ++column) {
        m_list->resizeColumnToContents(column);
        m_list->setColumnWidth(column, m_list->columnWidth(column) + style::gap);
    }
    m_list->setColumnWidth(0, std::min(m_list->columnWidth(0), hasDiff ? 120 : 320));
}

void SamplesView::setLetters(const PlannedLetters &letters)
{
    m_list->clear(); // its rows index the previous messages
    m_letters = letters;
    m_list->setHidden(letters.size() == 1);
    m_listing.start(this, std::bind_front(spreadSamples, letters, mostSamples, m_session->letters().decoder()),
                    std::bind_front(&SamplesView::fillList, this));
}

void SamplesView::fillList(const std::vector<qsizetype> &samples)
{
    for (const auto index : samples)
        m_list->addTopLevelItem(itemOf(m_letters[std::size_t(index)], index));
    showNamesAndErrors();
    const auto count = std::ssize(samples);
    m_list->headerItem()->setText(
        0, count < std::ssize(m_letters) ? tr("Sample: %L1 of %L2").arg(count).arg(m_letters.size()) : tr("Message"));
    m_list->setAccessibleName(tr("%Ln sample message(s)", nullptr, int(count)));
    if (const auto more = std::ssize(m_letters) - count; more > 0) {
        auto *item = new QTreeWidgetItem({tr("and %Ln more message(s)", nullptr, int(more))});
        item->setFlags(Qt::NoItemFlags);
        m_list->addTopLevelItem(item);
        item->setFirstColumnSpanned(true);
    }
    arrange();
    constexpr int rows = 3;
    m_list->setMinimumHeight(m_list->header()->sizeHint().height() + rows * m_list->sizeHintForRow(0)
                             + 2 * m_list->frameWidth());
    if (count > 0)
        m_list->setCurrentItem(
            m_list->topLevelItem(count > 1 && m_letters.key(size_t(samples.front())) == m_edited ? 1 : 0));
}

void SamplesView::setChange(const std::optional<Change> &change)
{
    m_change = change;
    arrange();
    showChosen();
}

void SamplesView::setWhole(RedrivePlan::LetterFor whole)
{
    m_whole = std::move(whole);
    showChosen();
}

void SamplesView::setKeepsRetryState(bool keeps)
{
    if (std::exchange(m_keepsRetryState, keeps) != keeps)
        showChosen();
}

void SamplesView::setStale()
{
    m_preview.cancel(); // what is under way is of the change before
    if (m_diff->isVisibleTo(this))
        m_words->setText(tr("Preview is out of date. Updating…"));
}

std::optional<DeadLetter> SamplesView::chosen() const
{
    const auto *item = m_list->currentItem();
    const auto index = item ? item->data(0, indexRole) : QVariant();
    if (!index.isValid())
        return std::nullopt;
    const DeadLetter letter = m_letters[std::size_t(index.toLongLong())];
    return m_recovered.value(letter.key(), letter);
}

void SamplesView::setRecovered(const QHash<LetterKey, DeadLetter> &letters)
{
    if (std::exchange(m_recovered, letters).size() != letters.size())
        showChosen();
}

void SamplesView::showChosen()
{
    m_preview.cancel();
    const auto letter = chosen();
    if (!letter) {
        m_words->hide();
        m_diff->hide();
        return;
    }
    if (!m_parts.isEmpty()) {
        const Change &own = m_parts.all[m_parts.ofMessage.value(letter->key())].change;
        m_change = own.isNone() ? std::nullopt : std::optional(own);
    }
    const auto whyNot = m_whyNot(*letter);
    if (!m_showsPayload)
        return showLine(m_words, whyNot);
    const auto check = m_session->payloadCheck();
    const auto rules = RepublishRules::of(m_session->client(), m_ids);
    const bool isInFile = m_whole && !letter->payload.isPresent();
    const bool decodes = m_change
        && (!m_change->specification().decoders.empty() || rules.decoder().contextOf(*letter).source
            || rules.decoder().chainOf(*letter) || !letter->payload.view().startsWith('{'));
    if (!isInFile && !decodes && letter->payload.size() <= mostBytesAtOnce) {
        showPreview(previewOf(*letter, m_change, check, rules, m_keepsRetryState), whyNot);
        return;
    }
    const auto make = [letter = *letter, change = m_change, check, rules, keeps = m_keepsRetryState,
                       whole = isInFile ? m_whole : nullptr] {
        if (!whole)
            return previewOf(letter, change, check, rules, keeps);
        const auto read = whole(letter);
        return read ? previewOf(*read, change, check, rules, keeps)
                    : SamplePreview{.trouble = SamplePreview::Trouble::NotRead};
    };
    m_preview.start(this, make, [this, whyNot](const SamplePreview &made) { showPreview(made, whyNot); });
}

void SamplesView::showPreview(const SamplePreview &preview, const QString &whyNot)
{
    using Trouble = SamplePreview::Trouble;
    // That it is closed is why it may not be sent.
    QStringList lines{preview.trouble == Trouble::Closed ? QString() : whyNot};
    lines += headerLinesOf(preview, !DisplayMask::activeFor(m_session->profile().id).isEmpty());
    lines += words(preview);
    if (m_showsExcerpt && !preview.isChanged && !DisplayMask::activeFor(m_session->profile().id).masksPayloads())
        lines += visible(sentences::payloadExcerpt(preview.sent));
    lines.removeAll(QString());
    showLine(m_words, lines.join(u'\n'));
    const bool comparable = preview.trouble == Trouble::None || preview.trouble == Trouble::BrokerRefuses;
    m_diff->setVisible(comparable && preview.isChanged);
    if (comparable && preview.isChanged) {
        m_diff->compare({.before = preview.comparison.base.shown(),
                         .after = preview.comparison.after,
                         .isJson = preview.comparison.base.isJson(),
                         .sent = preview.sent,
                         .normaliser = preview.isDecoded ? Broker::Normaliser() : m_session->normaliser(),
                         .broker = sentences::generation(m_session->info()),
                         .wrapper = preview.wrapper,
                         .connection = m_session->profile().id});
    }
}

QString SamplesView::words(const SamplePreview &preview) const
{
    using Trouble = SamplePreview::Trouble;
    switch (preview.trouble) {
    case Trouble::NotTold:
        return tr("The broker returned no payload. This message will not be sent.");
    case Trouble::NotRead:
        return tr("The payload is in the plan file, which has changed or cannot be read.");
    case Trouble::Closed:
        return tr("The payload was not decrypted, so it cannot be shown or changed. This message will not be sent.");
    case Trouble::DoesNotApply:
        return tr("The change does not apply, so this message will not be sent: %1")
            .arg(changesentences::ofSchemaRefusal(*preview.refusal));
    case Trouble::BrokerRefuses:
        return sentences::refusal(*preview.brokerRefusal);
    case Trouble::None:
        break;
    }
    if (preview.isRewritten)
        return sentences::rewriting(std::array{DecoderId::Registry});
    const auto size = sentences::size(preview.sent.size());
    if (!preview.wrapper.isEmpty() && !preview.isChanged)
        return tr("The original message is unwrapped and sent byte for byte (%1).").arg(size);
    if (m_change && !preview.isChanged && preview.headersBefore == preview.headersAfter)
        return tr("The change has no effect. The payload is sent as received (%1).").arg(size);
    if (!preview.isChanged)
        return tr("The payload is sent as received (%1).").arg(size);
    return {};
}

} // namespace dlo
