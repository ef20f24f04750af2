// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/send/messagereview.h"

#include "brokers/descriptor.h"
#include "brokers/queueroles.h"
#include "brokers/redrivesearch.h"
#include "core/workerresult.h"
#include "letters/names/namecache.h"
#include "redrive/plantotals.h"
#include "session/session.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/visibledelegate.h"
#include "views/common/widgetstate.h"
#include "views/payload/diffview.h"
#include "views/payload/payloadtext.h"
#include "views/send/causenotesview.h"
#include "views/send/headerchangesview.h"
#include "views/send/preflightpanel.h"
#include "views/send/reviewdialog.h"
#include "views/send/routeform.h"
#include "views/send/sentbeforeform.h"
#include "views/text/headersentences.h"
#include "views/text/sentences.h"
#include "views/text/visibletext.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QCompleter>
#include <QFontDatabase>
#include <QFormLayout>
#include <QLineEdit>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isPartitionNumber(const QString &text)
{
    return std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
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
    fieldlimit::guard(combo->lineEdit());
    return combo;
}
} // namespace

MessageReview::MessageReview(const SendPlan &plan, Session *session, QSettings *settings, QWidget *window)
    : QObject(new ReviewDialog(plan.action == RedriveAction::Remove ? u"delete"_s : u"send"_s, plan.action, session,
                               window))
    , m_dialog(static_cast<ReviewDialog *>(parent()))
    , m_plan(plan)
    , m_session(session)
{
    const auto &stored = plan.letter.payload;
    showSubject(plan.action == RedriveAction::Republish ? std::optional(plan.payload.size())
                    : stored.isPresent()                ? std::optional<qsizetype>(stored.size())
                                                        : std::nullopt);
    m_dialog->causes().setMessages({row()});
    if (plan.action == RedriveAction::Remove) {
        describeDelete();
    } else {
        m_dialog->setWindowTitle(plan.action == RedriveAction::Replay ? tr("Replay message") : tr("Republish message"));
        m_dialog->showMethod(plan.edited || plan.headers, true);
        addChoices();
        addHeaders();
        addPayload(settings);
        addOptions();
        connect(&m_dialog->preflight(), &PreflightPanel::changed, this, &MessageReview::showPrepared);
    }
    connect(&m_dialog->reason(), &QLineEdit::textChanged, this, &MessageReview::updateConfirmation);
    connect(&m_dialog->preflight(), &PreflightPanel::changed, this, &MessageReview::updateConfirmation);
    connect(session, &Session::permissionsChanged, this, &MessageReview::updateConfirmation);
    connect(&session->names(), &NameCache::changed, this, [this] {
        showSubject(m_bytes);
        if (m_plan.action == RedriveAction::Remove)
            describeDelete();
    });
    recheck();
}

void MessageReview::showSubject(std::optional<qsizetype> bytes)
{
    m_bytes = bytes;
    const QString name = visible(m_session->names().nameOf(row()).label().left(100));
    m_dialog->setSubject(1, {row().address.queue}, m_session->info().capabilities.settlementOf(row().key()),
                         bytes ? name + u" · "_s + sentences::size(*bytes) : name);
}

void MessageReview::describeDelete()
{
    const DeadLetter &letter = m_plan.letter;
    const auto &address = letter.address;
    const QString id = visible(m_session->names().nameOf(row()).text);
    if (m_session->policy().marksHandled(letter.key())) {
        m_dialog->setWindowTitle(tr("Discard message"));
        const auto marked = m_session->policy().listsHandled()
            ? tr("Marks message %1 in %2 as discarded without redriving it. It stays on the broker until "
                 "retention removes it, and can be reopened.")
            : tr("Marks message %1 in %2 as discarded without redriving it. It stays on the broker until "
                 "retention removes it.");
        m_dialog->setNotice(marked.arg(id, visible(address.queue)));
        return;
    }
    m_dialog->setWindowTitle(tr("Delete message"));
    const QString name = address.group.isEmpty()
        ? tr("message %1").arg(id)
        : tr("message %1, consumer group %2").arg(id, sentences::groupName(address.group));
    m_dialog->setNotice(tr("Deletes the dead letter (%1) from %2 without redriving it. The trash keeps a record of it.")
                            .arg(name, sentences::destination({address.queue, address.partition.value_or(QString())})));
}

void MessageReview::showPrepared()
{
    const PreflightReport *report = m_dialog->preflight().report();
    if (!m_session || (std::exchange(m_hasFidelity, true) && !report))
        return;
    const FidelityQuestion question{.action = m_plan.action,
                                    .editsPayload = m_plan.edited,
                                    .headers = m_plan.headers,
                                    .storedOtherwise = isStoredOtherwise()};
    m_dialog->showFidelity(fidelityOf(m_plan.letter, question.with(report), m_session->info().capabilities));
    if (!report || !report->prepared)
        return;
    const PreparedMessage &message = *report->prepared;
    m_id->setText(visible(message.item.transactionId));
    showSubject(message.item.payload.size());
    const bool isReset = !message.content.resetInPayload.isEmpty();
    if (isReset && !m_resetDiff)
        showReset(message.content.unedited, message.item.payload);
    if (m_resetDiff) {
        m_resetDiff->setVisible(isReset);
        m_content->setVisible(!isReset);
    }
}

void MessageReview::showReset(const QByteArray &before, const QByteArray &after)
{
    m_resetDiff = new DiffView(nullptr, m_dialog);
    m_resetDiff->setObjectName("sendResetDiff"_L1);
    m_resetDiff->setMinimumHeight(170);
    m_dialog->content().addWidget(m_resetDiff);
    m_dialog->enlarge();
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

std::vector<Header> MessageReview::sentHeaders() const
{
    const auto &own = m_plan.letter.headers;
    return RepublishRules::of(m_session->client()).withoutFailureHeaders(m_plan.headers.value_or(own), own);
}

void MessageReview::addOptions()
{
    const bool replay = m_plan.action == RedriveAction::Replay;
    auto *options = new QWidget(m_dialog);
    auto *form = new QFormLayout(options);
    form->setContentsMargins(0, 0, 0, 0);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    if (m_plan.choosesDestination) {
        addDestination(form);
    } else {
        const auto &partition = m_plan.letter.address.partition;
        for (const auto &[title, name, text] :
             {std::tuple(tr("Queue:"), "sendFixedQueue", visible(origin().queue)),
              std::tuple(tr("Partition:"), "sendFixedPartition",
                         partition ? visible(*partition) : tr("Removed by the broker"))}) {
            auto *label = elidedLabel(name, options, text);
            label->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
            form->addRow(title, label);
        }
    }
    m_route = new RouteForm(options);
    if (m_session->policy().hasRouting())
        m_route->addTo(*form);
    else
        m_route->hide();
    connect(m_route, &RouteForm::changed, this, &MessageReview::recheck);
    m_id = wrappedLabel("sendTransactionId"_L1, options, replay ? tr("Assigned by the broker") : u"…"_s);
    m_id->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    const PartitionKind kind = m_session->policy().partitionKind();
    form->addRow(kind == PartitionKind::Name            ? tr("New transaction ID:")
                     : kind == PartitionKind::FifoGroup ? tr("New deduplication ID (FIFO):")
                                                        : tr("Redrive ID:"),
                 m_id);
    m_dialog->setOptions(options);
    if (replay && m_plan.choosesDestination)
        m_dialog->expandOptions();
}

void MessageReview::addDestination(QFormLayout *form)
{
    m_queue = editableCombo(u"sendQueue"_s, tr("Queue"), form->parentWidget());
    m_partition = editableCombo(u"sendPartition"_s, tr("Partition"), form->parentWidget());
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
            m_partition->setEditText(queue == origin().queue || m_plan.letter.sourceQueue.isEmpty() ? origin().partition
                                                                                                    : QString());
        });
    } else if (kind == PartitionKind::FifoGroup) {
        m_partition->setAccessibleName(tr("FIFO group"));
        m_partition->lineEdit()->setPlaceholderText(tr("FIFO queues only"));
    }
    for (auto *combo : {m_queue, m_partition})
        connect(combo, &QComboBox::currentTextChanged, this, &MessageReview::recheck);
}

void MessageReview::offerPlaces()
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

void MessageReview::addPayload(QSettings *settings)
{
    const bool replay = m_plan.action == RedriveAction::Replay;
    const auto normaliser = m_session->normaliser();
    if (!replay && (m_plan.edited || normaliser)) {
        auto *diff = new DiffView(settings, m_dialog);
        diff->setObjectName("sendDiff"_L1);
        diff->setMinimumHeight(110);
        m_dialog->content().addWidget(diff);
        // An unedited payload is worth a look only if the broker stores something else.
        const auto showDiff = [this, diff] {
            diff->setVisible(m_plan.edited || diff->storesOtherwise());
            if (!diff->isHidden())
                m_dialog->enlarge();
        };
        showDiff();
        if (!m_plan.edited)
            connect(diff, &DiffView::compared, this, showDiff);
        const auto &shown = m_plan.base.shown();
        diff->compare({.before = shown,
                       .after = m_plan.edited ? m_plan.typed : shown,
                       .isJson = m_plan.base.isJson(),
                       .sent = m_plan.payload,
                       .normaliser = normaliser,
                       .broker = sentences::generation(m_session->info()),
                       .wrapper = m_plan.wrapper});
        m_content = diff;
    }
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
    if (replay && !m_plan.choosesDestination && m_session->can(Ability::ReplayElsewhere))
        text += u'\n' + tr("The message returns to its source. For a different destination, use “Replay to…”.");
    m_content = wrappedLabel("sendUnchanged"_L1, m_dialog, text);
    m_dialog->fields().addWidget(m_content);
}

void MessageReview::addHeaders()
{
    if (m_plan.action == RedriveAction::Replay)
        return; // the broker's own move leaves them alone
    auto *changes
        = new HeaderChangesView(m_plan.letter.headers, sentHeaders(), m_session->info().capabilities.headers, m_dialog);
    // "Unchanged" would be wrong where the push itself changes headers. The effects list those.
    const auto rule = m_session->info().capabilities.pushed.of(Trait::Headers);
    const bool isLeftToEffects = rule.why == FateReason::RedriveHeaders && sentHeaders() == m_plan.letter.headers;
    m_dialog->fields().addWidget(changes);
    changes->setVisible(changes->hasSomethingToSay() && !isLeftToEffects);
}

void MessageReview::addChoices()
{
    const bool replay = m_plan.action == RedriveAction::Replay;
    m_hidden = m_dialog->addLine("sendHidden"_L1);
    setTextColour(m_hidden, colours::state(colours::State::Warning, m_dialog->palette()).text);
    m_sentBefore = new SentBeforeForm(m_session->journal(), m_dialog);
    m_sentBefore->setLetters(m_session->broker(), {row()});
    connect(&m_dialog->preflight(), &PreflightPanel::changed, this, [this] {
        const PreflightReport *report = m_dialog->preflight().report();
        if (report && report->findings.contains(finding::alreadyRedriven) && !std::exchange(m_hasForeignCopy, true)) {
            m_sentBefore->setRefused(1);
            QMetaObject::invokeMethod(this, &MessageReview::recheck, Qt::QueuedConnection);
        }
    });
    connect(m_sentBefore, &SentBeforeForm::wantedChanged, this, [this] {
        if (m_hasForeignCopy)
            recheck();
    });
    m_dialog->fields().addWidget(m_sentBefore);
    m_envelope = checkBox("sendEnvelope"_L1, tr("Send the encrypted &envelope as is"), m_dialog);
    m_dialog->fields().addWidget(m_envelope);
    m_envelope->setVisible(!replay && m_plan.isEnvelope);
    connect(m_envelope, &QCheckBox::toggled, this, &MessageReview::updateConfirmation);
    if (replay)
        return;

    const Permission mayRemove = m_session->policy().may(RedriveAction::Remove, &m_plan.letter);
    const bool takesLiveMessage = m_session->info().capabilities.removal == RemovalReach::LiveMessage;
    QCheckBox &keep = m_dialog->keep();
    keep.setText(m_session->policy().marksHandled(m_plan.letter.key()) ? tr("Leave the &original open")
                                                                       : tr("Keep the &original in the DLQ"));
    // Where removing would take the stored message from other groups too, a copy is the safe choice.
    keep.setChecked(takesLiveMessage || !mayRemove);
    keep.setEnabled(bool(mayRemove));
    keep.setToolTip(sentences::whyNot(mayRemove.reason));
    connect(&keep, &QCheckBox::toggled, this, &MessageReview::recheck);
    if (takesLiveMessage)
        showLine(m_dialog->addLine("sendLiveMessage"_L1),
                 tr("On this broker, deleting a dead letter also deletes the stored message and its dead letters in "
                    "all consumer groups. Consumer groups that have not read it yet never receive it."));
}

Destination MessageReview::destination() const
{
    return m_queue ? Destination{m_queue->currentText(), m_partition->currentText()} : origin();
}

RedriveRequest MessageReview::request() const
{
    const PreflightPanel &preflight = m_dialog->preflight();
    const Destination to = destination();
    auto request = m_plan.action == RedriveAction::Remove
        ? RedriveRequest::remove(row(), m_dialog->reason().text().trimmed())
        : m_plan.action == RedriveAction::Replay
        ? RedriveRequest::replay(row(), to == origin() ? std::nullopt : std::optional(to), m_sentBefore->isWanted())
        : RedriveRequest::republish(row(), m_plan.payload, to, !m_dialog->keep().isChecked(), m_sentBefore->isWanted(),
                                    m_plan.headers);
    request.sideEffects = preflight.confirmedPolicy();
    if (m_plan.action == RedriveAction::Remove)
        return request;
    request.isUnwrapped = !m_plan.wrapper.isEmpty();
    request.copy = preflight.withChoices({m_route->choice()});
    request.isUnverifiable = preflight.report() && !preflight.report()->unverifiable.isEmpty();
    return request;
}

void MessageReview::recheck()
{
    if (!m_session)
        return;
    if (m_plan.action != RedriveAction::Remove)
        showDestination();
    auto plan = RedrivePlan::of(request());
    plan.account = m_session->info().identity.toString();
    // A refused message can be sent again from its result, and the effects shown here must hold for that too.
    plan.knowsSentBefore = m_hasForeignCopy ? m_sentBefore->isWanted() : m_plan.action != RedriveAction::Remove;
    m_dialog->preflight().check(std::move(plan));
}

//! Of what is not too long to find out here and now.
std::optional<bool> MessageReview::isStoredOtherwise() const
{
    constexpr qsizetype longest = qsizetype(64) * 1024; // bytes
    const auto normaliser = m_session->normaliser();
    if (!normaliser || m_plan.action == RedriveAction::Replay || m_plan.payload.size() > longest)
        return std::nullopt;
    const auto stored = normaliser(m_plan.payload);
    return stored ? std::optional(stored->bytes != m_plan.payload) : std::nullopt;
}

QString MessageReview::whyNot() const
{
    if (m_plan.action == RedriveAction::Remove) {
        const QString why = sentences::whyNot(m_session->policy().may(RedriveAction::Remove, &row()).reason);
        const QString problem = why.isEmpty() ? m_dialog->reasonProblem() : why;
        return problem.isEmpty() ? m_dialog->preflight().whyNot() : problem;
    }
    const auto &letter = m_plan.letter;
    const bool replay = m_plan.action == RedriveAction::Replay;
    auto reason = replay && m_plan.choosesDestination ? m_session->policy().mayReplayElsewhere(&letter).reason
                                                      : m_session->policy().may(m_plan.action, &letter).reason;
    if (reason == Reason::NotDecryptable && !replay)
        reason = Reason::None; // asked below
    if (reason != Reason::None)
        return sentences::whyNot(reason);
    if (const auto why = whyNotThere(); !why.isEmpty())
        return why;
    if (const auto why = replay ? QString() : whyNotHeaders(); !why.isEmpty())
        return why;
    if (m_hasForeignCopy && !m_sentBefore->isWanted())
        return tr("Someone else has redriven this message. To send it again, select the checkbox above.");
    if (!replay && m_plan.isEnvelope && !m_envelope->isChecked())
        return tr("The payload looks like an encrypted envelope. Consumers can use it only with the same key, and an "
                  "encrypted queue would encrypt it again. To send it anyway, select the checkbox above.");
    return m_dialog->preflight().whyNot();
}

QString MessageReview::whyNotHeaders() const
{
    const auto &own = m_plan.letter.headers;
    const auto sent = sentHeaders();
    const auto problems = headerrules::problems(m_session->info().capabilities.headers, sent, own);
    return problems.empty() ? QString() : sentences::headerProblem(problems.front(), sent);
}

QString MessageReview::whyNotThere() const
{
    if (!m_plan.choosesDestination)
        return {};
    const Destination to = destination();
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

void MessageReview::showDestination()
{
    const auto to = destination();
    QStringList lines;
    constexpr qsizetype shown = 300;
    for (const auto &name : {to.queue, to.partition}) {
        if (hasHidden(name))
            lines.append(tr("This name contains invisible characters: %1").arg(visible(name).left(shown)));
    }
    showLine(m_hidden, lines.join(u'\n'));
    if (m_session->policy().partitionKind() == PartitionKind::FifoGroup) {
        const bool mayBeFifo = !isStandardQueue(m_session->queues(), to.queue);
        setFormRowVisible(m_id, mayBeFifo);
        if (m_partition)
            setFormRowVisible(m_partition, mayBeFifo || !to.partition.isEmpty());
    }
    m_dialog->setDestination(to.queue);
    m_dialog->setOptionsSummary(m_route->summary());
}

QString MessageReview::confirmation() const
{
    const bool marks = m_session->policy().marksHandled(m_plan.letter.key());
    const bool keeps = m_dialog->keep().isChecked();
    if (m_plan.action == RedriveAction::Remove)
        return marks ? tr("&Discard") : tr("&Delete");
    if (m_plan.action == RedriveAction::Replay)
        return destination() == origin() ? tr("&Replay") : tr("&Replay to this destination");
    if (marks)
        return keeps ? tr("&Republish and leave open") : tr("&Republish and mark as redriven");
    return keeps ? tr("&Republish and keep original") : tr("&Republish and delete original");
}

void MessageReview::updateConfirmation()
{
    if (!m_session)
        return;
    m_dialog->setConfirmation(confirmation(), whyNot());
    // Also if the dry run finds fault with the destination.
    const PreflightReport *report = m_dialog->preflight().report();
    const bool isRefused = report
        && (!report->newQueues.isEmpty() || report->refusals.contains({VerdictCode::InvalidDestination})
            || report->refusals.contains({VerdictCode::DestinationIsDlq}));
    if (m_queue && (isRefused || !whyNotThere().isEmpty()))
        m_dialog->expandOptions();
}

} // namespace dlo
