// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>
#include <QTimer>

#include <functional>

namespace dlo {

class CommandOutput;

/*! One updating line on standard error, for as long as this object lives. It shows only where
   CommandOutput::showsProgress(), and CommandOutput erases it before any other line. Main thread. */
class ProgressLine
{
public:
    explicit ProgressLine(CommandOutput &out);
    ~ProgressLine();
    Q_DISABLE_COPY_MOVE(ProgressLine)

    //! False for a log or a script, where a long operation should write a CommandOutput::note() now and then.
    [[nodiscard]] bool isShown() const;
    //! Call as often as you like: the terminal is updated at most ten times a second.
    void show(const QString &text);
    //! The same, asking \a text before each update, until clear() or the next call.
    void follow(std::function<QString()> text);
    //! Erases the line until the next show().
    void clear();

private:
    void draw();

    CommandOutput &m_out;
    std::function<QString()> m_text;
    QTimer m_redraw;
};

} // namespace dlo
