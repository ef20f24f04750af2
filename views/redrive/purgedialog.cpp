// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/purgedialog.h"

#include "base/core/displaytime.h"
#include "session/session.h"
#include "views/common/colours.h"
#include "views/common/dialogparts.h"
#include "views/common/growtofit.h"
#include "views/common/namedparts.h"
#include "views/common/visibledelegate.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTime>
#include <QFormLayout>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

PurgeDialog::PurgeDialog(const QString &queue, const QString &group, Session *session, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_queue(queue)
    , m_session(session)
    , m_scope(wrappedLabel("purgeText"_L1, this))
    , m_group(namedWidget<QComboBox>("purgeGroup"_L1, this))
    , m_count(wrappedLabel("purgeCount"_L1, this))
    , m_noCopy(checkBox("purgeNoCopy"_L1, tr("Have the &broker delete them, without a copy"), this))
    , m_noCopyPart(new QWidget(this))
    , m_ofExport(wrappedLabel("purgeOfExport"_L1, this))
    , m_export(plainButton("purgeExport"_L1, tr("E&xport first…"), this))
    , m_name(namedWidget<QLineEdit>("purgeName"_L1, this))
    , m_why(wrappedLabel("purgeWhyNot"_L1, this))
    , m_confirm(new QPushButton(this))
{
    setObjectName("purgeDialog"_L1);
    setWindowTitle(tr("Purge DLQ"));
    addGroups(group);
    buildLayout();
    connect(m_name, &QLineEdit::textChanged, this, &PurgeDialog::update);
    connect(m_noCopy, &QCheckBox::toggled, this, [this] {
        update();
        growToFit(*this);
    });
    connect(m_group, &QComboBox::currentIndexChanged, this, &PurgeDialog::update);
    connect(m_export, &QPushButton::clicked, this, &PurgeDialog::leaveForExport);
    connect(session, &Session::permissionsChanged, this, &PurgeDialog::update);
    connect(session, &Session::dataChanged, this, &PurgeDialog::update);
    connect(&session->loader(), &LetterLoader::changed, this, &PurgeDialog::update);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
    connect(&session->depth(), &DepthSampler::sampled, this, [this] {
        if (std::exchange(m_counting, false) && m_session && !m_session->depth().error())
            m_countedAt = QDateTime::currentMSecsSinceEpoch();
        update();
    });
    count();
    update();
    resize(560, sizeHint().height());
}

void PurgeDialog::addGroups(const QString &chosen)
{
    QStringList names;
    for (const auto &group : m_session->catalogue().groups()) {
        if (group.queue == m_queue && !group.name.isEmpty() && !names.contains(group.name))
            names.append(group.name);
    }
    if (!chosen.isEmpty() && !names.contains(chosen))
        names.append(chosen);
    names.sort();
    m_group->addItem(tr("All consumer groups"), QString());
    for (const auto &name : std::as_const(names))
        m_group->addItem(sentences::groupName(name), name);
    m_group->setCurrentIndex(m_group->findData(chosen));
}

QString PurgeDialog::group() const
{
    return m_group->currentData().toString();
}

bool PurgeDialog::keepsNoCopy() const
{
    return m_noCopy->isChecked();
}

void PurgeDialog::buildLayout()
{
    auto *connection = connectionLabel("purgeConnection"_L1, m_session->profile(), this);
    auto *kept = wrappedLabel("purgeNotKept"_L1, this,
                              u"⚠ "_s + tr("This cannot be undone.") + u' '
                                  + tr("Nothing is kept in the trash, and the journal records only the purge."));
    setTextColour(kept, colours::accent(colours::State::Warning, palette()));
    m_group->setItemDelegate(new VisibleDelegate(m_group));
    m_name->setPlaceholderText(visible(m_queue));

    auto *form = new QFormLayout;
    form->addRow(tr("Consumer &group:"), m_group);
    form->setRowVisible(m_group, !m_session->policy().hasDlqs());
    form->addRow(tr("Messages:"), m_count);
    auto *line = new QHBoxLayout;
    line->addWidget(m_export);
    line->addWidget(m_ofExport, 1);
    auto *noCopy = innerColumn(m_noCopyPart);
    noCopy->addWidget(kept);
    noCopy->addLayout(line);
    noCopy->addWidget(labelFor(m_name, tr("&Type the queue name to confirm:")));
    noCopy->addWidget(m_name);
    m_noCopy->setVisible(m_session->policy().exists(Ability::Purge));
    auto *column = dialogColumn(this);
    column->addWidget(connection);
    column->addWidget(m_scope);
    column->addLayout(form);
    column->addWidget(m_noCopy);
    column->addWidget(m_noCopyPart);
    column->addStretch(1);
    column->addWidget(m_why);
    column->addWidget(buttonRow(u"purge"_s, m_confirm));
}

//! Anew: what the window shows may be as old as the pace at which it is read.
void PurgeDialog::count()
{
    m_counting = bool(m_session->info().capabilities.can(Ability::Depth));
    if (m_counting)
        m_session->depth().sampleNow();
}

QString PurgeDialog::scopeText() const
{
    const QString place = visible(m_queue) + (group().isEmpty() ? QString() : u" › "_s + sentences::groupName(group()));
    if (!keepsNoCopy())
        return tr("All dead letters of %1 are loaded for a review, and then moved to the trash.").arg(place);
    QString text = tr("The broker deletes all dead letters of %1 in one step, including any that have just arrived or "
                      "are not listed. They are not redelivered.")
                       .arg(place);
    if (m_session->info().capabilities.purgeSkipsUnacknowledged)
        text += u' ' + tr("Messages that a consumer holds unacknowledged stay in the queue.");
    if (const int seconds = m_session->info().capabilities.purgeSeconds; seconds > 0)
        text += u' '
            + tr("The purge takes up to %Ln second(s). During that time, new arrivals may also be deleted and another "
                 "purge is rejected.",
                 nullptr, seconds);
    return text;
}

QString PurgeDialog::countText() const
{
    const auto known = m_session->counts().of(m_queue, group());
    const auto number = known ? QLocale().toString(*known) : QString();
    if (m_counting)
        return known ? tr("%1 (updating…)").arg(number) : tr("Counting…");
    if (!known)
        return group().isEmpty() ? tr("Not reported") : tr("Not reported per consumer group");
    return m_countedAt > 0
        ? tr("%1 as of %2").arg(number, DisplayTime::time(m_countedAt) + u' ' + DisplayTime::zoneName())
        : tr("%1 (last known count; could not refresh)").arg(number);
}

//! The list that is shown is what can be exported.
QString PurgeDialog::whyNoExport(Session &session, const QString &queue, const QString &group)
{
    const auto &loader = session.loader();
    const auto &query = loader.query();
    const bool covers = query.queue == queue && (!query.group || *query.group == group);
    if (!covers)
        return tr("The list does not show all affected messages. Select the queue in the tree to export them.");
    if (loader.state() == LetterLoader::State::Loading)
        return tr("The list is still loading.");
    if (!loader.tellsAll())
        return tr("The list could not be fully loaded.");
    if (!session.letters().filter().isEmpty() || session.letters().hasRange())
        return tr("Clear the list filter to export all messages.");
    return session.letters().rowCount() == 0 ? tr("The list is empty.") : QString();
}

QString PurgeDialog::whyNot(const Session &session, const QString &queue, const QString &group)
{
    const auto reason = session.policy().mayPurge(queue, group).reason;
    if (reason == Reason::Busy)
        return tr("An action or run on this connection has not finished. Wait for it or stop it.");
    if (reason == Reason::UnknownOutcome)
        return tr("An earlier action on this queue has an unknown outcome. Resolve it first.");
    if (reason == Reason::NothingSelected)
        return tr("Select a queue in the tree.");
    return sentences::whyNot(reason);
}

void PurgeDialog::update()
{
    if (!m_session)
        return;
    const auto known = m_session->counts().of(m_queue, group());
    m_scope->setText(scopeText());
    m_count->setText(countText());
    m_confirm->setText(known && *known > 0 ? tr("&Purge %Ln message(s)", nullptr, int(*known))
                                           : tr("&Purge all messages"));
    if (!keepsNoCopy())
        m_confirm->setText(tr("&Review…"));
    m_noCopyPart->setVisible(keepsNoCopy());
    const auto noExport = whyNoExport(*m_session, m_queue, group());
    m_export->setEnabled(noExport.isEmpty());
    m_ofExport->setText(noExport);
    auto why = whyNot(*m_session, m_queue, group());
    if (why.isEmpty())
        why = sentences::whyNot(
            m_session->info().capabilities.can(keepsNoCopy() ? Ability::Purge : Ability::Remove).reason);
    if (why.isEmpty() && m_countedAt > 0 && known == 0)
        why = tr("There are no messages to purge.");
    if (why.isEmpty() && keepsNoCopy() && m_name->text() != m_queue)
        why = m_name->text().isEmpty() ? tr("Enter the queue name to confirm.") : tr("The queue name does not match.");
    showLine(m_why, why);
    m_confirm->setEnabled(why.isEmpty());
}

} // namespace dlo
