// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/masking/maskingcontroller.h"

#include "payload/masking/displaymask.h"
#include "payload/masking/maskstore.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/dialogparts.h"
#include "views/common/icons.h"
#include "views/common/namedparts.h"
#include "views/messages/message/letterpane.h"
#include "views/messages/masking/maskrulesdialog.h"
#include "views/common/windowactions.h"

#include <QAction>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace dlo {

MaskingController::MaskingController(Workspace &workspace, QSettings &settings, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_settings(settings)
    , m_window(window)
    , m_rules(iconAction("actionMaskingRules", lineIcon(u"masked"_s), tr("&Masking rules…"),
                         QKeySequence(u"Ctrl+Alt+M"_s), this))
    , m_reveal(iconAction("actionReveal", lineIcon(u"revealed"_s), tr("Revea&l masked data"),
                          QKeySequence(u"Ctrl+Alt+R"_s), this))
    , m_indicator(toolButton("bandMasking", {}, window))
{
    WindowActions::describe(m_rules, tr("Choose the payload fields and headers to hide on this connection"));
    m_reveal->setAutoRepeat(false);
    m_reveal->setCheckable(true);
    WindowActions::describe(m_reveal, tr("Show masked data until you mask it again or switch connections"));
    m_indicator->setToolButtonStyle(Qt::ToolButtonTextOnly);
    m_indicator->setAutoRaise(true);

    auto &mask = DisplayMask::instance();
    connect(m_rules, &QAction::triggered, this, &MaskingController::editRules);
    connect(m_reveal, &QAction::triggered, &mask, &DisplayMask::setRevealed);
    connect(m_indicator, &QToolButton::clicked, m_reveal, &QAction::trigger);
    connect(&mask, &DisplayMask::changed, this, &MaskingController::updateActions);
    connect(&workspace, &Workspace::currentChanged, this, &MaskingController::followConnection);
    mask.setDecoders([owner = QPointer(&workspace)](const QString &connection) {
        if (const Session *session = owner ? owner->session(connection) : nullptr)
            return session->letters().decoder();
        const ConnectionProfile *profile = owner ? owner->profiles().find(connection) : nullptr;
        return MessageDecoder({.failures = profile ? FailureRules::fromOptions(profile->options) : FailureRules()});
    });
    mask.setRules(maskstore::load(settings));
    followConnection();
}

void MaskingController::followConnection()
{
    const Session *session = m_workspace.current();
    DisplayMask::instance().setConnection(session ? session->profile().id : QString());
    updateActions();
}

void MaskingController::updateActions()
{
    const auto &mask = DisplayMask::instance();
    WindowActions::permit(m_rules, m_workspace.current() ? QString() : tr("No connection is open."));
    WindowActions::permit(m_reveal, mask.hasRules() ? QString() : tr("No masking rules are set."));
    m_reveal->setChecked(mask.isRevealed());
    m_indicator->setText(mask.isRevealed() ? tr("Data revealed") : tr("Data masked"));
    m_indicator->setAccessibleName(m_indicator->text());
    m_indicator->setToolTip(mask.isRevealed() ? tr("Mask the data again") : tr("Reveal masked data"));
    m_indicator->setVisible(!mask.rules(mask.connection()).isEmpty());
}

void MaskingController::editRules()
{
    const Session *session = m_workspace.current();
    if (!session)
        return;
    const auto &mask = DisplayMask::instance();
    const ConnectionProfile &profile = session->profile();
    auto *dialog = new MaskRulesDialog(profile.name, mask.rules(profile.id),
                                       m_letter ? m_letter->letter() : std::nullopt, !mask.isRevealed(), m_window);
    if (!session->policy().hasHeaders())
        dialog->hideHeaders();
    connect(dialog, &QDialog::accepted, this, [this, dialog, connection = profile.id] {
        maskstore::save(m_settings, connection, dialog->rules());
        DisplayMask::instance().setRules(maskstore::load(m_settings));
    });
    dialog->open();
}

} // namespace dlo
