// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/searchline.h"

#include "letters/search/searcherror.h"

#include <QCoreApplication>
#include <QInputMethodEvent>
#include <QTextCharFormat>

namespace dlo {

void SearchLine::mark(const SearchError &error)
{
    const auto length = text().size();
    // What is missing has no character of its own: the one before it is marked.
    const auto from = qBound<qsizetype>(0, error.size > 0 ? error.offset : error.offset - 1, length);
    underline(from, qMin(qMax<qsizetype>(error.size, 1), length - from));
    m_marked = true;
}

void SearchLine::unmark()
{
    if (m_marked)
        underline(0, 0);
    m_marked = false;
}

//! A line edit lays out what an input method has not committed yet with formats, and that is the one way to give it
//! any.
void SearchLine::underline(qsizetype from, qsizetype size)
{
    QList<QInputMethodEvent::Attribute> attributes;
    if (size > 0) {
        QTextCharFormat format;
        format.setUnderlineStyle(QTextCharFormat::WaveUnderline);
        format.setUnderlineColor(Qt::red);
        attributes.append({QInputMethodEvent::TextFormat, int(from) - cursorPosition(), int(size), format});
    }
    QInputMethodEvent event(QString(), attributes);
    QCoreApplication::sendEvent(this, &event);
}

} // namespace dlo
