// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/list/lettercolumns.h"

#include "letters/lettertablemodel.h"
#include "views/text/visibletext.h"
#include "views/common/widgetstate.h"
#include "views/list/payloadcolumndialog.h"

#include <QAction>
#include <QDataStream>
#include <QHeaderView>
#include <QIODevice>
#include <QMenu>
#include <QScopedValueRollback>
#include <QTableView>

#include <algorithm>
#include <array>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr int fewestMainCharacters = 20;
constexpr quint32 stateMark = 0x444c4f02; // the last byte is the version
constexpr qsizetype mostPaths = 50;
constexpr int charactersOfPath = 16;

using Model = LetterTableModel;

//! In average characters. A column is never narrower than its title, or a time.
constexpr std::array<std::pair<Model::Column, int>, Model::ColumnCount> defaultWidths{{
    {Model::FailedAt, 0},
    {Model::Error, 40},
    {Model::Queue, 13},
    {Model::Group, 11},
    {Model::Partition, 11},
    {Model::Retries, 4},
    {Model::TransactionId, 16},
    {Model::EnqueuedAt, 0},
    {Model::Size, 10},
    {Model::MessageId, 18},
    {Model::RowId, 18},
    {Model::ExpiresAt, 0},
    {Model::State, 12},
}};

static_assert(int(ListColumn::MessageId) == int(Model::MessageId), "fields are numbered like columns");

//! Whether release 0.1.0 showed \a column by default.
bool wasDefault(int column, bool ofQueues)
{
    constexpr std::array withGroups{Model::FailedAt, Model::Error, Model::Queue, Model::Group, Model::Retries};
    constexpr std::array withQueues{Model::Queue, Model::EnqueuedAt, Model::Size, Model::MessageId};
    return ofQueues ? std::ranges::contains(withQueues, column) : std::ranges::contains(withGroups, column);
}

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
        if (column != mainColumn(*m_view))
            stretch();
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
    connect(letters, &LetterTableModel::expiryKnown, this, &LetterColumns::arrange);
    connect(letters, &QAbstractItemModel::headerDataChanged, this, &LetterColumns::fitHeaders);
}

void LetterColumns::apply()
{
    if (!m_letters)
        return;
    m_arranging = true;
    // A state of another version is refused by Qt; one that hides every column would leave no header to bring them back
    // with.
    if (m_header.isEmpty() || !header()->restoreState(m_header)
        || header()->hiddenSectionCount() >= header()->count()) {
        m_choices.clear();
        setDefaults();
    } else {
        if (m_isLegacy)
            adoptLegacyState();
        if (m_lacksState)
            makeRoomForState();
    }
    m_isLegacy = m_lacksState = false;
    m_arranging = false;
    fitHeaders();
}

//! What differs from the defaults of release 0.1.0 was the user's choice; the rest follows today's defaults.
void LetterColumns::adoptLegacyState()
{
    for (int column = 0; column < Model::ExpiresAt; ++column) {
        if (const bool shown = !header()->isSectionHidden(column); shown != wasDefault(column, m_ofQueues))
            m_choices.insert(column, shown);
        if (column < m_otherWidths.size() && (m_otherWidths[column] > 0) != wasDefault(column, !m_ofQueues))
            m_otherChoices.insert(column, m_otherWidths[column] > 0);
    }
    if (!header()->sectionsMoved())
        header()->moveSection(Model::TransactionId, 1);
}

//! The saved sections of payload columns are numbered one too low: each moves up.
void LetterColumns::makeRoomForState()
{
    QHeaderView *head = header();
    for (int column = head->count() - 1; column > Model::State; --column) {
        const int width = widthOf(column - 1);
        const bool hidden = head->isSectionHidden(column - 1);
        head->swapSections(head->visualIndex(column), head->visualIndex(column - 1));
        head->resizeSection(column, width);
        head->setSectionHidden(column, hidden);
    }
    if (const int sorted = head->sortIndicatorSection(); sorted >= Model::State)
        head->setSortIndicator(sorted + 1, head->sortIndicatorOrder());
    head->resizeSection(Model::State, defaultWidths[Model::State].second * m_view->fontMetrics().averageCharWidth());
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
    if (!m_isLegacy)
        out << m_choices << m_otherChoices;
    if (!m_isLegacy && !m_lacksState)
        out << qint32(Model::ColumnCount);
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
    m_choices.clear();
    m_otherChoices.clear();
    m_isLegacy = in.atEnd();
    if (mark == stateMark && !m_isLegacy)
        in >> m_choices >> m_otherChoices;
    m_lacksState = in.atEnd();
    const bool fine = in.status() == QDataStream::Ok && mark == stateMark;
    std::vector<PayloadPath> paths;
    for (const QString &text : fine ? texts.first(std::min(texts.size(), mostPaths)) : QStringList()) {
        if (auto path = PayloadPath::read(text); path && !std::ranges::contains(paths, *path))
            paths.push_back(*std::move(path));
    }
    usePaths(std::move(paths));
    m_header = fine && isValidHeaderState(head) ? head : QByteArray();
    m_expiryTaken = fine && expiryTaken;
    apply();
}

void LetterColumns::setDefaults()
{
    for (int column = 0; column < Model::ColumnCount; ++column)
        header()->moveSection(header()->visualIndex(column), column);
    int place = 1; // times and IDs come before the error
    for (const int column : {Model::EnqueuedAt, Model::TransactionId, Model::MessageId})
        header()->moveSection(header()->visualIndex(column), place++);
    setDefaultWidths();
}

void LetterColumns::setDefaultWidths()
{
    const int character = m_view->fontMetrics().averageCharWidth();
    for (const auto &[column, characters] : defaultWidths) {
        const bool namesSource = m_ofQueues && column == Model::Queue;
        header()->resizeSection(column, std::max((namesSource ? 22 : characters) * character + 14, leastWidth(column)));
    }
}

int LetterColumns::leastWidth(int column) const
{
    const QString title = m_letters->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
    const QFontMetrics metrics = m_view->fontMetrics();
    const int forTitle = header()->fontMetrics().horizontalAdvance(title) + metrics.height() + 8; // and the sort arrow
    return std::max(forTitle, isTime(column) ? metrics.horizontalAdvance(u"2026-12-31 23:59:59"_s) + 12 : 0);
}

int LetterColumns::widthOf(int column)
{
    const QScopedValueRollback arranging(m_arranging, true);
    const bool hidden = header()->isSectionHidden(column);
    header()->showSection(column);
    const int width = header()->sectionSize(column);
    header()->setSectionHidden(column, hidden);
    return width;
}

void LetterColumns::fitHeaders()
{
    if (!m_letters || header()->count() < Model::ColumnCount)
        return;
    const QScopedValueRollback arranging(m_arranging, true);
    for (int column = 0; column < Model::ColumnCount; ++column)
        header()->resizeSection(column, std::max(widthOf(column), leastWidth(column)));
    arrange();
}

void LetterColumns::setOfQueues(bool ofQueues)
{
    if (!m_letters || std::exchange(m_ofQueues, ofQueues) == ofQueues)
        return;
    const QScopedValueRollback arranging(m_arranging, true);
    const auto widths = std::exchange(m_otherWidths, {});
    for (int column = 0; column < Model::ColumnCount; ++column)
        m_otherWidths.append(widthOf(column));
    m_choices.swap(m_otherChoices);
    setDefaultWidths();
    for (int column = 0; column < std::min(widths.size(), m_otherWidths.size()); ++column) {
        if (widths[column] > 0)
            header()->resizeSection(column, widths[column]);
    }
    fitHeaders();
}

void LetterColumns::setBroker(const BrokerDescriptor &broker)
{
    m_automatic = broker.listColumns();
    arrange();
}

void LetterColumns::setHasHeaders(bool has)
{
    if (std::exchange(m_hasHeaders, has) != has)
        arrange();
}

bool LetterColumns::isHeaderColumn(int column) const
{
    const int at = column - Model::ColumnCount;
    return at >= 0 && at < std::ssize(m_paths) && !headerNameIn(m_paths[size_t(at)].text()).isEmpty();
}

void LetterColumns::setScope(Scope scope)
{
    if (std::exchange(m_scope, scope) != scope)
        arrange();
}

void LetterColumns::resetToDefaults()
{
    usePaths({});
    m_choices.clear();
    m_expiryTaken = false;
    m_arranging = true;
    setDefaults();
    m_arranging = false;
    arrange();
    Q_EMIT changed();
}

void LetterColumns::arrange()
{
    if (!m_letters || m_lacksState || header()->count() < Model::ColumnCount)
        return;
    const QScopedValueRollback arranging(m_arranging, true);
    Choices shown = m_choices;
    // The expiry gives way to the state and to the error, unless the user asked for it.
    const bool isExpiryWanted
        = m_choices.value(Model::ExpiresAt) || header()->sortIndicatorSection() == Model::ExpiresAt;
    shown.insert(Model::ExpiresAt, showsExpiry() && isExpiryWanted);
    shown.insert(Model::State, m_scope.withHandled);
    std::vector<ListColumn> optional;
    for (const ListColumn &each : m_automatic) {
        const bool isConstant = (each.field == ListColumn::Queue && m_scope.oneQueue)
            || (each.field == ListColumn::Group && m_scope.oneGroup);
        if (isConstant || shown.contains(each.field))
            continue;
        if (each.mainCharacters == 0 || each.field == header()->sortIndicatorSection())
            shown.insert(each.field, true);
        else
            optional.push_back(each);
    }
    for (int column = 0; column < Model::ColumnCount; ++column)
        header()->setSectionHidden(column, !shown.value(column));
    for (int column = Model::ColumnCount; column < header()->count(); ++column) {
        if (isHeaderColumn(column))
            header()->setSectionHidden(column, !m_hasHeaders || !shown.value(column, true));
    }
    int room = m_view->viewport()->width() - header()->length() + header()->sectionSize(mainColumn(*m_view));
    if (constexpr int errorCharacters = 45; showsExpiry() && !isExpiryWanted && !m_scope.withHandled
        && room - widthOf(Model::ExpiresAt) >= errorCharacters * m_view->fontMetrics().averageCharWidth()) {
        header()->showSection(Model::ExpiresAt);
        room -= widthOf(Model::ExpiresAt);
    }
    for (const ListColumn &each : optional) {
        const int width = widthOf(each.field);
        if (room - width < each.mainCharacters * m_view->fontMetrics().averageCharWidth())
            continue;
        header()->showSection(each.field);
        room -= width;
    }
    if (header()->hiddenSectionCount() == header()->count()) // the header is the way to the column menu
        header()->showSection(m_automatic.front().field);
    stretch();
}

bool LetterColumns::showsExpiry() const
{
    return m_letters && m_letters->knowsExpiry() && !m_expiryTaken;
}

int LetterColumns::mainColumn(const QTableView &view)
{
    if (!view.isColumnHidden(Model::Error))
        return Model::Error;
    return view.isColumnHidden(Model::MessageId) ? Model::Queue : Model::MessageId;
}

//! As QHeaderView::Stretch would, but the column is never squeezed to nothing in a narrow window.
void LetterColumns::stretch()
{
    const int column = mainColumn(*m_view);
    if (header()->count() == 0 || header()->isSectionHidden(column))
        return;
    const QScopedValueRollback arranging(m_arranging, true);
    const int others = header()->length() - header()->sectionSize(column);
    const int least = fewestMainCharacters * m_view->fontMetrics().averageCharWidth();
    header()->resizeSection(column, std::max(least, m_view->viewport()->width() - others));
}

void LetterColumns::choose(int column, bool shown)
{
    if (column == Model::ExpiresAt)
        m_expiryTaken = !shown;
    m_choices.insert(column, shown);
    header()->setSectionHidden(column, !shown);
    if (shown && m_view->columnWidth(column) < header()->minimumSectionSize())
        m_view->setColumnWidth(column, 12 * m_view->fontMetrics().averageCharWidth());
    arrange();
    Q_EMIT changed();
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
    m_choices.remove(Model::ColumnCount + int(there));
    header()->setSectionHidden(LetterTableModel::ColumnCount + int(there), false);
    arrange();
    Q_EMIT changed();
}

void LetterColumns::removePath(int at)
{
    auto paths = m_paths;
    paths.erase(paths.begin() + at);
    for (int column = Model::ColumnCount + at; column < header()->count(); ++column)
        m_choices.insert(column, m_choices.value(column + 1, true));
    usePaths(std::move(paths));
    arrange();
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
    for (int column = 0; column < m_letters->columnCount(); ++column) {
        if (column != Model::State && (m_hasHeaders || !isHeaderColumn(column)))
            addColumnAction(column);
    }
    m_menu->addSeparator();
    addPathActions();
    m_menu->addSeparator();
    connect(m_menu->addAction(tr("Restore &default columns")), &QAction::triggered, this,
            &LetterColumns::resetToDefaults);
}

void LetterColumns::addColumnAction(int column)
{
    const bool isExpiry = column == LetterTableModel::ExpiresAt;
    const QVariant fullTitle = m_letters->headerData(column, Qt::Horizontal, Qt::ToolTipRole);
    const QVariant title
        = fullTitle.isValid() ? fullTitle : m_letters->headerData(column, Qt::Horizontal, Qt::DisplayRole);
    QAction *action = m_menu->addAction(actionText(title.toString()));
    action->setCheckable(true);
    action->setChecked(!header()->isSectionHidden(column));
    action->setEnabled(header()->isSectionHidden(column) || header()->count() - header()->hiddenSectionCount() > 1);
    action->setVisible(action->isChecked() || (isExpiry ? m_letters->knowsExpiry() : !m_absent.contains(column)));
    connect(action, &QAction::toggled, this, [this, column](bool shown) { choose(column, shown); });
}

void LetterColumns::addPathActions()
{
    QAction *add = m_menu->addAction(m_hasHeaders ? tr("Add &payload or header column…") : tr("Add &payload column…"));
    add->setObjectName(u"addPayloadColumn"_s);
    add->setEnabled(qsizetype(m_paths.size()) < mostPaths);
    connect(add, &QAction::triggered, this, &LetterColumns::askForPath);
    if (m_paths.empty())
        return;
    auto *remove = new QMenu(tr("&Remove column"), m_menu);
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
    auto *dialog = new PayloadColumnDialog(m_letters->store(), m_letters->decoding(), m_hasHeaders, m_view);
    connect(dialog, &PayloadColumnDialog::chosen, this, &LetterColumns::addPath);
    dialog->open();
}

} // namespace dlo
