// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/queuedialog.h"

#include "session/session.h"
#include "views/common/growtofit.h"
#include "views/common/namedparts.h"
#include "views/common/pageparts.h"
#include "views/common/theme.h"
#include "views/connections/queuesettings/queuesection.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QTabBar>
#include <QTabWidget>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

QueueDialog::QueueDialog(const QString &title, const QString &subject, Session &session, QWidget *parent)
    : QDialog(parent)
    , m_session(&session)
    , m_tabs(namedWidget<QTabWidget>("queueTabs", this))
    , m_status(wrappedLabel("queueStatus", this))
{
    setUpDialog(this, "queueDialog", title);
    m_tabs->setDocumentMode(true);
    m_tabs->setTabBarAutoHide(true);
    m_tabs->tabBar()->setAccessibleName(title);
    m_status->hide();
    auto *buttons = dialogButtons(this, QDialogButtonBox::Save | QDialogButtonBox::Cancel, [this] { save(); });
    m_save = buttons->button(QDialogButtonBox::Save);
    m_save->setObjectName(u"queueConfirm"_s);
    m_cancel = buttons->button(QDialogButtonBox::Cancel);
    QVBoxLayout *column = pageColumn(this, elidedLabel("queueSubject", this, subject));
    column->addWidget(m_tabs, 1);
    column->addWidget(m_status);
    column->addWidget(buttons);
    connect(m_tabs, &QTabWidget::currentChanged, this, [this] { growToFit(*this); });
    connect(&session, &QObject::destroyed, this, &QDialog::reject);
}

void QueueDialog::addSection(QueueSection *section)
{
    m_sections.append(section);
    m_tabs->addTab(section, section->windowTitle());
    connect(section, &QueueSection::edited, this, [this] {
        report({});
        updateDefaultButton();
    });
    updateDefaultButton();
    const int wanted = 96 * fontMetrics().averageCharWidth();
    ensurePolished();
    resize(wanted, std::max(sizeHint().height(), heightForWidth(wanted)));
}

void QueueDialog::showSection(QueueSection *section)
{
    m_tabs->setCurrentWidget(section);
    section->setFocus();
}

void QueueDialog::updateDefaultButton()
{
    const bool isRisky = std::ranges::any_of(m_sections, &QueueSection::isRisky);
    m_save->setProperty(theme::primary, !isRisky);
    m_save->setAutoDefault(!isRisky);
    (isRisky ? m_cancel : m_save)->setDefault(true);
}

void QueueDialog::report(const QString &text)
{
    showLine(m_status, text);
    growToFit(*this);
}

void QueueDialog::setSaving(bool isSaving)
{
    if (isSaving)
        setFocus(); // not Cancel, which a held Enter would press
    m_tabs->setEnabled(!isSaving);
    m_save->setEnabled(!isSaving);
}

QCoro::Task<void> QueueDialog::save()
{
    const QPointer self(this);
    const QList<QueueSection *> sections = m_sections;
    QStringList saved;
    setSaving(true);
    report(tr("Saving…"));
    for (QueueSection *section : sections) {
        if (!section->isChanged())
            continue;
        QString problem = tr("No connection is open.");
        if (m_session && m_session->isReady())
            problem = co_await section->save();
        if (!self || !isVisible())
            co_return;
        if (!problem.isEmpty()) {
            setSaving(false);
            showSection(section);
            report(saved.isEmpty() ? problem : problem + u'\n' + tr("Already saved: %1.").arg(saved.join(u", "_s)));
            co_return;
        }
        saved.append(section->windowTitle());
    }
    accept();
}

} // namespace dlo
