// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/senddialog.h"

#include "brokers/descriptor.h"
#include "brokers/queueroles.h"
#include "core/workerresult.h"
#include "redrive/plantotals.h"
#include "session/session.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/theme.h"
#include "views/common/visibledelegate.h"
#include "views/common/widgetstate.h"
#include "views/payload/diffview.h"
#include "views/payload/payloadtext.h"
#include "views/send/dialogbody.h"
#include "views/send/fidelityview.h"
#include "views/send/headerchangesview.h"
#include "views/send/preflightpanel.h"
#include "views/send/routeform.h"
#include "views/text/headersentences.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QFontDatabase>
#include <QFormLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isPartitionNumber(const QString &text)
{
    return std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

QLabel *heading(const QString &text, QWidget *parent)
{
    auto *label = new QLabel(text, parent);
    label->setTextFormat(Qt::PlainText);
    setFontWeight(label, QFont::DemiBold);
    return label;
}

PlainLabel *monospace(const QString &text, const QString &name, QWidget *parent)
{
    auto *label = wrappedLabel(name, parent, text);
    label->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    return label;
}

QComboBox *editableCombo(const QString &name, const QString &spoken, QWidget *parent)
{
    auto *combo = new QComboBox(parent);
    combo->setObjectName(name);
    combo->setAccessibleName(spoken);
    combo->setEditable(true);
    combo->setInsertPolicy(QComboBox::NoInsert);
    combo->completer()->setCompletionMode(QCompleter::PopupCompletion);
    combo->completer()->setFilterMode(Qt::MatchContains);
    // Otherwise leaving the field would put "Orders" from the list in the place of a typed "orders".
    combo->completer()->setCaseSensitivity(Qt::CaseSensitive);
    combo->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    combo->setItemDelegate(new VisibleDelegate(combo));
    combo->completer()->popup()->setItemDelegate(new VisibleDelegate(combo));
    return combo;
}
} // namespace

SendDialog::SendDialog(const SendPlan &plan, Session *session, QSettings *settings, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_plan(plan)
    , m_session(session)
    , m_body(new DialogBody(this))
    , m_queue(editableCombo(u"sendQueue"_s, tr("Queue"), this))
    , m_partition(editableCombo(u"sendPartition"_s, tr("Partition"), this))
    , m_route(new RouteForm(this))
    , m_hidden(wrappedLabel("sendHidden"_L1, this))
    , m_preflight(new PreflightPanel(session, u"sendEffects"_s, this))
    , m_fidelity(new FidelityView(this))
    , m_keep(checkBox("sendKeepOriginal"_L1, tr("Keep the &original in the DLQ"), this))
    , m_envelope(checkBox("sendEnvelope"_L1, tr("Send the encrypted &envelope as is"), this))
    , m_reason(wrappedLabel("sendReason"_L1, this))
    , m_confirm(new QPushButton(this))
{
    setObjectName("sendDialog"_L1);
    setWindowTitle(plan.action == RedriveAction::Replay ? tr("Replay message") : tr("Republish message"));

    if (session->policy().marksHandled(plan.letter.key()))
        m_keep->setText(tr("Leave the &original open"));

    auto *form = new QFormLayout;
    form->setHorizontalSpacing(16);
    form->setVerticalSpacing(8);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    form->addRow(tr("Connection:"), connectionLabel("sendConnection"_L1, session->profile(), this));
    form->addRow(tr("Message:"), wrappedLabel("sendName"_L1, this, visible(plan.letter.name().left(100))));
    addDestination(form);
    if (session->policy().hasRouting())
        m_route->addTo(*form);
    else
        m_route->hide();
    addFacts(form);

    auto *column = dialogColumn(this);
    column->addWidget(methodRow(*session, plan.action, plan.edited || plan.headers));
    column->addWidget(m_body, 1);
    column->addWidget(m_reason);
    m_body->column()->addLayout(form);
    m_body->column()->addWidget(m_hidden);
    addChoices(m_body->column(), settings);

    column->addWidget(buttonRow(u"send"_s, m_confirm, true));

    connect(m_queue, &QComboBox::currentTextChanged, this, &SendDialog::recheck);
    connect(m_partition, &QComboBox::currentTextChanged, this, &SendDialog::recheck);
    connect(m_keep, &QCheckBox::toggled, this, &SendDialog::recheck);
    connect(m_route, &RouteForm::changed, this, &SendDialog::recheck);
    connect(m_preflight, &PreflightPanel::changed, this, &SendDialog::showPrepared);
    connect(m_envelope, &QCheckBox::toggled, this, &SendDialog::update);
    connect(m_preflight, &PreflightPanel::changed, this, &SendDialog::update);
    connect(m_preflight, &PreflightPanel::exportRequested, this, &SendDialog::leaveForExport);
    connect(session, &Session::permissionsChanged, this, &SendDialog::update);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    recheck();
    resize(plan.edited && plan.action != RedriveAction::Replay ? 860 : 640, height());
    m_body->fitDialog();
}

void SendDialog::showPrepared()
{
    const PreflightReport *report = m_preflight->report();
    if (!m_session || (!report && !m_fidelity->isHidden()))
        return;
    const FidelityQuestion question{.action = m_plan.action,
                                    .editsPayload = m_plan.edited,
                                    .headers = m_plan.headers,
                                    .storedOtherwise = isStoredOtherwise()};
    m_fidelity->showFidelity(fidelityOf(m_plan.letter, question.with(report), m_session->info().capabilities));
    if (!report || !report->prepared)
        return;
    const PreparedMessage &message = *report->prepared;
    m_id->setText(visible(message.item.transactionId));
    m_size->setText(sentences::size(message.item.payload.size()));
    const bool isReset = !message.content.resetInPayload.isEmpty();
    if (isReset && !m_resetDiff)
        showReset(message.content.unedited, message.item.payload);
    if (m_resetDiff) {
        m_resetDiff->setVisible(isReset);
        m_content->setVisible(!isReset);
    }
}

void SendDialog::showReset(const QByteArray &before, const QByteArray &after)
{
    m_resetDiff = new DiffView(nullptr, this);
    m_resetDiff->setObjectName("sendResetDiff"_L1);
    m_resetDiff->setMinimumHeight(170);
    m_body->column()->insertWidget(m_body->column()->indexOf(m_content), m_resetDiff, 4);
    onWorker([before, after] {
        return payloadtext::compare(before, after);
    }).then(this, [this, after](const payloadtext::Comparison &texts) {
        m_resetDiff->compare({.before = texts.base.shown(),
                              .after = texts.after,
                              .isJson = texts.base.isJson(),
                              .sent = after,
                              .wrapper = m_plan.wrapper});
    });
}

std::vector<Header> SendDialog::sentHeaders() const
{
    const auto &own = m_plan.letter.headers;
    return RepublishRules::of(m_session->client()).withoutFailureHeaders(m_plan.headers.value_or(own), own);
}

void SendDialog::addDestination(QFormLayout *form)
{
    setTextColour(m_hidden, colours::state(colours::State::Warning, palette()).text);
    for (auto *combo : {m_queue, m_partition}) {
        fieldlimit::guard(combo->lineEdit());
        combo->setVisible(m_plan.choosesDestination);
    }
    if (m_plan.choosesDestination) {
        offerPlaces();
        form->addRow(tr("&Queue:"), m_queue);
        const PartitionKind kind = m_session->policy().partitionKind();
        if (kind == PartitionKind::None)
            m_partition->hide();
        else
            form->addRow(descriptorFor(m_session->profile().kind).vocabulary().partitionLabel, m_partition);
        if (kind == PartitionKind::Number) {
            m_partition->lineEdit()->setPlaceholderText(tr("Chosen by the message key"));
            // The original's number means nothing in another queue.
            connect(m_queue, &QComboBox::editTextChanged, this, [this](const QString &queue) {
                m_partition->setEditText(
                    queue == origin().queue || m_plan.letter.sourceQueue.isEmpty() ? origin().partition : QString());
            });
        } else if (kind == PartitionKind::FifoGroup) {
            m_partition->setAccessibleName(tr("FIFO group"));
            m_partition->lineEdit()->setPlaceholderText(tr("FIFO queues only"));
        }
    } else {
        addFixedPlace(form);
    }
}

void SendDialog::addFixedPlace(QFormLayout *form)
{
    const auto row = [&](const QString &title, const QString &name, const QString &text) {
        auto *label = new PlainLabel(text, PlainLabel::Fit::Elide, this);
        label->setObjectName(name);
        label->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
        form->addRow(title, label);
    };
    row(tr("Queue:"), u"sendFixedQueue"_s, visible(origin().queue));
    const auto &partition = m_plan.letter.address.partition;
    row(tr("Partition:"), u"sendFixedPartition"_s, partition ? visible(*partition) : tr("Removed by the broker"));
}

void SendDialog::offerPlaces()
{
    QStringList names;
    for (const auto &queue : m_session->queues())
        names.append(queue.name);
    names.sort();
    m_queue->addItems(names);
    m_queue->setCurrentIndex(-1);
    const bool lacksSource = m_session->policy().hasDlqs() && m_plan.letter.sourceQueue.isEmpty();
    QString proposed = RepublishRules::of(m_session->client()).defaultDestination(m_plan.letter);
    if (proposed.isEmpty())
        proposed = lacksSource ? soleSourceOf(m_session->queues(), origin().queue) : origin().queue;
    m_queue->setEditText(proposed);
    QStringList partitions;
    const auto &store = m_session->letters().store();
    constexpr qsizetype looked = 2000; // letters at hand, enough for suggestions
    for (qsizetype i = 0; i < std::min(store.size(), looked); ++i) {
        if (const auto &partition = store.at(i).address.partition; partition && !partitions.contains(*partition))
            partitions.append(*partition);
    }
    partitions.sort();
    m_partition->addItems(partitions.mid(0, 200));
    m_partition->setCurrentIndex(-1);
    m_partition->setEditText(m_plan.letter.address.partition.value_or(QString()));
}

void SendDialog::addFacts(QFormLayout *form)
{
    const bool replay = m_plan.action == RedriveAction::Replay;
    m_id = monospace(replay ? tr("Assigned by the broker") : u"…"_s, u"sendTransactionId"_s, this);
    const PartitionKind kind = m_session->policy().partitionKind();
    form->addRow(kind == PartitionKind::Name            ? tr("New transaction ID:")
                     : kind == PartitionKind::FifoGroup ? tr("New deduplication ID (FIFO):")
                                                        : tr("Redrive ID:"),
                 m_id);
    const auto &payload = m_plan.letter.payload;
    const auto bytes = replay ? payload.size() : m_plan.payload.size();
    const auto size = replay && !payload.isPresent() ? tr("Not reported") : sentences::size(bytes);
    m_size = monospace(size, u"sendSize"_s, this);
    form->addRow(tr("Size:"), m_size);
}

void SendDialog::addWhatIsSent(QVBoxLayout *column, QSettings *settings)
{
    const bool replay = m_plan.action == RedriveAction::Replay;
    const auto normaliser = m_session->normaliser();
    if (!replay && (m_plan.edited || normaliser)) {
        auto *diff = new DiffView(settings, this);
        diff->setObjectName("sendDiff"_L1);
        diff->setMinimumHeight(110);
        // Of what nobody changed only what the broker makes of it is worth a look.
        diff->setVisible(m_plan.edited);
        if (!m_plan.edited)
            connect(diff, &DiffView::compared, diff, [diff] { diff->setVisible(diff->storesOtherwise()); });
        const auto &shown = m_plan.base.shown();
        diff->compare({.before = shown,
                       .after = m_plan.edited ? m_plan.typed : shown,
                       .isJson = m_plan.base.isJson(),
                       .sent = m_plan.payload,
                       .normaliser = normaliser,
                       .broker = sentences::generation(m_session->info()),
                       .wrapper = m_plan.wrapper});
        column->addWidget(diff, 1);
        m_content = diff;
    }
    addHeaders(column);
    if (!replay && m_plan.edited)
        return;
    const auto size = int(m_plan.payload.size());
    const auto action = replay ? RedriveAction::Replay : RedriveAction::Republish;
    const FateReason why = payloadRuleOf(m_plan.letter, action, m_session->info().capabilities).why;
    QString text;
    if (replay && (m_plan.edited || m_plan.headers))
        text = tr("Replay sends the payload stored on the broker, without your edits. To send them, use “Republish…”.");
    else if (why == FateReason::BrokerReprints || why == FateReason::BrokerReformats)
        text = tr("The payload is not edited, but the broker may have reformatted it.");
    else if (replay)
        text = tr("The payload stored on the broker, unchanged.");
    else if (m_plan.wrapper.isEmpty())
        text = tr("Payload unchanged: sent byte for byte (%Ln byte(s))", nullptr, size);
    else
        text = tr("The original message is unwrapped and sent byte for byte (%1).").arg(sentences::size(size));
    m_content = wrappedLabel("sendUnchanged"_L1, this, text);
    column->addWidget(m_content);
    if (replay && !m_plan.choosesDestination && m_session->can(Ability::ReplayElsewhere))
        column->addWidget(
            new PlainLabel(tr("The message returns to its source. For a different destination, use “Replay to…”."),
                           PlainLabel::Fit::Wrap, this));
}

void SendDialog::addHeaders(QVBoxLayout *column)
{
    if (m_plan.action == RedriveAction::Replay)
        return; // the broker's own move leaves them alone
    auto *changes
        = new HeaderChangesView(m_plan.letter.headers, sentHeaders(), m_session->info().capabilities.headers, this);
    // "Unchanged" would be wrong where the push itself changes headers. The effects list those.
    const auto rule = m_session->info().capabilities.pushed.of(Trait::Headers);
    const bool isLeftToEffects = rule.why == FateReason::RedriveHeaders && sentHeaders() == m_plan.letter.headers;
    changes->setVisible(changes->hasSomethingToSay() && !isLeftToEffects);
    column->addWidget(changes);
}

void SendDialog::addChoices(QVBoxLayout *column, QSettings *settings)
{
    const bool replay = m_plan.action == RedriveAction::Replay;
    column->addSpacing(8);
    column->addWidget(heading(tr("Content"), this));
    addWhatIsSent(column, settings);
    m_envelope->setVisible(!replay && m_plan.isEnvelope);
    column->addWidget(m_envelope);

    column->addSpacing(8);
    column->addWidget(heading(tr("Effects"), this));
    column->addWidget(m_fidelity);
    column->addWidget(m_preflight);

    const bool mayRemove = bool(m_session->policy().may(RedriveAction::Remove, &m_plan.letter));
    const bool takesLiveMessage = m_session->info().capabilities.removal == RemovalReach::LiveMessage;
    m_keep->setVisible(!replay);
    // Where removing would take the stored message from other groups too, a copy is the safe choice.
    m_keep->setChecked(!replay && (takesLiveMessage || !mayRemove));
    m_keep->setEnabled(mayRemove);
    if (!mayRemove)
        m_keep->setToolTip(sentences::whyNot(m_session->policy().may(RedriveAction::Remove, &m_plan.letter).reason));
    column->addWidget(m_keep);
    if (!replay && takesLiveMessage) {
        auto *plainly = wrappedLabel(
            "sendLiveMessage"_L1, this,
            tr("On this broker, deleting a dead letter also deletes the stored message and its dead letters in all "
               "consumer groups. Consumer groups that have not read it yet never receive it."));
        plainly->setContentsMargins(24, 0, 0, 0);
        column->addWidget(plainly);
    }
    column->addStretch(replay || !m_plan.edited ? 1 : 0);
}

Destination SendDialog::origin() const
{
    return m_plan.letter.home();
}

Destination SendDialog::destination() const
{
    return m_plan.choosesDestination ? Destination{m_queue->currentText(), m_partition->currentText()} : origin();
}

std::optional<Destination> SendDialog::changedDestination() const
{
    return destination() == origin() ? std::nullopt : std::optional(destination());
}

bool SendDialog::removesOriginal() const
{
    return !m_keep->isChecked();
}

RedriveRequest SendDialog::request() const
{
    const DeadLetter &row = m_plan.row ? *m_plan.row : m_plan.letter;
    auto request = m_plan.action == RedriveAction::Replay
        ? RedriveRequest::replay(row, changedDestination())
        : RedriveRequest::republish(row, m_plan.payload, destination(), removesOriginal(), false, m_plan.headers);
    request.isUnwrapped = !m_plan.wrapper.isEmpty();
    request.sideEffects = m_preflight->confirmedPolicy();
    request.copy = m_preflight->withChoices({m_route->choice()});
    request.isUnverifiable = m_preflight->report() && !m_preflight->report()->unverifiable.isEmpty();
    return request;
}

void SendDialog::recheck()
{
    if (!m_session)
        return;
    auto plan = RedrivePlan::of(request());
    plan.account = m_session->info().account;
    plan.knowsSentBefore = true; // that is asked separately, and what is shown here holds for it too
    m_preflight->check(std::move(plan));
}

//! Of what is not too long to find out here and now.
std::optional<bool> SendDialog::isStoredOtherwise() const
{
    constexpr qsizetype longest = qsizetype(64) * 1024; // bytes
    const auto normaliser = m_session->normaliser();
    if (!normaliser || m_plan.action == RedriveAction::Replay || m_plan.payload.size() > longest)
        return std::nullopt;
    const auto stored = normaliser(m_plan.payload);
    return stored ? std::optional(stored->bytes != m_plan.payload) : std::nullopt;
}

QString SendDialog::whyNot() const
{
    const auto &letter = m_plan.letter;
    const bool replay = m_plan.action == RedriveAction::Replay;
    auto reason = replay && m_plan.choosesDestination ? m_session->policy().mayReplayElsewhere(&letter).reason
                                                      : m_session->policy().may(m_plan.action, &letter).reason;
    if (reason == Reason::NotDecryptable && !replay)
        reason = Reason::None; // asked below
    if (reason != Reason::None)
        return sentences::whyNot(reason);
    if (const auto why = m_plan.choosesDestination ? whyNotThere(destination()) : QString(); !why.isEmpty())
        return why;
    if (const auto why = replay ? QString() : whyNotHeaders(); !why.isEmpty())
        return why;
    if (!replay && m_plan.isEnvelope && !m_envelope->isChecked())
        return tr("The payload looks like an encrypted envelope. Consumers can use it only with the same key, and an "
                  "encrypted queue would encrypt it again. To send it anyway, select the checkbox above.");
    return m_preflight->whyNot();
}

QString SendDialog::whyNotHeaders() const
{
    const auto &own = m_plan.letter.headers;
    const auto sent = sentHeaders();
    const auto problems = headerrules::problems(m_session->info().capabilities.headers, sent, own);
    return problems.empty() ? QString() : sentences::headerProblem(problems.front(), sent);
}

QString SendDialog::whyNotThere(const Destination &to) const
{
    if (to.queue.trimmed().isEmpty())
        return tr("Enter a queue.");
    if (to.partition.trimmed().isEmpty()) {
        if (!m_session->policy().hasDlqs())
            return tr("Enter a partition.");
        const auto queue = std::ranges::find(m_session->queues(), to.queue, &Queue::name);
        if (queue != m_session->queues().end() && queue->fifo == true)
            return tr("This is a FIFO queue. Enter a FIFO group.");
    }
    if (m_session->policy().partitionKind() == PartitionKind::Number && !isPartitionNumber(to.partition))
        return tr("Enter a partition number, or leave the field empty.");
    // What a field cut is another name.
    if (fieldlimit::exceeds(to.queue))
        return tr("Queue name: %1").arg(fieldlimit::sentence());
    if (fieldlimit::exceeds(to.partition))
        return tr("Partition name: %1").arg(fieldlimit::sentence());
    // Names are sent as they are shown, so a blank nobody sees must not make another queue.
    const auto hasBlanks = [](const QString &name) { return name != name.trimmed(); };
    if (hasBlanks(to.queue) && to.queue != origin().queue)
        return tr("The queue name starts or ends with a space. Remove it.");
    if (hasBlanks(to.partition) && to.partition != origin().partition)
        return tr("The partition name starts or ends with a space. Remove it.");
    return {};
}

void SendDialog::reflectHidden()
{
    const auto to = destination();
    QStringList lines;
    constexpr qsizetype shown = 300;
    for (const auto &name : {to.queue, to.partition}) {
        if (hasHidden(name))
            lines.append(tr("This name contains invisible characters: %1").arg(visible(name).left(shown)));
    }
    showLine(m_hidden, lines.join(u'\n'));
}

void SendDialog::update()
{
    if (!m_session)
        return;
    reflectHidden();
    if (m_session->policy().partitionKind() == PartitionKind::FifoGroup) {
        const bool mayBeFifo = !isStandardQueue(m_session->queues(), destination().queue);
        setFormRowVisible(m_id, mayBeFifo);
        setFormRowVisible(m_partition, mayBeFifo || !m_partition->currentText().isEmpty());
    }
    m_confirm->setProperty(theme::primary, true);
    const auto why = whyNot();
    showLine(m_reason, why);
    m_confirm->setEnabled(why.isEmpty());
    if (m_plan.action == RedriveAction::Replay)
        m_confirm->setText(changedDestination() ? tr("&Replay to this destination") : tr("&Replay"));
    else if (m_session->policy().marksHandled(m_plan.letter.key()))
        m_confirm->setText(removesOriginal() ? tr("&Republish and mark as redriven") : tr("&Republish and leave open"));
    else
        m_confirm->setText(removesOriginal() ? tr("&Republish and delete original")
                                             : tr("&Republish and keep original"));
    m_confirm->setMinimumWidth(m_confirm->fontMetrics().horizontalAdvance(m_confirm->text()) + 32);
    m_confirm->setToolTip(why.isEmpty() ? tr("Ctrl+Enter") : why);
    if (isVisible())
        m_body->fitDialog();
}

} // namespace dlo
