// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/connectiondialog.h"

#include "brokers/descriptor.h"
#include "triage/workspace/namedsecretstore.h"
#include "base/core/addressmap.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "views/common/banner.h"
#include "views/common/namedparts.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/common/text/sentences.h"
#include "views/connections/connectionform.h"
#include "views/connections/proxyform.h"
#include "views/common/icons.h"
#include "views/common/dialogparts.h"

#include <QCoroTask>
#include <QDialogButtonBox>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QStyle>
#include <QUuid>
#include <QVBoxLayout>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

QString abilityName(Ability ability)
{
    switch (ability) {
    case Ability::ListQueues:
        return ConnectionDialog::tr("list queues");
    case Ability::ListGroups:
        return ConnectionDialog::tr("list consumer groups");
    case Ability::ListLetters:
        return ConnectionDialog::tr("read dead letters");
    case Ability::Replay:
        return ConnectionDialog::tr("replay");
    case Ability::ReplayElsewhere:
        return ConnectionDialog::tr("replay to another queue");
    case Ability::Push:
        return ConnectionDialog::tr("republish");
    case Ability::Remove:
        return ConnectionDialog::tr("delete");
    case Ability::Depth:
        return ConnectionDialog::tr("DLQ depth per queue");
    case Ability::GroupDepth:
        return ConnectionDialog::tr("DLQ depth per consumer group");
    case Ability::DecryptOnRead:
        return ConnectionDialog::tr("decrypt a payload on request");
    case Ability::Purge:
        return ConnectionDialog::tr("purge queues");
    case Ability::MoveAll:
        return ConnectionDialog::tr("server-side redrive");
    case Ability::MoveAllElsewhere:
        return ConnectionDialog::tr("server-side redrive to a custom destination");
    case Ability::CancelMove:
        return ConnectionDialog::tr("cancel a server-side redrive");
    case Ability::SetPolicy:
        return ConnectionDialog::tr("set a redrive policy");
    case Ability::AbilityCount:
        break;
    }
    return {};
}

//! Makes its dialog as tall as the form, and scrolls only if the screen is too small for that.
class FormScroll final : public QScrollArea
{
public:
    using QScrollArea::QScrollArea;

    [[nodiscard]] QSize minimumSizeHint() const override
    {
        QSize hint = QScrollArea::minimumSizeHint();
        if (widget()) {
            const int wanted = widget()->minimumSizeHint().width() + verticalScrollBar()->sizeHint().width();
            constexpr int aroundIt = 60; // margins and frames of the dialog
            hint.setWidth(qMax(hint.width(), qMin(wanted, screen()->availableSize().width() - aroundIt)));
        }
        return hint;
    }

    //! Never shrinks the dialog, so that its buttons do not move back and forth.
    void growDialog()
    {
        QWidget *dialog = window();
        dialog->layout()->activate();
        const int form
            = widget()->hasHeightForWidth() ? widget()->heightForWidth(width()) : widget()->sizeHint().height();
        constexpr int frame = 48; // title bar and borders
        const int wanted = qMin(dialog->height() - height() + form, screen()->availableSize().height() - frame);
        if (wanted > dialog->height())
            dialog->resize(dialog->width(), wanted);
    }

protected:
    bool eventFilter(QObject *object, QEvent *event) override
    {
        if (event->type() == QEvent::LayoutRequest && object == widget()) { // a row more or less
            updateGeometry();
            growDialog();
        }
        return QScrollArea::eventFilter(object, event); // which filters the widget's events anyway
    }
};

} // namespace

ConnectionDialog::ConnectionDialog(Workspace &workspace, const ConnectionProfile &profile, QWidget *parent)
    : QDialog(parent)
    , m_workspace(workspace)
    , m_form(new ConnectionForm(this))
    , m_banner(hiddenBanner("connectionBanner", this))
    , m_result(wrappedLabel("connectionTestResult", this))
    , m_problem(wrappedLabel("connectionProblem", this))
    , m_addMapping(plainButton("connectionAddMapping", tr("Add to the address map and test again"), this))
{
    setUpDialog(this, "connectionDialog", profile.id.isEmpty() ? tr("New connection") : tr("Edit connection"));
    m_result->setAccessibleDescription(tr("Test result"));
    m_result->setTextInteractionFlags(Qt::TextSelectableByMouse); // it may contain a command
    m_result->setContentsMargins(style::paneMargins);
    m_result->setAutoFillBackground(true);
    m_result->hide();
    m_addMapping->hide();
    connect(m_addMapping, &QPushButton::clicked, this, [this] {
        m_form->addMapping(m_mapping);
        m_test->click();
    });
    m_form->setProfile(profile);
    connect(m_form, &ConnectionForm::changed, this, [this] {
        m_banner->dismiss(); // what was wrong was the attempt to save what stood there before
        m_addMapping->hide();
        if (m_outcome == colours::State::Success) // these settings have not been tested
            showOutcome(colours::State::Info, m_result->fullText());
        reflect();
    });
    connect(m_form, &ConnectionForm::imported, this, &ConnectionDialog::showImport);
    build();
}

void ConnectionDialog::showImport(const std::expected<QStringList, QString> &notes)
{
    if (!notes)
        return m_banner->show(Banner::Kind::Error, {tr("Nothing was imported."), notes.error()});
    showOutcome(colours::State::Info, (QStringList(tr("The settings were imported.")) + *notes).join(u'\n'));
}

void ConnectionDialog::showOutcome(colours::State state, const QString &text)
{
    m_outcome = state;
    const colours::Pair pair = colours::state(state, palette());
    QPalette coloured = palette();
    coloured.setColor(QPalette::Window, pair.background);
    coloured.setColor(QPalette::WindowText, pair.text);
    m_result->setPalette(coloured);
    m_result->setText(text);
    m_result->show();
    m_addMapping->hide();
}

void ConnectionDialog::build()
{
    auto *content = new QWidget(this);
    auto *inside = innerColumn(content, style::gap);
    inside->addWidget(m_form, 1);
    inside->addWidget(m_result);
    inside->addWidget(m_addMapping, 0, Qt::AlignLeading);
    // A small screen at 200 % has less height than the form wants.
    auto *scroll = new FormScroll(this);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidget(content);
    // What the test found comes below the form, where it may be out of sight.
    connect(scroll->verticalScrollBar(), &QScrollBar::rangeChanged, m_result, [this, scroll](int, int end) {
        if (m_result->isVisible())
            scroll->verticalScrollBar()->setValue(end);
    });

    auto *buttons = new QDialogButtonBox(this);
    m_test = buttons->addButton(tr("&Test"), QDialogButtonBox::ActionRole);
    m_test->setObjectName(u"connectionTest"_s);
    QPushButton *cancel = buttons->addButton(QDialogButtonBox::Cancel);
    cancel->setObjectName(u"connectionCancel"_s);
    m_save = buttons->addButton(tr("&Save and connect"), QDialogButtonBox::AcceptRole);
    m_save->setObjectName(u"connectionSave"_s);
    m_save->setDefault(true);
    connect(m_test, &QPushButton::clicked, this, &ConnectionDialog::test);
    connect(m_save, &QPushButton::clicked, this, &ConnectionDialog::save);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);

    auto *column = dialogColumn(this);
    column->addWidget(m_banner);
    column->addWidget(scroll, 1);
    column->addWidget(m_problem);
    column->addWidget(buttons);
    const int wanted = content->minimumSizeHint().width() + style()->pixelMetric(QStyle::PM_ScrollBarExtent);
    const QMargins margins = column->contentsMargins();
    reflect();
    resize(qMax(580, wanted + margins.left() + margins.right()), minimumSizeHint().height());
    scroll->growDialog();
    m_form->setFocus();
}

void ConnectionDialog::reflect()
{
    const QString problem = m_form->problem();
    showLine(m_problem, problem);
    // The keychain gives a saved secret only to a connection that is opened.
    const bool secretMissing = m_form->asksForSecret() && !m_form->secretTyped();
    m_test->setEnabled(problem.isEmpty() && !secretMissing && !m_testing);
    m_test->setToolTip(secretMissing ? tr("Enter the password, token or key to test the connection")
                                     : tr("Test the connection and list the available operations"));
    m_save->setEnabled(problem.isEmpty());
}

void ConnectionDialog::test()
{
    m_testing = true;
    showOutcome(colours::State::Info, tr("Connecting…"));
    m_save->setFocus(); // disabling Test would pass the focus, and with it Enter, to Cancel
    reflect();
    const ConnectionProfile profile = m_form->profile();
    Credential credential = m_form->credential();
    const Secret typed = m_form->proxy().password();
    credential.proxyPassword = typed.isEmpty() && !profile.id.isEmpty() ? m_workspace.proxyPasswords().of(profile)
                                                                        : fixedProxyPassword(typed);
    QCoro::connect(m_workspace.test(profile, credential), this,
                   [this](const Result<BrokerInfo> &result) { showResult(result); });
}

void ConnectionDialog::showResult(const Result<BrokerInfo> &result)
{
    m_testing = false;
    if (result) {
        showOutcome(result->outage() ? colours::State::Warning : colours::State::Success, findings(*result));
    } else {
        const sentences::Message message = sentences::ofError(result.error());
        showOutcome(colours::State::Error, message.next.isEmpty() ? message.what : message.what + u'\n' + message.next);
        Error error = result.error();
        m_mapping = takeSuggestedMapping(error);
        m_addMapping->setVisible(!m_mapping.isEmpty());
    }
    reflect();
}

QString ConnectionDialog::findings(const BrokerInfo &info)
{
    QString text = tr("Connected to %1.").arg(sentences::generation(info));
    if (!info.version.isEmpty())
        text += u' ' + tr("Version: %1.").arg(info.version);
    if (const QString identity = info.identity.label(); !identity.isEmpty())
        text += u' ' + (info.isAccount ? tr("Account: %1.") : tr("Cluster ID: %1.")).arg(identity);
    if (!info.credentialSource.isEmpty())
        text += u'\n' + tr("Credentials: %1").arg(info.credentialSource);
    for (const Limitation &limitation : info.limitations)
        text += u'\n' + sentences::ofLimitation(limitation).text().trimmed();
    QStringList may;
    QStringList mayNot;
    for (size_t i = 0; i < size_t(Ability::AbilityCount); ++i) {
        const auto ability = Ability(i);
        const Permission permission = info.capabilities.can(ability);
        if (permission)
            may << abilityName(ability);
        else if (permission.reason != Reason::NotOfThisBroker)
            mayNot << tr("%1 – %2", "what cannot be done, and why")
                          .arg(abilityName(ability), sentences::whyNot(permission.reason));
    }
    text += u'\n'
        + (may.isEmpty() ? tr("No operations are available with these credentials.")
                         : tr("Available: %1.").arg(may.join(u", "_s)));
    if (!mayNot.isEmpty())
        text += u'\n' + tr("Unavailable:") + u"\n• "_s + mayNot.join(u"\n• "_s);
    return text;
}

void ConnectionDialog::save()
{
    if (!m_form->problem().isEmpty())
        return;
    ConnectionProfile profile = m_form->profile();
    if (profile.id.isEmpty())
        profile.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
    std::optional<Credential> credential;
    if (m_form->secretTyped())
        credential = m_form->credential();
    const auto secret = credential ? std::optional<Secret>(credential->secret) : std::nullopt;
    const ConnectionProfile *before = m_workspace.profiles().find(profile.id);
    const bool hadProxyLogin = before && !ProxySettings::parse(before->proxy).value_or(ProxySettings()).user.isEmpty();
    const bool hadRegistryLogin = before && descriptorFor(before->kind).needsRegistryPassword(before->options);
    const bool hasRegistryLogin = descriptorFor(profile.kind).needsRegistryPassword(profile.options);
    const Secret registryPassword = hasRegistryLogin ? m_form->credential().registryPassword : Secret();
    const NamedSecrets named = m_form->credential().named;
    // An open session would keep the old password.
    Result<void> result
        = registryPassword.isEmpty() && named.isEmpty() ? Result<void>() : m_workspace.close(profile.id);
    if (result)
        result = m_workspace.save(profile, secret, m_form->remember());
    if (!result) {
        m_banner->show(Banner::Kind::Error, sentences::ofError(result.error()));
        return;
    }
    saveProxyPassword(profile.id, hadProxyLogin);
    m_workspace.namedSecrets().set(profile.id, named, true);
    if (!registryPassword.isEmpty())
        m_workspace.registryPasswords().set(profile.id, registryPassword);
    else if (hadRegistryLogin && !hasRegistryLogin)
        m_workspace.registryPasswords().remove(profile.id);
    m_form->clearSecret();
    Q_EMIT saved(profile.id, credential);
    accept();
}

void ConnectionDialog::saveProxyPassword(const QString &profileId, bool hadLogin)
{
    if (const Secret typed = m_form->proxy().password(); !typed.isEmpty())
        m_workspace.proxyPasswords().set(profileId, typed);
    else if (hadLogin && !m_form->proxy().hasLogin())
        m_workspace.proxyPasswords().remove(profileId);
}

} // namespace dlo
