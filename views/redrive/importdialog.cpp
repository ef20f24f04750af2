// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/importdialog.h"

#include "base/core/typedvalue.h"
#include "base/core/job.h"
#include "messages/exchange/letterline.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/text/planfiletexts.h"
#include "views/common/text/visibletext.h"
#include "views/common/theme.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

ImportDialog::ImportDialog(QString file, Session *session, QWidget *parent)
    : FileWorkDialog(tr("Import messages"), parent)
    , m_file(std::move(file))
    , m_session(session)
    , m_fields(new QFormLayout)
    , m_format(namedWidget<QComboBox>("importFormat"_L1, this))
    , m_queue(namedWidget<QComboBox>("importQueue"_L1, this))
    , m_queueNote(wrappedLabel("importQueueNote"_L1, this))
    , m_lines(readOnlyTextBox("importLines"_L1, tr("Changed and rejected lines"), this))
    , m_acceptChanges(checkBox("importAcceptChanges"_L1, tr("Import the changed &payloads"), this))
    , m_acceptMasked(checkBox("importAcceptMasked"_L1, tr("Send &masked text in place of the real values"), this))
    , m_dropHeaders(checkBox("importDropHeaders"_L1, tr("Publish without &headers and keys"), this))
    , m_review(new QPushButton(tr("&Review…"), this))
{
    setObjectName("importDialog"_L1);
    build();
    connect(m_format, &QComboBox::currentIndexChanged, this, &ImportDialog::read);
    connect(m_acceptChanges, &QCheckBox::toggled, this, &ImportDialog::read);
    connect(m_acceptMasked, &QCheckBox::toggled, this, &ImportDialog::read);
    connect(m_dropHeaders, &QCheckBox::toggled, this, &ImportDialog::read);
    connect(m_queue, &QComboBox::currentTextChanged, this, &ImportDialog::reflectForm);
    connect(m_review, &QPushButton::clicked, this, &ImportDialog::proceed);
    connect(this, &FileWorkDialog::workingChanged, this, &ImportDialog::reflectForm);
    read();
    resize(680, sizeHint().height());
}

void ImportDialog::build()
{
    m_format->addItem(tr("Detect automatically"));
    for (const ImportFormat &format : ImportFormat::all())
        m_format->addItem(format.name(), format.id());
    m_queue->setEditable(true);
    m_queue->setInsertPolicy(QComboBox::NoInsert);
    m_queue->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    for (const Queue &queue : m_session->queues()) {
        if (!queue.isDeadLetterQueue())
            m_queue->addItem(queue.name);
    }
    m_queue->setCurrentIndex(-1);
    m_review->setObjectName("importReview"_L1);
    m_review->setProperty(theme::primary, true);
    m_review->setDefault(true);
    m_fields->addRow(tr("File:"), wrappedLabel("importFile"_L1, this, visible(QFileInfo(m_file).fileName())));
    m_fields->addRow(tr("&Format:"), m_format);
    m_fields->addRow(tr("&Destination:"), m_queue);
    form()->addLayout(m_fields);
    for (QWidget *widget : QWidgetList{m_queueNote, m_lines, m_acceptChanges, m_acceptMasked, m_dropHeaders}) {
        form()->addWidget(widget);
        widget->hide();
    }
    addButton(m_review);
}

void ImportDialog::read()
{
    if (!m_session || !m_session->client())
        return deleteLater();
    m_reading.reset();
    const ImportRequest request{.file = m_file,
                                .format = ImportFormat::withId(m_format->currentData().toString()),
                                .acceptsChanges = m_acceptChanges->isChecked(),
                                .acceptsMasked = m_acceptMasked->isChecked()};
    const auto target = ImportTarget::of(*m_session->client(), m_dropHeaders->isChecked());
    const auto work = begin(tr("Reading %1…").arg(visible(QFileInfo(m_file).fileName())), QFileInfo(m_file).size());
    onWorker([request, target, work] {
        return importLetters(request, work->stop.get_token(), &work->done).transform([&](ImportedLetters imported) {
            auto fitted = target.fit(imported);
            imported.plan = std::move(fitted.plan);
            return Reading{std::move(imported), fitted.withoutSource, fitted.withHeaders};
        });
    }).then(this, [this, work, focus = QPointer(focusWidget())](std::expected<Reading, ImportFault> reading) {
        if (reading) {
            take(*std::move(reading));
        } else {
            m_lines->hide();
            reading.error().where.file.clear();
            end(work->stop.stop_requested() ? Banner::Kind::Info : Banner::Kind::Error,
                {visible(reading.error().where.sentence()), {}});
        }
        if (focus && focus->isEnabled() && focus->isVisible())
            focus->setFocus();
    });
}

void ImportDialog::take(Reading reading)
{
    m_reading = std::move(reading);
    const ImportedLetters &imported = m_reading->imported;
    if (m_format->currentIndex() == 0)
        m_format->setItemText(0, tr("%1 (detected)").arg(imported.format.name()));
    const QString lines = planfiletexts::linesOfImport(imported);
    m_lines->setPlainText(lines);
    m_lines->setVisible(!lines.isEmpty());
    m_acceptChanges->setVisible(imported.changedCount > 0);
    m_acceptMasked->setVisible(imported.masked > 0);
    m_dropHeaders->setVisible(m_reading->withHeaders > 0);
    const bool needsQueue = m_reading->withoutSource > 0;
    m_queue->lineEdit()->setPlaceholderText(needsQueue ? tr("Choose a queue") : tr("Each message's source queue"));
    showLine(m_queueNote,
             needsQueue ? tr("The file names no source queue for %Ln message(s). All messages go to the destination "
                             "that you choose.",
                             nullptr, int(m_reading->withoutSource))
                        : QString());
    const QStringList warnings = planfiletexts::warningsOfImport(imported, m_acceptChanges->isChecked());
    const int count = int(imported.plan.letters.size());
    end(warnings.isEmpty() && count > 0 ? Banner::Kind::Info : Banner::Kind::Warning,
        {count > 0 ? tr("%Ln message(s) can be imported.", nullptr, count) : planfiletexts::noLetters().what,
         warnings.join(u' ')});
    (m_review->isEnabled() ? static_cast<QWidget *>(m_review) : needsQueue ? m_queue : m_format)->setFocus();
}

QString ImportDialog::destination() const
{
    QStringList known;
    for (int row = 0; row < m_queue->count(); ++row)
        known.append(m_queue->itemText(row));
    return typedvalue::nameAmong(m_queue->currentText(), known).trimmed();
}

void ImportDialog::reflectForm()
{
    for (QWidget *widget : QWidgetList{m_format, m_acceptChanges, m_acceptMasked, m_dropHeaders})
        widget->setEnabled(!isWorking());
    m_review->setEnabled(m_reading && !m_reading->imported.plan.letters.empty()
                         && (m_reading->withoutSource == 0 || !destination().isEmpty()));
}

void ImportDialog::proceed()
{
    if (!m_reading || !m_session)
        return;
    SavedPlan plan = m_reading->imported.plan;
    if (const QString queue = destination(); !queue.isEmpty())
        plan.head.to = Destination{.queue = queue};
    const QString notice = planfiletexts::noticeOfImport(m_reading->imported, m_acceptChanges->isChecked(),
                                                         addressWithoutSecrets(m_session->profile().url));
    accept();
    Q_EMIT chosen(plan, notice);
}

} // namespace dlo
