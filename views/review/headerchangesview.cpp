// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/headerchangesview.h"

#include "payload/masking/displaymask.h"
#include "views/common/dialogparts.h"
#include "views/common/text/headersentences.h"

#include <QFontDatabase>
#include <QPlainTextEdit>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Those that the broker does not take from anybody, or all where a push carries none.
QStringList leftBehind(const std::vector<Header> &own, const HeaderRules &rules)
{
    QStringList names;
    for (const auto &header : own) {
        const auto name = sentences::headerName(header.name);
        if ((!rules.carried || rules.isReserved(header.name)) && !names.contains(name))
            names.append(name);
    }
    return names;
}

QString listed(const QStringList &names)
{
    constexpr qsizetype most = 8;
    const auto first = names.mid(0, most).join(u", "_s);
    return names.size() > most ? HeaderChangesView::tr("%1 and %Ln more", nullptr, int(names.size() - most)).arg(first)
                               : first;
}

} // namespace

HeaderChangesView::HeaderChangesView(const std::vector<Header> &own, const std::vector<Header> &sent,
                                     const HeaderRules &rules, QWidget *parent)
    : QWidget(parent)
{
    setObjectName("sendHeaders"_L1);
    const auto changes = headers::difference(own, sent);
    const auto lines = sentences::headerChanges(own, sent, changes);
    const auto behind = leftBehind(own, rules);

    QString summary;
    if (!rules.carried && rules.neverDropped)
        summary = tr("Headers not supported by this broker: %1").arg(listed(behind));
    else if (!rules.carried)
        summary = tr("Headers not sent (this broker accepts none when publishing): %1").arg(listed(behind));
    else if (lines.isEmpty())
        summary = tr("Headers: unchanged");
    else
        summary = tr("Headers: %1").arg(sentences::headerSummary(changes));
    auto *title = wrappedLabel("sendHeadersSummary"_L1, this, summary);
    auto *column = innerColumn(this, 4);
    column->setContentsMargins(0, 4, 0, 4);
    column->addWidget(title);
    if (rules.carried && !lines.isEmpty()) {
        auto *text = readOnlyTextBox("sendHeaderChanges"_L1, tr("Header changes"), this);
        const auto fill = [text, lines, masked = sentences::maskedHeaderChanges(own, sent, changes)] {
            text->setPlainText((DisplayMask::active().isEmpty() ? lines : masked).join(u'\n'));
        };
        fill();
        connect(&DisplayMask::instance(), &DisplayMask::changed, this, fill);
        text->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
        const auto heightOf = [text](int count) {
            constexpr int margins = 14; // of the document, and a little of the next line
            return count * text->fontMetrics().lineSpacing() + 2 * text->frameWidth() + margins;
        };
        text->setMinimumHeight(heightOf(std::min(int(lines.size()), 2))); // in small windows
        text->setMaximumHeight(heightOf(std::min(int(lines.size()), 7)));
        column->addWidget(text);
    }
    if (rules.carried && !behind.isEmpty()) {
        auto *note
            = wrappedLabel("sendHeadersBehind"_L1, this, tr("Not sent (set by the broker): %1").arg(listed(behind)));
        column->addWidget(note);
    }
}

} // namespace dlo
