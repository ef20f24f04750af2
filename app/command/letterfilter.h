// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "command/commandcontext.h"
#include "command/commandpage.h"
#include "command/commandsamples.h"
#include "command/letterstream.h"
#include "command/progressline.h"
#include "messages/search/commareadings.h"
#include "messages/search/lettersearch.h"

#include <QTimeZone>

#include <limits>

namespace dlo {

/*! --filter and --saved-filter: passes on the messages of a LetterStream that the window's filter line would show, and
   shows the progress of reading. Without these options it passes on all of them. */
class LetterFilter
{
public:
    explicit LetterFilter(CommandContext &context);

    [[nodiscard]] static std::vector<CommandOption> options();
    //! Call it first, before the broker is opened. Unless Done, the mistake has been reported.
    [[nodiscard]] ExitCode readArguments();
    //! next() ends after this many matches.
    void setLimit(qint64 matches) { m_limit = matches; }
    //! next() loads the queue's expectations, as it does for a filter on the cause. Use MessageDecoder::of() after it.
    void needCauses() { m_needsCauses = true; }

    //! The next matches; none at the end. An error of the stream has been reported.
    QCoro::Task<std::expected<std::vector<DeadLetter>, ExitCode>> next(LetterStream *stream);
    //! At the end: how many matched, and what to try if none did.
    void report(const LetterStream &stream);
    //! At the end, for a plan: refuses if a comma may have been meant as text, and that matters.
    [[nodiscard]] ExitCode checkCommas(RedriveAction action) const;

    [[nodiscard]] const QString &line() const { return m_line; } //!< empty without a filter
    [[nodiscard]] const QTimeZone &zone() const { return m_zone; } //!< of the times in line()
    [[nodiscard]] qint64 matched() const { return m_matched; }

    //! MessageDecoder::forExport() of each message from next(), by --decrypted.
    QCoro::Task<std::vector<std::optional<QByteArray>>> decoded(const std::vector<DeadLetter> *page) const;

private:
    [[nodiscard]] ExitCode takeSavedFilter();
    QCoro::Task<Result<std::vector<DeadLetter>>> readPage(LetterStream *stream) const;
    QCoro::Task<std::vector<DeadLetter>> matchesOf(std::vector<DeadLetter> page);
    [[nodiscard]] QString phraseOffer() const;

    CommandContext &m_context;
    ProgressLine m_progress;
    CommandSamples m_samples{m_context};
    bool m_needsCauses = false;
    QString m_line;
    QTimeZone m_zone = QTimeZone::UTC;
    LetterSearch m_search;
    std::optional<CommaReadings> m_commas;
    qint64 m_limit = std::numeric_limits<qint64>::max();
    qint64 m_tested = 0;
    qint64 m_matched = 0;
    qint64 m_undecoded = 0;
    qint64 m_undated = 0;
};

} // namespace dlo
