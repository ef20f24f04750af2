// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/text/largetextpane.h"

#include "base/core/job.h"
#include "payload/document/bytesearch.h"
#include "views/editor/text/editoractions.h"
#include "views/editor/text/largetextview.h"
#include "views/editor/text/lineplace.h"
#include "views/editor/text/matchfinder.h"

#include <QMenu>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

class LargeFinder final : public MatchFinder
{
public:
    explicit LargeFinder(LargeTextView *view)
        : MatchFinder(view)
        , m_view(view)
    {
        connect(view, &LargeTextView::replaced, this, &LargeFinder::onTextChanged);
        connect(view, &LargeTextView::moved, this, &MatchFinder::changed);
    }

private:
    [[nodiscard]] TextMatch selection() const override { return m_view->selection(); }
    void select(const TextMatch &match) override { m_view->select(match.from, match.size); }
    void mark() override { m_view->setMatches(std::make_shared<const std::vector<TextMatch>>(m_found.matches)); }
    void start() override
    {
        Q_EMIT changed();
        onWorker([bytes = m_view->bytes(), query = m_query, stop = m_stop.get_token()] {
            return bytesearch::find(bytes, query.text, query.matchCase, stop);
        }).then(this, [this, generation = m_generation](const textsearch::Found &found) { take(generation, found); });
    }

    LargeTextView *m_view;
};

} // namespace

LargeTextPane::LargeTextPane(QWidget *parent)
    : SearchablePane(new LargeFinder(new LargeTextView), parent)
    , m_view(qobject_cast<LargeTextView *>(m_text))
    , m_place(new LinePlace(m_view))
{
    for (QObject *part :
         findChildren<QObject *>(QRegularExpression(u"^(find|goTo|replace|editor)"_s))) // unique beside an EditorPane
        part->setObjectName(QString("large"_L1 + part->objectName().front().toUpper() + part->objectName().sliced(1)));
    setObjectName("largeTextPane"_L1);
    m_view->setObjectName("payloadLarge"_L1);
    setFocusProxy(m_view);
    connect(m_view, &LargeTextView::moved, this, &LargeTextPane::positionChanged);
    connect(m_place, &LinePlace::changed, this, &LargeTextPane::positionChanged);
    const EditorActions &all = *m_actions;
    for (QAction *action : all.all())
        action->setVisible(
            QList{all.find, all.findNext, all.findPrevious, all.goTo, all.larger, all.smaller, all.normal}.contains(
                action));
    all.goTo->setText(tr("&Go to line or byte…"));
    connect(all.larger, &QAction::triggered, this, [this] { m_view->zoomBy(1); });
    connect(all.smaller, &QAction::triggered, this, [this] { m_view->zoomBy(-1); });
    connect(all.normal, &QAction::triggered, this, [this] { m_view->resetZoom(); });
}

QString LargeTextPane::selectedText() const
{
    return m_view->selection().size <= 1000 ? QString::fromUtf8(m_view->selectedBytes()) : QString();
}

QString LargeTextPane::position() const
{
    const QLocale locale;
    const auto offset = locale.toString(m_view->cursor());
    const auto line = m_place->line();
    if (!line)
        return tr("Byte %1").arg(offset);
    if (const auto column = m_place->column())
        return tr("Ln %1, Col %2").arg(*line).arg(*column);
    return tr("Ln %1, byte %2").arg(*line).arg(offset);
}

void LargeTextPane::showMenu(const QPoint &point)
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    m_view->fillMenu(menu);
    m_actions->addTo(menu);
    menu->popup(m_view->viewport()->mapToGlobal(point));
}

} // namespace dlo
