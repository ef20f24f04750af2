// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/startpage.h"

#include "brokers/descriptor.h"
#include "session/profilestore.h"
#include "views/common/dialogparts.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/common/icons.h"

#include <QAction>
#include <QCommandLinkButton>
#include <QIcon>
#include <QLabel>
#include <QVBoxLayout>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr int columnWidth = 520;
constexpr int mostListed = 6;

QCommandLinkButton *beginning(QAction *action, const QString &name, const QString &text, const QString &description,
                              QWidget *parent)
{
    auto *button = new QCommandLinkButton(text, description, parent);
    button->setObjectName(name);
    button->setIcon(action->icon());
    button->setAutoDefault(true); // Enter presses it
    button->setAccessibleName(text);
    button->setAccessibleDescription(description);
    QObject::connect(button, &QAbstractButton::clicked, action, &QAction::trigger);
    return button;
}

} // namespace

StartPage::StartPage(ProfileStore &profiles, QAction *newConnection, QAction *practice, QWidget *parent)
    : QWidget(parent)
    , m_profiles(profiles)
    , m_connections(new QWidget(this))
    , m_list(new QVBoxLayout(m_connections))
{
    setObjectName(u"startPage"_s);
    style::setPageBackground(this);
    build(newConnection, practice);
    listConnections();
    connect(&profiles, &ProfileStore::changed, this, &StartPage::listConnections);
}

void StartPage::focusInEvent(QFocusEvent * /*event*/)
{
    QWidget *first = m_list->isEmpty() ? findChild<QWidget *>(u"startNewConnection"_s) : m_list->itemAt(0)->widget();
    first->setFocus(Qt::TabFocusReason);
}

void StartPage::build(QAction *newConnection, QAction *practice)
{
    auto *picture = new QLabel(this);
    picture->setPixmap(
        QIcon(u":/icons/io.github.deadletteroffice.DeadLetterOffice.svg"_s).pixmap(QSize(72, 72), devicePixelRatio()));
    picture->setAccessibleName(tr("Dead Letter Office"));
    auto *title = new PlainLabel(tr("Dead Letter Office"), PlainLabel::Fit::Wrap, this);
    style::setFont(title, style::Text::PageTitle);
    auto *words
        = new PlainLabel(tr("See which queues and consumer groups are failing, find the cause, then repair and redrive "
                            "their messages. A redrive deletes nothing until its replacement is accepted."),
                         PlainLabel::Fit::Wrap, this);
    auto *head = nestedRow(style::largeGap);
    head->addWidget(picture, 0, Qt::AlignTop);
    auto *headText = new QVBoxLayout;
    headText->addWidget(title);
    headText->addWidget(words);
    head->addLayout(headText, 1);

    QStringList brokers;
    for (const BrokerDescriptor *broker : brokerDescriptors())
        brokers.append(broker->name());
    auto *column = nestedColumn(style::gap);
    column->addStretch(2);
    column->addLayout(head);
    column->addSpacing(style::largeGap);
    column->addWidget(m_connections);
    column->addWidget(beginning(newConnection, u"startNewConnection"_s, tr("New connection…"),
                                tr("Connect to %1.").arg(sentences::anyOf(brokers)), this));
    column->addWidget(beginning(
        practice, u"startPractice"_s, tr("Practice mode"),
        tr("Try every feature on a simulated broker with sample dead letters. Nothing leaves this computer."), this));
    column->addStretch(3);
    m_list->setContentsMargins(0, 0, 0, 0);
    m_list->setSpacing(style::smallGap);

    auto *middle = new QWidget(this);
    middle->setMaximumWidth(columnWidth);
    middle->setLayout(column);
    auto *row = new QHBoxLayout(this);
    row->addStretch(1);
    row->addWidget(middle, 20);
    row->addStretch(1);
}

void StartPage::listConnections()
{
    while (QLayoutItem *item = m_list->takeAt(0)) {
        if (QWidget *widget = item->widget())
            widget->deleteLater();
        delete item;
    }
    int listed = 0;
    for (const ConnectionProfile &profile : m_profiles.profiles()) {
        if (profile.temporary || ++listed > mostListed)
            continue;
        // An ampersand of a name is not a mnemonic, and a command link's texts are drawn as plain text.
        const QString name = visible(profile.name).replace(u'&', u"&&"_s);
        auto *button = new QCommandLinkButton(name, m_connections);
        button->setDescription(sentences::environment(profile.environment) + u" · "_s + profile.url.toDisplayString());
        button->setObjectName(u"startConnection"_s);
        button->setIcon(brokerIcon(profile.kind));
        button->setAutoDefault(true);
        button->setAccessibleName(tr("Connect to %1").arg(visible(profile.name)));
        button->setAccessibleDescription(button->description());
        connect(button, &QAbstractButton::clicked, this, [this, id = profile.id] { Q_EMIT connectRequested(id); });
        m_list->addWidget(button);
    }
    m_connections->setVisible(listed > 0);
}

} // namespace dlo
