// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/progressline.h"

#include "command/commandoutput.h"

#include <utility>

namespace dlo {

namespace {

const ProgressLine *drawingLine = nullptr; //!< of jobs that run side by side, one has the terminal

} // namespace

ProgressLine::ProgressLine(CommandOutput &out)
    : m_out(out)
{
    m_redraw.setInterval(100);
    m_redraw.callOnTimeout([this] { draw(); });
}

ProgressLine::~ProgressLine()
{
    clear();
}

bool ProgressLine::isShown() const
{
    return m_out.showsProgress();
}

void ProgressLine::show(const QString &text)
{
    follow([text] { return text; });
}

void ProgressLine::follow(std::function<QString()> text)
{
    m_text = std::move(text);
    if (!isShown() || m_redraw.isActive())
        return;
    draw();
    m_redraw.start();
}

void ProgressLine::draw()
{
    if (drawingLine && drawingLine != this)
        return;
    drawingLine = this;
    m_out.setProgress(m_text());
}

void ProgressLine::clear()
{
    m_redraw.stop();
    if (drawingLine != this)
        return;
    drawingLine = nullptr;
    m_out.setProgress({});
}

} // namespace dlo
