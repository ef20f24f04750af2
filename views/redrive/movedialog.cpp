// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/movedialog.h"

#include "brokers/expiry.h"
#include "redrive/moverules.h"
#include "session/session.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/growtofit.h"
#include "views/common/namedparts.h"
#include "views/common/visibledelegate.h"
#include "views/redrive/purgedialog.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/theme.h"

#include <QComboBox>
#include <QDateTime>
#include <QFormLayout>
#include <QLocale>
#include <QPushButton>
#include <QVBoxLayout>
#include <QCheckBox>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

MoveDialog::MoveDialog(const QString &queue, Session *session, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_queue(queue)
    , m_session(session)
    , m_destination(namedWidget<QComboBox>("moveDestination"_L1, this))
    , m_count(wrappedLabel("moveCount"_L1, this))
    , m_expiry(wrappedLabel("moveExpiry"_L1, this))
    , m_repeats(wrappedLabel("moveRepeats"_L1, this))
    , m_allowRepeats(checkBox("moveAllowRepeats"_L1, tr("&Send anyway"), this))
    , m_irreversible(
          wrappedLabel("moveIrreversible"_L1, this,
                       tr("This cannot be undone. Messages that expire on arrival are not kept in the trash.")))
    , m_export(plainButton("moveExport"_L1, tr("E&xport first…"), this))
    , m_whyNoExport(wrappedLabel("moveWhyNoExport"_L1, this))
    , m_acceptLoss(checkBox("moveAcceptLoss"_L1, tr("I &accept that expired messages will be lost"), this))
    , m_why(wrappedLabel("moveWhyNot"_L1, this))
    , m_confirm(new QPushButton(this))
{
    setObjectName("moveDialog"_L1);
    setWindowTitle(tr("Server-side redrive"));
    addDestinations();
    buildLayout();
    connect(m_destination, &QComboBox::currentIndexChanged, this, [this] {
        countExpiring();
        update();
    });
    connect(&session->loader(), &LetterLoader::changed, this, [this, before = session->loader().state()]() mutable {
        if (std::exchange(before, m_session->loader().state()) != m_session->loader().state()) {
            countExpiring();
            update();
        }
    });
    connect(m_export, &QPushButton::clicked, this, &MoveDialog::leaveForExport);
    connect(m_acceptLoss, &QCheckBox::toggled, this, &MoveDialog::update);
    connect(m_allowRepeats, &QCheckBox::toggled, this, &MoveDialog::update);
    connect(session, &Session::permissionsChanged, this, &MoveDialog::update);
    connect(session, &Session::dataChanged, this, &MoveDialog::update);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    countRepeats();
    countExpiring();
    update();
    resize(560, sizeHint().height());
}

void MoveDialog::addDestinations()
{
    m_destination->addItem(tr("Each message's source queue"));
    const Capabilities &can = m_session->info().capabilities;
    if (!can.can(Ability::MoveAllElsewhere))
        return;
    QStringList names;
    for (const Queue &queue : m_session->queues()) {
        if (queue.name != m_queue)
            names.append(queue.name);
    }
    names.sort();
    for (const QString &name : std::as_const(names))
        m_destination->addItem(name, name);
}

MoveRequest MoveDialog::request() const
{
    const QString to = m_destination->currentData().toString();
    return {.queue = m_queue, .destination = to.isEmpty() ? std::nullopt : std::optional(to)};
}

QString MoveDialog::whyNot(const Session &session, const QString &queue)
{
    const auto reason = session.policy().mayMoveAll(queue).reason;
    if (reason == Reason::Busy)
        return tr(
            "A server-side redrive or another action is running on this connection. Wait for it to finish or stop it.");
    if (reason == Reason::UnknownOutcome)
        return tr("An earlier action on this queue has an unknown outcome. Resolve it first.");
    if (reason == Reason::NothingSelected)
        return tr("Select a DLQ in the tree.");
    if (reason != Reason::None)
        return sentences::whyNot(reason);
    if (QString why = whyNotMarked(session, queue); !why.isEmpty())
        return why;
    return session.info().capabilities.can(Ability::MoveAllElsewhere) ? QString() : whyNotBack(session, queue);
}

QString MoveDialog::whyNotMarked(const Session &session, const QString &queue)
{
    if (moverules::obstacle(session.queues(), {.queue = queue}) != MoveObstacle::OnlyMarked)
        return {};
    return tr("Server-side redrive needs a source queue, and no redrive policy points to %1. Republish the messages "
              "instead.")
        .arg(visible(queue));
}

QString MoveDialog::whyNotBack(const Session &session, const QString &queue)
{
    if (moverules::obstacle(session.queues(), {.queue = queue}) != MoveObstacle::NoSource)
        return {};
    return tr("No queue uses %1 as its DLQ, so the broker has no source queue to redrive to.").arg(visible(queue));
}

QString MoveDialog::limits() const
{
    const bool stops = bool(m_session->info().capabilities.can(Ability::CancelMove));
    return tr("Messages are sent unchanged. They cannot be selected individually, and the journal has no entry per "
              "message.")
        + u' '
        + (stops ? tr("You can stop the redrive, but that does not undo it.")
                 : tr("Once started, the redrive cannot be stopped from here."));
}

void MoveDialog::buildLayout()
{
    auto *connection = connectionLabel("moveConnection"_L1, m_session->profile(), this);
    auto *what = wrappedLabel(
        "moveText"_L1, this,
        tr("The broker redrives all dead letters in %1 at its maximum rate.").arg(visible(m_queue)) + u' ' + limits());
    m_destination->setItemDelegate(new VisibleDelegate(m_destination));
    for (auto *label : {m_expiry, m_repeats, m_irreversible})
        setTextColour(label, colours::accent(colours::State::Warning, palette()));
    m_repeats->hide();
    m_allowRepeats->hide();
    auto *form = new QFormLayout;
    form->addRow(tr("&Destination:"), m_destination);
    form->addRow(tr("Messages:"), m_count);
    auto *column = dialogColumn(this);
    column->addWidget(connection);
    column->addWidget(what);
    column->addLayout(form);
    column->addWidget(m_repeats);
    column->addWidget(m_allowRepeats);
    column->addWidget(m_expiry);
    column->addWidget(m_irreversible);
    auto *exportRow = new QHBoxLayout;
    exportRow->addWidget(m_export);
    exportRow->addWidget(m_whyNoExport, 1);
    column->addLayout(exportRow);
    column->addWidget(m_acceptLoss);
    column->addStretch(1);
    column->addWidget(m_why);
    m_confirm->setProperty(theme::primary, true);
    column->addWidget(buttonRow(u"move"_s, m_confirm));
}

//! What a move that keeps the time of sending loses on arrival, as far as the list that is shown tells it. Counted on a
//! worker, because there may be many.
void MoveDialog::countExpiring()
{
    const bool mayExpire = moverules::mayExpire(m_session->info().capabilities);
    const bool listed = m_session->loader().query().queue == m_queue && m_session->letters().total() > 0;
    const bool isWhole = m_session->loader().state() == LetterLoader::State::Complete;
    m_counting.cancel();
    m_expiry->hide();
    m_acceptLoss->setChecked(false);
    m_acceptLoss->setVisible(mayExpire);
    if (!mayExpire)
        return;
    if (!listed) {
        showLine(m_expiry,
                 u"⚠ "_s
                     + tr("Messages older than the destination's retention period expire on arrival. Load the "
                          "list to count them."));
        return;
    }
    const auto now = m_session->brokerClock().now();
    const auto count = [letters = m_session->letters().store().snapshot(), queues = m_session->queues(),
                        to = request().destination, now] {
        ExpiryCounter counter(queues, to);
        for (const auto &entry : *letters)
            counter.add(entry.letter(), now);
        return counter.count();
    };
    m_counting.start(this, count, [this, isWhole](const ExpiryCount &result) { tellExpiring(result, isWhole); });
}

QCoro::Task<> MoveDialog::countRepeats()
{
    const QPointer self(this);
    const auto &queues = m_session->queues();
    const auto dlq = std::ranges::find(queues, m_queue, &Queue::name);
    auto counting = moverules::countRepeats(&m_session->journal(), m_session->broker(),
                                            dlq == queues.end() ? Queue{.name = m_queue} : *dlq);
    const auto count = co_await counting;
    if (!self)
        co_return;
    m_areRepeatsCounted = count.has_value();
    if (!count) {
        showLine(m_repeats, sentences::ofError(count.error()).what);
    } else if (*count > 0) {
        const Finding harm(moverules::repeatsSent, *count);
        showLine(m_repeats, u"⚠ %1 %2"_s.arg(harm.text(), harm.remedy()));
        m_allowRepeats->show();
        growToFit(*this);
    }
    update();
}

void MoveDialog::tellExpiring(const ExpiryCount &count, bool isWhole)
{
    const QLocale locale;
    QStringList lines;
    if (count.expiring > 0)
        lines.append(u"⚠ "_s
                     + tr("%Ln message(s) of %1 listed will expire on arrival: older than the destination's retention "
                          "period. Export first, or republish instead.",
                          nullptr, int(count.expiring))
                           .arg(locale.toString(count.letters)));
    if (count.unknown > 0)
        lines.append(tr("Expiry could not be checked for %Ln message(s).", nullptr, int(count.unknown)));
    if (!isWhole)
        lines.append(u"⚠ "_s
                     + tr("The list is not fully loaded, so many more messages may be lost. They are counted when "
                          "loading finishes."));
    m_acceptLoss->setVisible(moverules::mayLose(count, isWhole));
    showLine(m_expiry, lines.join(u'\n'));
    update();
    growToFit(*this);
}

void MoveDialog::update()
{
    if (!m_session)
        return;
    const auto known = m_session->counts().of(m_queue);
    m_count->setText(known ? tr("About %1").arg(QLocale().toString(*known)) : tr("Not reported"));
    m_confirm->setText(tr("&Redrive all messages"));
    const bool mayLose = !m_acceptLoss->isHidden();
    const auto noExport = PurgeDialog::whyNoExport(*m_session, m_queue, {});
    m_irreversible->setVisible(mayLose);
    m_export->setVisible(mayLose);
    m_export->setEnabled(noExport.isEmpty());
    m_whyNoExport->setVisible(mayLose);
    m_whyNoExport->setText(noExport);
    auto why = whyNot(*m_session, m_queue);
    if (why.isEmpty() && !request().destination)
        why = whyNotBack(*m_session, m_queue);
    showLine(m_why, why);
    const bool mayRepeat = !m_areRepeatsCounted || (!m_allowRepeats->isHidden() && !m_allowRepeats->isChecked());
    m_confirm->setEnabled(why.isEmpty() && !mayRepeat && (!mayLose || m_acceptLoss->isChecked()));
}

} // namespace dlo
