// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/lettercolumns.h"

#include "letters/lettertablemodel.h"
#include "views/common/visibletext.h"
#include "views/list/payloadcolumndialog.h"

#include <QAction>
#include <QDataStream>
#include <QHeaderView>
#include <QIODevice>
#include <QMenu>
#include <QTableView>

#include <algorithm>
#include <array>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr int narrowestError = 140;
constexpr quint32 stateMark = 0x444c4f02; // the last byte is the version
constexpr qsizetype mostPaths = 50;
constexpr int charactersOfPath = 16;

struct DefaultColumn
{
    LetterTableModel::Column column;
    int characters; //!< width, in average characters
    bool shown;
};

constexpr std::array defaultColumns{
    DefaultColumn{LetterTableModel::FailedAt, 19, true},       DefaultColumn{LetterTableModel::Error, 40, true},
    DefaultColumn{LetterTableModel::Queue, 11, true},          DefaultColumn{LetterTableModel::Group, 11, true},
    DefaultColumn{LetterTableModel::Partition, 11, false},     DefaultColumn{LetterTableModel::Retries, 8, true},
    DefaultColumn{LetterTableModel::TransactionId, 18, false}, DefaultColumn{LetterTableModel::EnqueuedAt, 19, false},
    DefaultColumn{LetterTableModel::Size, 10, false},          DefaultColumn{LetterTableModel::MessageId, 18, false},
    DefaultColumn{LetterTableModel::RowId, 18, false},         DefaultColumn{LetterTableModel::ExpiresAt, 19, true},
};

constexpr std::array shownOfQueues{LetterTableModel::Queue, LetterTableModel::EnqueuedAt, LetterTableModel::Size,
                                   LetterTableModel::MessageId};

bool isTime(int column)
{
    return column == LetterTableModel::FailedAt || column == LetterTableModel::EnqueuedAt
        || column == LetterTableModel::ExpiresAt;
}

} // namespace

LetterColumns::LetterColumns(QTableView *view)
    : QObject(view)
    , m_view(view)
    , m_menu(new QMenu(view))
{
    m_menu->setObjectName(u"columnMenu"_s);
    m_menu->setTitle(tr("C&olumns"));
    connect(m_menu, &QMenu::aboutToShow, this, &LetterColumns::fillMenu);
    QHeaderView *head = header();
    head->setSectionsMovable(true);
    head->setHighlightSections(false);
    head->setDefaultAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    head->setMinimumSectionSize(40);
    head->setContextMenuPolicy(Qt::CustomContextMenu);
    head->setAccessibleName(tr("Message list columns"));
    head->setToolTip(tr("Click to sort, drag to reorder, right-click to choose columns"));
    connect(head, &QWidget::customContextMenuRequested, this, &LetterColumns::showMenu);
    connect(head, &QHeaderView::sectionMoved, this, &LetterColumns::note);
    connect(head, &QHeaderView::sortIndicatorChanged, this, &LetterColumns::note);
    connect(head, &QHeaderView::sectionResized, this, [this](int column) {
        if (m_arranging || !m_letters)
            return;
        if (column != LetterTableModel::Error)
            stretchError();
        Q_EMIT changed();
    });
    head->setSortIndicator(LetterTableModel::FailedAt, Qt::DescendingOrder);
}

QHeaderView *LetterColumns::header() const
{
    return m_view->horizontalHeader();
}

QAction *LetterColumns::menuAction() const
{
    return m_menu->menuAction();
}

void LetterColumns::note()
{
    if (m_letters && !m_arranging)
        Q_EMIT changed();
}

void LetterColumns::leaveLetters()
{
    if (!m_letters)
        return;
    m_header = header()->saveState();
    m_letters->disconnect(this);
    m_letters = nullptr;
}

void LetterColumns::setLetters(LetterTableModel *letters)
{
    m_letters = letters;
    if (!letters)
        return;
    letters->setPayloadPaths(m_paths);
    connect(letters, &LetterTableModel::expiryKnown, this, &LetterColumns::reflectExpiry);
}

void LetterColumns::apply()
{
    if (!m_letters)
        return;
    m_arranging = true;
    // A state of another version is refused by Qt; one that hides every column would leave no header to bring them back
    // with.
    if (m_header.isEmpty() || !header()->restoreState(m_header) || header()->hiddenSectionCount() >= header()->count())
        setDefaults();
    m_arranging = false;
    reflectExpiry();
}

QByteArray LetterColumns::state() const
{
    QStringList texts;
    for (const PayloadPath &path : m_paths)
        texts.append(path.text());
    QByteArray state;
    QDataStream out(&state, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_8);
    out << stateMark << (m_letters ? header()->saveState() : m_header) << texts << m_expiryTaken << m_ofQueues
        << m_otherWidths;
    return state;
}

void LetterColumns::restore(const QByteArray &state)
{
    quint32 mark = 0;
    QByteArray head;
    QStringList texts;
    bool expiryTaken = false;
    QDataStream in(state);
    in.setVersion(QDataStream::Qt_6_8);
    in >> mark >> head >> texts >> expiryTaken;
    m_otherWidths.clear();
    if (mark == stateMark && !in.atEnd()) // earlier states end here
        in >> m_ofQueues >> m_otherWidths;
    const bool fine = in.status() == QDataStream::Ok && mark == stateMark;
    std::vector<PayloadPath> paths;
    for (const QString &text : fine ? texts.first(std::min(texts.size(), mostPaths)) : QStringList()) {
        if (auto path = PayloadPath::read(text); path && !std::ranges::contains(paths, *path))
            paths.push_back(*std::move(path));
    }
    usePaths(std::move(paths));
    m_header = fine ? head : QByteArray();
    m_expiryTaken = fine && expiryTaken;
    apply();
}

void LetterColumns::setDefaults()
{
    const QFontMetrics metrics = m_view->fontMetrics();
    for (const DefaultColumn &column : defaultColumns) {
        const int width = isTime(column.column) ? metrics.horizontalAdvance(u"2026-12-31 23:59:59"_s)
                                                : column.characters * metrics.averageCharWidth();
        header()->resizeSection(column.column, width + 14);
        header()->setSectionHidden(column.column,
                                   m_ofQueues ? !std::ranges::contains(shownOfQueues, column.column) : !column.shown);
    }
    if (m_ofQueues) // it names the source too
        header()->resizeSection(LetterTableModel::Queue, 22 * metrics.averageCharWidth());
}

void LetterColumns::setOfQueues(bool ofQueues)
{
    if (!m_letters || std::exchange(m_ofQueues, ofQueues) == ofQueues)
        return;
    const auto widths = std::exchange(m_otherWidths, {});
    for (int column = 0; column < LetterTableModel::ColumnCount; ++column)
        m_otherWidths.append(header()->sectionSize(column));
    m_arranging = true;
    setDefaults();
    for (int column = 0; column < std::min(widths.size(), m_otherWidths.size()); ++column) {
        header()->setSectionHidden(column, widths[column] <= 0);
        if (widths[column] > 0)
            header()->resizeSection(column, widths[column]);
    }
    m_arranging = false;
    reflectExpiry();
}

void LetterColumns::resetToDefaults()
{
    usePaths({});
    m_arranging = true;
    for (int column = 0; column < LetterTableModel::ColumnCount; ++column)
        header()->moveSection(header()->visualIndex(column), column);
    setDefaults();
    m_arranging = false;
    m_expiryTaken = false;
    reflectExpiry();
    Q_EMIT changed();
}

void LetterColumns::reflectExpiry()
{
    if (!m_letters || header()->count() <= LetterTableModel::ExpiresAt)
        return;
    m_arranging = true;
    header()->setSectionHidden(LetterTableModel::ExpiresAt, !showsExpiry());
    m_arranging = false;
    stretchError();
}

bool LetterColumns::showsExpiry() const
{
    return m_letters && m_letters->knowsExpiry() && !m_expiryTaken;
}

//! As Stretch would, but the error is never squeezed to nothing in a narrow window.
void LetterColumns::stretchError()
{
    if (header()->count() == 0 || header()->isSectionHidden(LetterTableModel::Error))
        return;
    const int others = header()->length() - header()->sectionSize(LetterTableModel::Error);
    m_arranging = true;
    header()->resizeSection(LetterTableModel::Error, qMax(narrowestError, m_view->viewport()->width() - others));
    m_arranging = false;
}

void LetterColumns::usePaths(std::vector<PayloadPath> paths)
{
    m_paths = std::move(paths);
    if (!m_letters)
        return;
    m_arranging = true;
    m_letters->setPayloadPaths(m_paths);
    header()->setSortIndicator(m_letters->sortColumn(), m_letters->sortOrder());
    m_arranging = false;
    if (QItemSelectionModel *selection = m_view->selectionModel()) // rows end in the last column again
        selection->select(selection->selection(), QItemSelectionModel::Select | QItemSelectionModel::Rows);
}

void LetterColumns::addPath(const PayloadPath &path)
{
    auto there = std::ranges::find(m_paths, path) - m_paths.begin();
    if (there == qsizetype(m_paths.size())) {
        if (there >= mostPaths)
            return;
        auto paths = m_paths;
        paths.push_back(path);
        usePaths(std::move(paths));
        m_arranging = true;
        m_view->setColumnWidth(LetterTableModel::ColumnCount + int(there),
                               charactersOfPath * m_view->fontMetrics().averageCharWidth());
        m_arranging = false;
    }
    header()->setSectionHidden(LetterTableModel::ColumnCount + int(there), false);
    stretchError();
    Q_EMIT changed();
}

void LetterColumns::removePath(int at)
{
    auto paths = m_paths;
    paths.erase(paths.begin() + at);
    usePaths(std::move(paths));
    stretchError();
    Q_EMIT changed();
}

void LetterColumns::showMenu(const QPoint &at)
{
    m_menu->popup(header()->mapToGlobal(at));
}

void LetterColumns::fillMenu()
{
    m_menu->clear();
    qDeleteAll(m_menu->findChildren<QMenu *>()); // none of them is open when this one is about to be
    if (!m_letters)
        return;
    for (int column = 0; column < m_letters->columnCount(); ++column)
        addColumnAction(column);
    m_menu->addSeparator();
    addPathActions();
    m_menu->addSeparator();
    connect(m_menu->addAction(tr("Restore &default columns")), &QAction::triggered, this,
            &LetterColumns::resetToDefaults);
}

void LetterColumns::addColumnAction(int column)
{
    const bool isExpiry = column == LetterTableModel::ExpiresAt;
    const QString title = m_letters->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
    QAction *action = m_menu->addAction(actionText(title));
    action->setCheckable(true);
    action->setChecked(!header()->isSectionHidden(column));
    action->setEnabled(header()->isSectionHidden(column) || header()->count() - header()->hiddenSectionCount() > 1);
    action->setVisible(!isExpiry || m_letters->knowsExpiry());
    connect(action, &QAction::toggled, this, [this, column, isExpiry](bool shown) {
        header()->setSectionHidden(column, !shown);
        if (isExpiry)
            m_expiryTaken = !shown;
        if (shown && m_view->columnWidth(column) < header()->minimumSectionSize())
            m_view->setColumnWidth(column, 12 * m_view->fontMetrics().averageCharWidth());
        stretchError();
        Q_EMIT changed();
    });
}

void LetterColumns::addPathActions()
{
    QAction *add = m_menu->addAction(tr("Add &payload column…"));
    add->setObjectName(u"addPayloadColumn"_s);
    add->setEnabled(qsizetype(m_paths.size()) < mostPaths);
    connect(add, &QAction::triggered, this, &LetterColumns::askForPath);
    if (m_paths.empty())
        return;
    auto *remove = new QMenu(tr("&Remove payload column"), m_menu);
    remove->setObjectName(u"removePayloadColumn"_s);
    m_menu->addMenu(remove);
    for (int at = 0; at < int(m_paths.size()); ++at) {
        connect(remove->addAction(actionText(m_paths[size_t(at)].text())), &QAction::triggered, this,
                [this, at] { removePath(at); });
    }
}

void LetterColumns::askForPath()
{
    if (!m_letters)
        return;
    auto *dialog = new PayloadColumnDialog(m_letters->store(), m_view);
    connect(dialog, &PayloadColumnDialog::chosen, this, &LetterColumns::addPath);
    dialog->open();
}

} // namespace dlo
