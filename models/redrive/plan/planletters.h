// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/planreader.h"

#include <QFile>
#include <QSet>

#include <array>
#include <vector>

namespace dlo {

/*! Collects the letters of a plan file within the limits of a PlanOpening. Payloads beyond those limits are
    dropped, and SavedPlan::whole reads them again, but only as they were: the file must have the same size and time of
    its last change, and the line the same letter with the same SHA-256 of its payload. One thread at a time. */
class PlanLetters
{
public:
    //! \a what lives longer.
    explicit PlanLetters(const PlanOpening &what);

    [[nodiscard]] std::optional<PlanFault> open();
    [[nodiscard]] QFile &file() { return *m_file; }

    //! \a read has the number, offset and size of its BoundedLines::Line.
    [[nodiscard]] std::optional<PlanFault> add(ReadLetter read);
    [[nodiscard]] qint64 count() const { return std::ssize(m_letters); }
    //! Once, after the last letter. Conflict "plan-file-changed": somebody wrote to the file meanwhile.
    [[nodiscard]] std::expected<SavedPlan, PlanFault> finish(PlanHead head);

private:
    struct Place
    {
        std::size_t hash = 0; //!< of the letter's key
        qint64 offset = 0; //!< of its line in the file
        qsizetype size = 0; //!< of the line
        std::array<char, 32> payloadSha256 = {}; //!< zeros: it has none there
    };
    using Stamp = std::pair<qint64, qint64>; //!< size, and time of the last change
    struct Index;

    void share(QString &text);

    const PlanOpening &m_what;
    std::unique_ptr<QFile> m_file;
    bool m_isRereadable = false;
    userfile::Encoding m_encoding = userfile::Encoding::Utf8;
    Stamp m_stamp;
    SavedPlan m_plan;
    std::vector<DeadLetter> m_letters;
    std::vector<Place> m_places;
    QSet<QString> m_texts; //!< names that many letters have in common take memory once
    qint64 m_payloadsHeld = 0;
    qint64 m_held = 0;
};

} // namespace dlo
