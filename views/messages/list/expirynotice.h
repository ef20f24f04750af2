// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/expirywatch.h"
#include "views/common/banner.h"

namespace dlo {

//! Warns of letters that the broker will drop within a day. Closed by the person, it stays away until there are more.
//! objectName "lettersExpiry".
class ExpiryNotice final : public Banner
{
    Q_OBJECT
public:
    explicit ExpiryNotice(QWidget *parent = nullptr);

    void setLetters(LetterTableModel *letters); //!< null: none
    void setNote(const QString &note) { m_note = note; } //!< ends the next warning
    [[nodiscard]] ExpiryWatch &watch() { return *m_watch; }
    //! "12 letters expire within 24 hours, the first at 14:05."
    [[nodiscard]] static QString sentence(const ExpiryWatch::Figures &figures, EpochMs now);

private:
    void reflect();

    ExpiryWatch *m_watch;
    qint64 m_told = 0;
    QString m_note;
};

} // namespace dlo
