// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runexportbutton.h"

#include "core/savefile.h"
#include "exchange/csvrow.h"
#include "letters/names/messagenamer.h"
#include "masking/displaymask.h"
#include "masking/messagemasker.h"
#include "views/common/dialogparts.h"

#include <QCoroFuture>
#include <QFileDialog>
#include <QPointer>
#include <QtConcurrentRun>

#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Used by one worker at a time.
class RunCsvFile
{
public:
    RunCsvFile(const QString &path, const RunResults &results)
        : m_file(path, FileAccess::Folder)
        , m_masks(DisplayMask::instance().rules(results.connection))
        , m_decoder(results.decoder)
        , m_namer(m_decoder, m_masks, MessageNamer::Decrypted::Omitted)
        , m_whole(results.whole)
    { }

    Result<void> append(const std::vector<RunResultRow> &rows, bool isLast)
    {
        QByteArray bytes;
        if (!m_file.isOpen())
            bytes = "\xEF\xBB\xBFname,name field,id,queue,group,outcome,details\r\n";
        std::vector<LetterEntry> letters(rows.size());
        std::ranges::transform(rows, letters.begin(), [this](const RunResultRow &row) {
            const bool isInFile = m_whole && !row.letter.payload.isPresent();
            return LetterEntry::of(isInFile ? m_whole(row.letter).value_or(row.letter) : row.letter);
        });
        m_namer.learn(letters);
        for (const auto &[row, letter] : std::views::zip(rows, letters))
            bytes += lineOf(row, letter);
        if ((m_file.isOpen() || m_file.open(QIODevice::WriteOnly)) && m_file.write(bytes) == bytes.size()
            && (!isLast || m_file.commit()))
            return {};
        return fail({.kind = ErrorKind::Unavailable, .serverText = m_file.errorString(), .component = Component::File});
    }

private:
    [[nodiscard]] QByteArray lineOf(const RunResultRow &row, const LetterEntry &letter) const
    {
        const MessageName name = m_namer.nameOf(letter);
        QString id = row.letter.name();
        // The reason for refusing a change may quote the decrypted payload.
        QString details = m_namer.mayRead(letter) ? row.details : QString();
        if (!m_masks.isEmpty()) {
            const MaskScan scan(m_masks, letter.letter(), m_decoder);
            id = MessageMasker(scan).text(id);
            details = MessageMasker(scan).text(details);
        }
        CsvRow line;
        for (const QString &cell : {name.field.isEmpty() ? id : name.text, name.field, id, letter.queue(),
                                    letter.failedGroup(), row.outcome, details})
            line.text(cell);
        return line.bytes();
    }

    SaveFile m_file;
    MaskRules m_masks;
    MessageDecoder m_decoder;
    MessageNamer m_namer;
    RedrivePlan::LetterFor m_whole;
};

} // namespace

RunExportButton::RunExportButton(std::function<RunResults()> results, QWidget *parent)
    : QPushButton(tr("E&xport CSV…"), parent)
    , m_results(std::move(results))
{
    setObjectName("runExport"_L1);
    setAutoDefault(false);
    connect(this, &QPushButton::clicked, this, [this] {
        m_isCancelled = m_isWriting;
        if (!m_isWriting)
            askForFile();
    });
}

void RunExportButton::askForFile()
{
    auto *dialog = saveFileDialog("runExportFile"_L1, tr("Export run results"), this);
    dialog->setNameFilter(tr("CSV table (*.csv)"));
    dialog->setDefaultSuffix(u"csv"_s);
    dialog->selectFile(u"run-%1.csv"_s.arg(m_results().run));
    connect(dialog, &QFileDialog::fileSelected, this, &RunExportButton::save);
    dialog->open();
}

QCoro::Task<> RunExportButton::save(QString path)
{
    const QPointer self(this);
    const RunResults results = m_results();
    m_isWriting = true;
    m_isCancelled = false;
    const auto written = co_await write(results, path);
    if (!self)
        co_return;
    m_isWriting = false;
    setText(tr("E&xport CSV…"));
    if (written)
        Q_EMIT finished(tr("Exported %Ln result(s) to %1.", nullptr, int(results.count)).arg(path), true);
    else if (written.error().kind != ErrorKind::Cancelled)
        Q_EMIT finished(tr("Could not export to %1: %2").arg(path, written.error().serverText), false);
}

QCoro::Task<Result<void>> RunExportButton::write(RunResults results, QString path)
{
    const QPointer self(this);
    RunCsvFile file(path, results);
    for (qsizetype first = 0; self && !m_isCancelled; first += RunResults::pageSize) {
        if (first > 0)
            setText(tr("Cancel e&xport (%1%)").arg(100 * first / results.count));
        const auto rows = co_await results.page(first);
        if (!rows)
            co_return fail(rows.error());
        const bool isLast = first + RunResults::pageSize >= results.count;
        auto writing = QtConcurrent::run([&] { return file.append(*rows, isLast); });
        auto written = co_await qCoro(writing).takeResult();
        if (!written || isLast)
            co_return written;
    }
    co_return fail({.kind = ErrorKind::Cancelled});
}

} // namespace dlo
