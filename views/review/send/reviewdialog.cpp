// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/reviewdialog.h"

#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/fieldlimit.h"
#include "views/common/namedparts.h"
#include "views/common/style.h"
#include "views/common/theme.h"
#include "views/review/send/causenotesview.h"
#include "views/review/send/dryrunview.h"
#include "views/review/send/effectsview.h"
#include "views/review/send/fidelityview.h"
#include "views/review/send/preflightpanel.h"
#include "views/common/text/fidelitysentences.h"
#include "views/common/text/plantexts.h"

#include <QCheckBox>
#include <QEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int longestReason = 500;
constexpr QSize reviewFrame(0, 48); // title bar and borders

//! A diff scrolls by itself, so it asks only for its minimum.
class ReviewContent final : public QWidget
{
public:
    using QWidget::QWidget;
    [[nodiscard]] QSize sizeHint() const override { return minimumSizeHint(); }
    [[nodiscard]] bool hasHeightForWidth() const override { return false; }
};

int heightOfLayout(const QLayout &layout, int width)
{
    return layout.hasHeightForWidth() ? layout.totalHeightForWidth(width) : layout.totalSizeHint().height();
}

PlainLabel *addHiddenLine(QVBoxLayout *column, QAnyStringView name)
{
    auto *label = wrappedLabel(name, column->parentWidget());
    label->hide();
    column->addWidget(label);
    return label;
}

} // namespace

ReviewDialog::ReviewDialog(const QString &name, RedriveAction action, Session *session, QWidget *parent)
    : ConfirmationDialog(parent)
    , m_name(name)
    , m_action(action)
    , m_session(session)
{
    setObjectName(name + u"Dialog"_s);
    buildFooter(); // first, because the tab order is a ring: the widgets that are added later precede it
    m_band = connectionLabel(name + u"Connection"_s, session->profile(), this);
    m_band->setAutoFillBackground(true);
    m_band->setContentsMargins(style::largeGap, style::smallGap, style::largeGap, style::smallGap);

    auto *column = new QVBoxLayout;
    column->setContentsMargins(style::largeGap, 0, style::largeGap, style::gap + style::smallGap);
    QVBoxLayout *outer = innerColumn(this, style::gap);
    outer->addWidget(m_band);
    outer->addLayout(column, 1);
    buildHead(column);
    buildBody();
    column->addWidget(m_body, 1);
    m_summary = addHiddenLine(column, name + u"AdvancedSummary"_s);
    m_whyNot = addHiddenLine(column, name + u"WhyNot"_s);
    column->addLayout(m_footer);
    showExpanded(false);
    applyColours();
    if (action == RedriveAction::Remove)
        m_reason->setFocus();
    resize(std::min(760, screen()->availableSize().width()), 0);

    connect(m_preflight, &PreflightPanel::changed, this, [this] {
        m_dryRun->showDryRun(m_preflight->planCheck());
        showHeadline();
    });
    connect(m_preflight, &PreflightPanel::exportRequested, this, &ReviewDialog::leaveForExport);
    connect(session, &QObject::destroyed, this, &QDialog::reject);
}

//! Below the content, which absorbs the changes in height, so that these controls do not move.
void ReviewDialog::buildFooter()
{
    m_toggle = plainButton(m_name + u"Advanced"_s, {}, this);
    m_toggle->setAccessibleName(tr("Advanced settings"));
    m_toggle->setCheckable(true);
    m_toggle->hide();
    connect(m_toggle, &QPushButton::toggled, this, &ReviewDialog::showExpanded);
    m_keep = checkBox(m_name + u"Keep"_s, {}, this);
    m_keep->setVisible(m_action == RedriveAction::Republish);
    m_confirm = new QPushButton(this);
    m_confirm->setProperty(theme::primary, m_action != RedriveAction::Remove);
    m_footer = new QHBoxLayout;
    m_footer->addWidget(m_toggle);
    m_footer->addWidget(m_keep);
    m_footer->addStretch(1);
    m_footer->addWidget(buttonRow(m_name, m_confirm, true));
}

//! Outside the body, so that the result and the warnings never scroll out of sight.
void ReviewDialog::buildHead(QVBoxLayout *column)
{
    m_headline = elidedLabel(m_name + u"Summary"_s, this);
    style::setFont(m_headline, style::Text::Headline);
    m_method = wrappedLabel("redriveMethod"_L1, this);
    m_method->setWordWrap(false);
    m_method->hide();
    m_facts = elidedLabel(m_name + u"Facts"_s, this);
    const bool replays = m_action == RedriveAction::Replay;
    m_switch = plainButton("switchMethod"_L1, replays ? tr("Republish instead") : tr("Replay instead"), this);
    m_switch->hide();
    connect(m_switch, &QPushButton::clicked, this, [this, replays] {
        reject();
        Q_EMIT switchRequested(replays ? RedriveAction::Republish : RedriveAction::Replay);
    });
    auto *subtitle = nestedRow(style::gap);
    subtitle->addWidget(m_method);
    subtitle->addWidget(m_facts, 1);
    auto *titles = nestedColumn(style::smallGap / 2);
    titles->addWidget(m_headline);
    titles->addLayout(subtitle);
    auto *head = new QHBoxLayout;
    head->addLayout(titles, 1);
    head->addWidget(m_switch);
    column->addLayout(head);

    column->addWidget(m_causes = new CauseNotesView(m_session->decisionScope(), this));
    column->addWidget(m_dryRun = new DryRunView(m_session->names(), this));
    m_lost = addHiddenLine(column, m_name + u"Lost"_s);
    column->addWidget(m_preflight = new PreflightPanel(m_session, m_action, m_name + u"Effects"_s, this));
}

//! It scrolls only if the screen is too low.
void ReviewDialog::buildBody()
{
    m_body = namedWidget<QScrollArea>(m_name + u"Body"_s, this);
    m_body->setWidgetResizable(true);
    m_body->setFrameShape(QFrame::NoFrame);
    m_body->setFocusPolicy(Qt::NoFocus);
    m_body->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    auto *inside = new QWidget(m_body);
    QVBoxLayout *column = innerColumn(inside, style::gap);
    column->addLayout(m_fields = new QVBoxLayout);
    m_notice = addHiddenLine(m_fields, m_name + u"Notice"_s);

    auto *reasonRow = new QWidget(inside);
    reasonRow->setVisible(m_action == RedriveAction::Remove);
    m_reason = namedWidget<QLineEdit>(m_name + u"Reason"_s, reasonRow);
    m_reason->setPlaceholderText(tr("For example: test data, handled manually, ticket 4711"));
    m_reason->setToolTip(tr("Saved in the journal"));
    fieldlimit::guard(m_reason, longestReason);
    auto *line = innerRow(reasonRow);
    line->addWidget(labelFor(m_reason, tr("R&eason (required):")));
    line->addWidget(m_reason);
    m_fields->addWidget(reasonRow);

    m_content = new ReviewContent(inside);
    std::ignore = innerColumn(m_content, style::gap);
    m_options = new QWidget(inside);
    column->addWidget(m_content, 1);
    column->addStretch();
    column->addWidget(m_options);
    m_body->setWidget(inside);
    inside->installEventFilter(this);
}

void ReviewDialog::setSubject(qsizetype messages, const QStringList &queues, Settlement settlement,
                              const QString &facts)
{
    m_messages = messages;
    m_queues = queues;
    m_settlement = settlement;
    m_facts->setText(facts);
    showHeadline();
}

void ReviewDialog::setDestination(const QString &queue)
{
    m_destination = queue;
    showHeadline();
}

void ReviewDialog::setEdited(bool isEdited)
{
    m_isEdited = isEdited;
    showHeadline();
}

void ReviewDialog::showHeadline()
{
    if (!m_session)
        return;
    plantexts::Route route{.from = m_queues, .areDlqs = m_session->policy().hasDlqs()};
    if (!m_destination.isEmpty()) {
        route.to = QStringList(m_destination);
    } else if (const PreflightReport *report = m_preflight->report()) {
        if (report->destinations.isEmpty()) // every message is left out
            report = &m_preflight->planCheck()->whole().report();
        route.to.emplace();
        for (const auto &[queue, partition] : report->destinations.keys())
            route.to->append(queue);
    }
    m_headline->setText(
        plantexts::headline(m_action, m_messages, route, m_settlement, m_preflight->leftOutCount(), m_isEdited));
}

void ReviewDialog::showMethod(bool isEdited, bool offersOther)
{
    if (m_action != RedriveAction::Replay && m_action != RedriveAction::Republish)
        return;
    const ActionPolicy &policy = m_session->policy();
    const bool canReplay = policy.preferredRedrive() == RedriveAction::Replay;
    showLine(m_method,
             m_action == RedriveAction::Replay                  ? tr("Replay: the broker moves the original.")
                 : !canReplay && policy.exists(Ability::Replay) ? tr("Republish: replay is unavailable here.")
                 : canReplay && isEdited                        ? tr("Republish: a replay cannot carry edits.")
                                                                : tr("Republish: sends a new copy."));
    m_switch->setVisible(offersOther && canReplay && m_session->info().capabilities.can(Ability::Push));
}

void ReviewDialog::setCanSwitch(bool can)
{
    m_switch->setEnabled(can);
    m_switch->setToolTip(can ? QString() : tr("Switching would drop your settings. Undo them first."));
}

void ReviewDialog::setNotice(const QString &text)
{
    showLine(m_notice, text);
}

PlainLabel *ReviewDialog::addLine(QLatin1StringView name)
{
    return addHiddenLine(m_fields, name);
}

QVBoxLayout &ReviewDialog::content() const
{
    return *static_cast<QVBoxLayout *>(m_content->layout());
}

void ReviewDialog::setOptions(QWidget *options)
{
    insertTabStop(m_toggle, options); // Tab leads from it to what it opens
    auto *divider = new QFrame(m_options);
    divider->setFrameStyle(int(QFrame::HLine) | int(QFrame::Sunken));
    QVBoxLayout *column = innerColumn(m_options, style::gap);
    column->addWidget(divider);
    column->addWidget(options);
    column->addWidget(m_fidelity = new FidelityView(m_options));
    m_toggle->show();
}

void ReviewDialog::setOptionsSummary(const QStringList &settings)
{
    showLine(m_summary, settings.join(u" · "_s));
    m_toggle->setAccessibleDescription(m_summary->fullText());
}

void ReviewDialog::expandOptions()
{
    m_toggle->setChecked(true);
}

void ReviewDialog::showExpanded(bool expanded)
{
    m_toggle->setText((expanded ? u"▾ "_s : u"▴ "_s) + tr("Ad&vanced"));
    m_options->setVisible(expanded);
}

void ReviewDialog::showFidelity(Fidelity fidelity)
{
    if (m_fidelity)
        m_fidelity->showFidelity(fidelity);
    std::erase_if(fidelity, [](const Difference &difference) { return difference.fate != Fate::Lost; });
    showLine(m_lost, sentences::fidelityLine(fidelity));
}

void ReviewDialog::addButton(QPushButton *button)
{
    m_footer->insertWidget(m_footer->count() - 1, button);
    setTabOrder(m_keep, button);
}

void ReviewDialog::setConfirmation(const QString &text, const QString &whyNot)
{
    // A combined review reports the lock once for all its pages.
    showLine(m_whyNot, !isWindow() && whyNot == sentences::whyNot(Reason::ReadOnlyConnection) ? QString() : whyNot);
    m_confirm->setEnabled(whyNot.isEmpty());
    m_confirm->setText(text);
    m_confirm->setMinimumWidth(m_confirm->fontMetrics().horizontalAdvance(text) + 2 * style::largeGap);
    m_confirm->setToolTip(whyNot.isEmpty() ? QKeySequence(Qt::CTRL | Qt::Key_Return).toString(QKeySequence::NativeText)
                                           : PlainLabel::literalToolTip(whyNot));
}

QString ReviewDialog::reasonProblem() const
{
    return fieldlimit::exceeds(m_reason, longestReason) ? fieldlimit::sentence(longestReason) : QString();
}

void ReviewDialog::applyColours()
{
    if (!m_facts || !m_session)
        return;
    colours::Pair pair = colours::environment(m_session->profile().environment, palette());
    if (m_session->profile().environment == Environment::Production) // It must stand out before anything is sent.
        std::swap(pair.background, pair.text);
    QPalette band = palette();
    band.setColor(QPalette::Window, pair.background);
    band.setColor(QPalette::WindowText, pair.text);
    m_band->setPalette(band);
    setTextColour(m_facts, colours::muted(palette()));
}

bool ReviewDialog::event(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        applyColours();
    else if (event->type() == QEvent::Show || (event->type() == QEvent::LayoutRequest && isVisible()))
        fit();
    return ConfirmationDialog::event(event);
}

bool ReviewDialog::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_body->widget() && event->type() == QEvent::LayoutRequest && isVisible())
        fit();
    return ConfirmationDialog::eventFilter(watched, event);
}

void ReviewDialog::enlarge()
{
    growTo({960, 700});
}

//! Makes the dialog large enough for its fields and wrapped texts. On a low screen, the open options take the content's
//! place.
void ReviewDialog::fit()
{
    const int content = m_content->sizeHint().height() + style::gap;
    const int others = heightOfLayout(*layout(), width()) - (m_content->isHidden() ? 0 : content)
        + heightOfLayout(*m_body->widget()->layout(), width() - 2 * style::largeGap);
    const int highest = isWindow() ? (screen()->availableSize() - reviewFrame).height() : height();
    m_content->setHidden(m_toggle->isChecked() && others <= highest && others + content > highest);
    growTo({m_body->widget()->minimumSizeHint().width() + 2 * style::largeGap,
            others + (m_content->isHidden() ? 0 : content)});
}

//! As far as the screen allows. The dialog never shrinks.
void ReviewDialog::growTo(QSize wanted)
{
    if (!isWindow())
        return;
    const QRect available = screen()->availableGeometry();
    const QSize grown = wanted.boundedTo(available.size() - reviewFrame).expandedTo(size());
    if (grown == size())
        return;
    const int below = frameGeometry().bottom() + grown.height() - height() - available.bottom();
    const int beside = frameGeometry().right() + grown.width() - width() - available.right();
    resize(grown);
    if (isVisible() && (below > 0 || beside > 0))
        move(std::max(available.left(), x() - std::max(beside, 0)),
             std::max(available.top(), y() - std::max(below, 0)));
}

} // namespace dlo
