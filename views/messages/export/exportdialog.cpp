// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/exportdialog.h"

#include "messages/exchange/exportname.h"
#include "payload/masking/displaymask.h"
#include "base/core/job.h"
#include "payload/masking/maskstore.h"
#include "views/common/banner.h"
#include "views/common/colours.h"
#include "views/common/fieldlimit.h"
#include "views/common/pageparts.h"
#include "views/messages/export/maskreview.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/messages/export/exporttexts.h"
#include "base/core/errorcode.h"
#include "views/common/theme.h"
#include "views/common/dialogparts.h"
#include "base/core/typedvalue.h"
#include "views/common/namedparts.h"

#include <QCheckBox>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLineEdit>
#include <QLocale>
#include <QProgressBar>
#include <QPushButton>
#include <QRadioButton>
#include <QScreen>
#include <QScrollArea>
#include <QSettings>
#include <QToolButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

namespace {

constexpr auto folderKey = "export/folder"_L1;

QString defaultFolder(const QSettings &settings)
{
    const QString kept = settings.value(folderKey).toString();
    return kept.isEmpty() ? documentsFolder() : kept;
}

} // namespace

struct ExportDialog::Writing
{
    std::stop_source stop;
    std::atomic<qint64> done = 0;
    exporttexts::Target target;
};

ExportDialog::ExportDialog(Offer offer, QSettings &settings, QWidget *parent)
    : QDialog(parent)
    , m_offer(std::move(offer))
    , m_settings(settings)
    , m_scroll(namedWidget<QScrollArea>("exportScroll", this))
    , m_form(new QWidget(this))
    , m_takeSelected(namedWidget<QRadioButton>("exportSelected", this))
    , m_takeShown(namedWidget<QRadioButton>("exportShown", this))
    , m_note(wrappedLabel("exportNote", this))
    , m_asLetters(new QRadioButton(tr("Complete messages (&JSONL)"), this))
    , m_asCsv(new QRadioButton(tr("&Table (CSV)"), this))
    , m_asIncident(new QRadioButton(tr("I&ncident file, for a colleague"), this))
    , m_masked(checkBox("exportMasked", tr("&Mask personal data"), this))
    , m_review(new MaskReview(DisplayMask::instance().rules(m_offer.connection.id), // also while revealed
                              maskstore::loadForHandOver(settings, m_offer.connection.id), m_offer.decoder, this))
    , m_ofMasking(wrappedLabel("exportUnmasked", this))
    , m_ofFormat(wrappedLabel("exportOfFormat", this))
    , m_ofPayloads(wrappedLabel("exportOfPayloads", this))
    , m_decrypted(checkBox("exportDecrypted", tr("&Include decrypted payloads"), this))
    , m_ofDecrypted(wrappedLabel("exportOfDecrypted", this))
    , m_file(namedWidget<QLineEdit>("exportFile", this))
    , m_replace(checkBox("exportReplace", tr("&Replace the existing file"), this))
    , m_banner(hiddenBanner("exportBanner", this))
    , m_progress(namedWidget<QProgressBar>("exportProgress", tr("Export progress"), this))
    , m_ofProgress(wrappedLabel("exportOfProgress", this))
    , m_whyNot(wrappedLabel("exportWhyNot", this))
    , m_export(new QPushButton(tr("E&xport"), this))
    , m_cancel(plainButton("exportCancel", tr("Cancel"), this))
{
    setUpDialog(this, "exportDialog", tr("Export messages"));
    build();
    m_progressTimer.setInterval(100ms);
    // when the layouts know what was shown and hidden
    setUpDelay(m_growTimer, 0ms, this, &ExportDialog::grow);
    connect(&m_progressTimer, &QTimer::timeout, this, &ExportDialog::showProgress);
    for (auto *button : {m_takeSelected, m_takeShown})
        connect(button, &QRadioButton::toggled, this, &ExportDialog::updateReview);
    for (auto *button : {m_asLetters, m_asCsv, m_asIncident})
        connect(button, &QRadioButton::toggled, this, &ExportDialog::chooseFormat);
    m_masked->setChecked(true);
    connect(m_review, &MaskReview::changed, this, [this] {
        if (isMasking())
            reflect();
    });
    connect(m_masked, &QCheckBox::toggled, this, &ExportDialog::updateReview);
    connect(m_file, &QLineEdit::textChanged, this, [this] {
        m_replace->hide(); // it was asked for another name
        m_replace->setChecked(false);
        reflect();
    });
    connect(m_decrypted, &QCheckBox::toggled, this, &ExportDialog::updateReview);
    connect(m_export, &QPushButton::clicked, this, &ExportDialog::start);
    connect(m_cancel, &QPushButton::clicked, this, &ExportDialog::reject);
    const bool several = m_offer.selected.size() > 1;
    (several ? m_takeSelected : m_takeShown)->setChecked(true);
    m_asLetters->setChecked(true);
    m_file->setText(QDir::toNativeSeparators(QDir(defaultFolder(settings)).filePath(m_proposedName)));
    surveyAll();
    reflect();
    (several ? m_takeSelected : m_takeShown)->setFocus();
    resize(600, sizeHint().height());
}

ExportDialog::~ExportDialog()
{
    if (m_running)
        m_running->stop.request_stop();
}

void ExportDialog::setIncidentSources(IncidentSources sources)
{
    m_incident = std::move(sources);
    // An export can be imported, which would send the masked text.
    m_asLetters->setEnabled(!m_incident->base.isMasked);
    if (m_incident->base.isMasked && m_asLetters->isChecked())
        chooseIncident();
    if (format() == ExportFormat::Incident) // an export in another format may already be showing its result
        reflect();
}

void ExportDialog::chooseIncident()
{
    m_asIncident->setChecked(true);
}

void ExportDialog::build()
{
    auto *column = pageColumn(this, elidedLabel("exportConnection", this, sentences::connection(m_offer.connection)));
    // A small screen at 200 % has less height than the form wants.
    m_scroll->setWidgetResizable(true);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setWidget(m_form);
    m_form->setAutoFillBackground(false);
    column->addWidget(m_scroll, 1);
    auto *form = innerColumn(m_form, style::gap);
    addChoices(form);
    addFile(form);
    form->addStretch(1);
    buildProgress();
    column->addWidget(m_whyNot);
    column->addWidget(m_progress);
    column->addWidget(m_ofProgress);
    column->addWidget(m_banner);
    auto *buttons = new QDialogButtonBox(this);
    m_export->setObjectName(u"exportStart"_s);
    m_export->setDefault(true);
    buttons->addButton(m_export, QDialogButtonBox::ActionRole);
    m_export->setProperty(theme::primary, true);
    buttons->addButton(m_cancel, QDialogButtonBox::RejectRole);
    column->addWidget(buttons);
}

void ExportDialog::addChoices(QVBoxLayout *column)
{
    const auto selected = m_offer.selected.size();
    const auto shown = m_offer.shown.size();
    m_takeSelected->setText(selected == 0 ? tr("&Selected messages (none)")
                                          : tr("&Selected messages (%1)").arg(QLocale().toString(selected)));
    m_takeSelected->setEnabled(selected > 0);
    const auto all = m_offer.head.filter.isEmpty() ? tr("&All messages in the list (%1)")
                                                   : tr("&All messages matching the filter (%1)");
    m_takeShown->setText(
        m_offer.place.isEmpty()
            ? all.arg(QLocale().toString(shown))
            : tr("&All dead letters of %1 (%2)").arg(actionText(m_offer.place), QLocale().toString(shown)));
    m_asLetters->setObjectName(u"exportAsLetters"_s);
    m_asCsv->setObjectName(u"exportAsCsv"_s);
    m_asIncident->setObjectName(u"exportAsIncident"_s);
    m_decrypted->setAccessibleDescription(
        tr("These payloads are stored encrypted and would be exported as plain text"));

    style::setMuted(m_ofFormat);
    column->addWidget(titledSection(tr("Scope"), {m_takeSelected, m_takeShown, m_note}));
    column->addWidget(titledSection(tr("Format"),
                                    {m_asLetters, m_asCsv, m_asIncident, m_ofFormat, m_masked, m_review, m_ofMasking,
                                     m_ofPayloads, m_ofDecrypted, m_decrypted}));
}

void ExportDialog::addFile(QVBoxLayout *column)
{
    fieldlimit::guard(m_file);
    m_replace->hide();
    auto *browseButton = toolButton(u"exportBrowse"_s, tr("…"), m_form);
    browseButton->setToolTip(tr("Choose where to save the file"));
    browseButton->setAccessibleName(tr("Choose a file"));
    connect(browseButton, &QToolButton::clicked, this, &ExportDialog::browse);
    auto *row = new QHBoxLayout;
    row->addWidget(labelFor(m_file, tr("&File:")));
    row->addWidget(m_file, 1);
    row->addWidget(browseButton);
    column->addLayout(row);
    column->addWidget(m_replace);
}

void ExportDialog::buildProgress()
{
    m_progress->setRange(0, 1000); // per mille, so that no count is too large for an int
    m_progress->hide();
    m_ofProgress->hide();
}

//! More is shown than before: texts that wrap must not be cut.
void ExportDialog::grow()
{
    if (!isVisible())
        return; // nothing has its width yet
    layout()->activate();
    const QSize room = m_scroll->viewport()->size();
    const int missing = m_form->layout()->totalHeightForWidth(room.width()) - room.height();
    constexpr int aroundIt = 60; // frame of the window, and what the desktop shows beside it
    if (missing <= 0)
        return;
    const QRect available = screen()->availableGeometry();
    const int wanted = qMin(height() + missing, available.height() - aroundIt);
    // A window manager may cut a window that grows past the screen's edge.
    if (const int excess = geometry().top() + wanted + (aroundIt / 4) - available.bottom(); excess > 0)
        move(x(), y() - excess);
    resize(width(), wanted);
}

void ExportDialog::showEvent(QShowEvent *event)
{
    QDialog::showEvent(event);
    m_growTimer.start();
}

//! A held Enter begins one export and does not close what it says.
void ExportDialog::keyPressEvent(QKeyEvent *event)
{
    if (event->isAutoRepeat() && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter))
        return event->accept();
    QDialog::keyPressEvent(event);
}

//! On a worker: there may be a million.
void ExportDialog::surveyAll()
{
    onWorker([selected = m_offer.selected, shown = m_offer.shown] {
        return std::pair(surveyLetters(selected), surveyLetters(shown));
    }).then(this, [this](const std::pair<ExportSurvey, ExportSurvey> &surveys) {
        m_surveySelected = surveys.first;
        m_surveyShown = surveys.second;
        reflect();
    });
}

ExportFormat ExportDialog::format() const
{
    if (m_asIncident->isChecked())
        return ExportFormat::Incident;
    return m_asCsv->isChecked() ? ExportFormat::Csv : ExportFormat::Letters;
}

const LetterList &ExportDialog::letters() const
{
    return m_takeSelected->isChecked() ? m_offer.selected : m_offer.shown;
}

const std::optional<ExportSurvey> &ExportDialog::survey() const
{
    return m_takeSelected->isChecked() ? m_surveySelected : m_surveyShown;
}

QString ExportDialog::file() const
{
    const auto text = typedvalue::unquoted(m_file->text());
    return text.isEmpty() ? QString() : QDir(defaultFolder(m_settings)).absoluteFilePath(text);
}

//! The proposed name follows the format. A typed one gets its suffix, if it had another format's.
void ExportDialog::chooseFormat()
{
    const QString before
        = std::exchange(m_proposedName, proposedExportName(m_offer.head.query.queue, QDate::currentDate(), format()));
    const auto other = format() == ExportFormat::Csv ? ExportFormat::Letters : ExportFormat::Csv;
    const QString suffix = u'.' + exportSuffix(other);
    const QString text = typedvalue::unquoted(m_file->text());
    if (!before.isEmpty() && text.endsWith(before))
        m_file->setText(text.chopped(before.size()) + m_proposedName);
    else if (text.endsWith(suffix))
        m_file->setText(text.chopped(suffix.size()) + u'.' + exportSuffix(format()));
    updateReview();
}

bool ExportDialog::isMasking() const
{
    return format() == ExportFormat::Incident && m_masked->isChecked();
}

void ExportDialog::updateReview()
{
    if (isMasking())
        m_review->setMessages(letters(), m_decrypted->isChecked());
    reflect();
}

QString ExportDialog::maskingNote() const
{
    const bool hasRules = !DisplayMask::instance().rules(m_offer.connection.id).isEmpty();
    return !isMasking() && (hasRules || format() == ExportFormat::Incident)
        ? tr("Masking rules do not apply: the file will contain the real values.")
        : QString();
}

QString ExportDialog::note() const
{
    QStringList parts;
    if (survey())
        parts << exporttexts::amount(*survey());
    if (m_takeShown->isChecked() && !m_offer.isComplete)
        parts << tr("The list was not fully loaded when this dialog opened. The broker may have more messages.");
    if (m_takeShown->isChecked() && m_offer.unreadable > 0)
        parts << tr("Unreadable rows in the broker's response (not in the list): %1.")
                     .arg(QLocale().toString(m_offer.unreadable));
    return parts.join(u'\n');
}

QString ExportDialog::whyNot() const
{
    if (fieldlimit::exceeds(m_file))
        return fieldlimit::sentence();
    return file().isEmpty() ? tr("Choose a file.") : QString();
}

void ExportDialog::reflect()
{
    const qint64 decrypted = survey() && format() != ExportFormat::Csv ? survey()->decrypted : 0;
    const bool isIncident = format() == ExportFormat::Incident;
    m_masked->setVisible(isIncident);
    m_review->setVisible(isMasking());
    showLine(m_ofMasking, maskingNote());
    showLine(m_note, note());
    showLine(m_ofFormat, exporttexts::ofFormat(format(), m_offer.columns != nullptr));
    const bool emptyCells = format() == ExportFormat::Csv && m_offer.columns && survey() && survey()->decrypted > 0;
    showLine(m_ofPayloads,
             emptyCells     ? exporttexts::ofColumns(survey()->decrypted)
                 : survey() ? exporttexts::ofPayloads(*survey(), format())
                            : QString());
    showLine(m_ofDecrypted, decrypted > 0 ? u"⚠ "_s + exporttexts::ofDecrypted(decrypted) : QString());
    m_decrypted->setVisible(decrypted > 0 || (format() != ExportFormat::Csv && m_offer.decoder.hasDecrypted()));
    showLine(m_whyNot, whyNot());
    m_export->setEnabled(!m_running && survey() && whyNot().isEmpty() && (!isIncident || m_incident)
                         && (!isMasking() || m_review->isSettled()));
    m_export->setDefault(true);
    m_banner->dismiss(); // it was about what stood here before
    m_growTimer.start();
}

void ExportDialog::browse()
{
    auto *dialog = saveFileDialog("exportFileDialog", tr("Export messages"), this);
    dialog->setDefaultSuffix(exportSuffix(format()));
    dialog->selectFile(file());
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &name) {
        m_file->setText(QDir::toNativeSeparators(name));
        m_mayReplace = file();
    });
    dialog->open();
}

void ExportDialog::start()
{
    if (!m_export->isEnabled())
        return;
    LettersExport what{.file = file(),
                       .format = format(),
                       .replace = m_replace->isChecked() || file() == m_mayReplace,
                       .decrypted = m_decrypted->isChecked() && m_decrypted->isVisibleTo(this),
                       .head = m_offer.head,
                       .columns = m_offer.columns,
                       .decoder = m_offer.decoder};
    what.head.exportedAt = QDateTime::currentMSecsSinceEpoch();
    if (!what.decrypted && what.decoder.hasDecrypted())
        what.head.filter.clear(); // it may quote a decrypted value
    m_mayReplace.clear();
    m_running = std::make_shared<Writing>();
    m_running->target = {.file = what.file, .letters = qint64(letters().size()), .replace = what.replace};
    m_since.start();
    m_progressTimer.start();
    reflectRunning();
    what.letters = letters();
    IncidentSources sources = m_incident.value_or(IncidentSources());
    if (isMasking())
        sources.rules = m_review->model().rules();
    if (isMasking() && !m_offer.connection.temporary)
        maskstore::saveForHandOver(m_settings, m_offer.connection.id, m_review->model().chosen());
    onWorker([what = std::move(what), sources = std::move(sources), writing = m_running] {
        const auto stop = writing->stop.get_token();
        return what.format == ExportFormat::Incident ? writeIncident(what, sources, stop, &writing->done)
                                                     : IncidentOutcome{exportLetters(what, stop, &writing->done)};
    }).then(this, [this](const IncidentOutcome &outcome) { finish(outcome); });
}

void ExportDialog::showProgress()
{
    const qint64 done = m_running ? m_running->done.load() : 0;
    const qint64 all = m_running ? m_running->target.letters : 0;
    m_progress->setValue(all > 0 ? int(done * 1000 / all) : 0);
    m_ofProgress->setText(m_running && m_running->stop.stop_requested()
                              ? tr("Stopping…")
                              : exporttexts::progress(done, all, std::chrono::milliseconds(m_since.elapsed())));
}

int ExportDialog::percent() const
{
    return m_running && m_running->target.letters > 0 ? int(m_running->done.load() * 100 / m_running->target.letters)
                                                      : 0;
}

void ExportDialog::reflectRunning()
{
    const bool running = m_running != nullptr;
    if (running)
        setFocus(); // not to Stop: a held Enter would stop what it has begun
    m_form->setEnabled(!running);
    m_progress->setVisible(running);
    m_ofProgress->setVisible(running);
    m_cancel->setText(running ? tr("St&op") : tr("&Close"));
    showProgress();
    reflect();
}

void ExportDialog::finish(const IncidentOutcome &written)
{
    const ExportOutcome &outcome = written.file;
    const bool isIncident = format() == ExportFormat::Incident && !outcome.error;
    const auto target = m_running->target;
    m_running.reset();
    m_progressTimer.stop();
    reflectRunning();
    const bool exists = outcome.error && outcome.error->code == ErrorCode::FileExists;
    m_replace->setVisible(exists);
    m_replace->setChecked(false);
    auto kind = exporttexts::isIncomplete(outcome) || written.fixesLeftOut > 0 ? Banner::Kind::Warning
                                                                               : Banner::Kind::Success;
    if (outcome.error)
        kind = outcome.error->kind == ErrorKind::Cancelled ? Banner::Kind::Info : Banner::Kind::Error;
    sentences::Message message = exporttexts::ofOutcome(outcome, target);
    if (isIncident)
        message.next = QString(exporttexts::ofIncident(written) + u'\n' + message.next).trimmed();
    m_banner->show(kind, message);
    m_growTimer.start();
    if (exists) {
        m_replace->setFocus();
        m_scroll->ensureWidgetVisible(m_replace);
    }
    if (!outcome.error) {
        m_settings.setValue(folderKey, QFileInfo(target.file).absolutePath());
        m_cancel->setDefault(true); // until something is chosen anew
    }
    if (isIncident)
        Q_EMIT incidentWritten(written.incident);
    Q_EMIT ended(!outcome.error && !exporttexts::isIncomplete(outcome));
}

void ExportDialog::reject()
{
    if (!m_running)
        return QDialog::reject();
    m_running->stop.request_stop();
    showProgress();
}

} // namespace dlo
