// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/runstatus.h"

#include <QWidget>

namespace dlo {

//! The progress and controls of a run or a server-side redrive, for the History page. Its window title names the work.
class ProgressPane : public QWidget
{
    Q_OBJECT
public:
    //! What can be done while it is open.
    struct Controls
    {
        std::optional<double> share = std::nullopt; //!< done, from 0 to 1; nothing: not known
        QString toggle = {}; //!< what toggle() does now, without a mnemonic; empty: it is not offered
        bool canStop = false;
    };

    explicit ProgressPane(QWidget *parent);

    //! Neither ended nor stopped.
    [[nodiscard]] virtual bool isOpen() const = 0;
    //! "Replaying… 340 of 12,000".
    [[nodiscard]] virtual RunStatus status() const = 0;
    [[nodiscard]] virtual Controls controls() const = 0;
    virtual void toggle() { } //!< pauses, resumes or starts early
    virtual void stop() = 0;
    //! In ms since the epoch; 0 while it is open.
    [[nodiscard]] qint64 endedAt() const { return m_endedAt; }
    void setConnection(const QString &profileId, const QString &name);
    [[nodiscard]] const QString &connection() const { return m_connection; }
    [[nodiscard]] const QString &connectionName() const { return m_connectionName; }

Q_SIGNALS:
    void progressed(); //!< status() or controls() may have changed

private:
    QString m_connection;
    QString m_connectionName;
    qint64 m_endedAt = 0;
};

} // namespace dlo
