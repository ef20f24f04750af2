// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/lineplace.h"

#include "base/json/utf8.h"
#include "views/editor/text/largetextview.h"
#include "views/common/dialogparts.h"

#include <chrono>
#include <cstdlib>

using namespace std::chrono_literals;

namespace dlo {

namespace {
constexpr qsizetype nearby = qsizetype(256) * 1024; // bytes that are counted at once
} // namespace

LinePlace::LinePlace(LargeTextView *view)
    : QObject(view)
    , m_view(view)
{
    setUpDelay(m_timer, 100ms, this, &LinePlace::count);
    connect(view, &LargeTextView::replaced, this, [this] {
        m_known = 0;
        m_line = 1;
    });
    connect(view, &LargeTextView::moved, this, &LinePlace::onMoved);
}

void LinePlace::onMoved()
{
    const auto cursor = m_view->cursor();
    m_counting.cancel();
    if (std::abs(cursor - m_known) > nearby) {
        m_timer.start();
        return;
    }
    m_timer.stop();
    const auto feeds
        = QByteArrayView(m_view->bytes()).sliced(std::min(cursor, m_known), std::abs(cursor - m_known)).count('\n');
    m_line += cursor < m_known ? -feeds : feeds;
    m_known = cursor;
}

void LinePlace::count()
{
    const auto cursor = m_view->cursor();
    const auto lineOfCursor
        = [bytes = m_view->bytes(), cursor] { return QByteArrayView(bytes).first(cursor).count('\n') + 1; };
    m_counting.start(this, lineOfCursor, [this, cursor](qsizetype line) {
        m_known = cursor;
        m_line = line;
        Q_EMIT changed();
    });
}

std::optional<qsizetype> LinePlace::line() const
{
    return m_known == m_view->cursor() ? std::optional(m_line) : std::nullopt;
}

std::optional<qsizetype> LinePlace::column() const
{
    const auto cursor = m_view->cursor();
    const auto start = TextRows(m_view->bytes(), TextRows::minWidth).lineStart(cursor);
    if (!start)
        return std::nullopt;
    return utf8::characters(m_view->bytes().sliced(*start, cursor - *start)) + 1;
}

} // namespace dlo
