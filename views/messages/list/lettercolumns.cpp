// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/lettercolumns.h"

#include "messages/list/lettertablemodel.h"
#include "views/messages/list/namefieldmenu.h"
#include "views/common/text/visibletext.h"
#include "views/common/savedstate.h"
#include "views/common/style.h"
#include "views/messages/list/lettercelldelegate.h"
#include "views/messages/list/payloadcolumndialog.h"

#include <QAction>
#include <QDataStream>
#include <QDateTime>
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
constexpr int fewestSharedCharacters = 16; //!< each, where the error and the preview share the room
constexpr int usefulPreviewCharacters = 32;
constexpr quint32 stateMark = 0x444c4f03; // the last byte is the version; raise it when the columns change
constexpr quint32 uncheckedStateMark = 0x444c4f02; // it has no checksum, so only its payload columns are kept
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
    {Model::Key, 12},
    {Model::Preview, usefulPreviewCharacters},
    {Model::Name, 14},
}};

//! The columns that are as wide as their content, up to so many average characters.
constexpr std::array<std::pair<Model::Column, int>, 7> fittedWidths{{
    {Model::FailedAt, 0},
    {Model::EnqueuedAt, 0},
    {Model::ExpiresAt, 0},
    {Model::TransactionId, 15},
    {Model::MessageId, 15},
    {Model::Key, 20},
    {Model::Queue, 18},
}};

static_assert(int(ListColumn::MessageId) == int(Model::MessageId), "fields are numbered like columns");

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
    connect(head, &QWidget::customContextMenuRequested, this,
            [this](const QPoint &at) { m_menu->popup(header()->mapToGlobal(at)); });
    connect(head, &QHeaderView::sectionMoved, this, &LetterColumns::note);
    connect(head, &QHeaderView::sortIndicatorChanged, this, &LetterColumns::note);
    connect(head, &QHeaderView::sectionResized, this, [this](int column, int before, int after) {
        if (m_arranging || !m_letters)
            return;
        if (before > 0 && after > 0) // not shown or hidden
            m_resized.insert(column);
        if (column != (isShown(Model::Preview) ? int(Model::Preview) : mainColumn()))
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
        m_resized.clear();
        setDefaults();
    }
    m_arranging = false;
    fitHeaders();
}

QByteArray LetterColumns::state() const
{
    QStringList texts;
    for (const FieldPath &path : m_paths)
        texts.append(path.text());
    QList<int> resized = m_resized.values();
    std::ranges::sort(resized);
    QByteArray state;
    QDataStream out(&state, QIODevice::WriteOnly);
    out.setVersion(QDataStream::Qt_6_8);
    out << stateMark << (m_letters ? header()->saveState() : m_header) << texts << m_expiryTaken << m_ofQueues
        << m_otherWidths << m_choices << m_otherChoices << resized;
    return withChecksum(state);
}

void LetterColumns::restore(const QByteArray &state)
{
    quint32 mark = 0;
    QStringList texts;
    QList<int> resized;
    QDataStream in(state);
    in.setVersion(QDataStream::Qt_6_8);
    in >> mark;
    const bool isWhole = mark == stateMark && !checkedState(state).isEmpty();
    if (isWhole || mark == uncheckedStateMark)
        in >> m_header >> texts;
    if (isWhole) {
        in >> m_expiryTaken >> m_ofQueues >> m_otherWidths >> m_choices >> m_otherChoices >> resized;
    } else {
        m_header.clear();
        m_expiryTaken = false;
        m_otherWidths.clear();
        m_choices.clear();
        m_otherChoices.clear();
    }
    m_resized = {resized.cbegin(), resized.cend()};
    std::vector<FieldPath> paths;
    for (const QString &text : texts.first(std::min(texts.size(), mostPaths))) {
        if (auto path = FieldPath::parse(text); path && !std::ranges::contains(paths, *path))
            paths.push_back(*std::move(path));
    }
    usePaths(std::move(paths));
    apply();
}

void LetterColumns::setDefaults()
{
    for (int column = 0; column < Model::ColumnCount; ++column)
        header()->moveSection(header()->visualIndex(column), column);
    int place = 1; // times and IDs come before the error
    for (const int column : {Model::EnqueuedAt, Model::TransactionId, Model::MessageId, Model::Key})
        header()->moveSection(header()->visualIndex(column), place++);
    header()->moveSection(header()->visualIndex(Model::Name), 0);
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
    const int padding = 2 * style::cellPadding(m_view->font());
    const int forTitle = header()->fontMetrics().horizontalAdvance(title) + metrics.height() + padding; // and the arrow
    if (!isTime(column))
        return forTitle;
    const EpochMs wide = QDateTime(QDate(2026, 11, 28), QTime(20, 48)).toMSecsSinceEpoch();
    constexpr EpochMs week = EpochMs(7) * 24 * 60 * 60 * 1000;
    return std::max(forTitle,
                    metrics.horizontalAdvance(LetterCellDelegate::shortTime(wide, wide + week)) + padding + 4);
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
    m_resized.clear();
    m_expiryTaken = false;
    m_arranging = true;
    setDefaults();
    m_arranging = false;
    arrange();
    Q_EMIT changed();
}

void LetterColumns::setSurvey(const ColumnSurvey &survey)
{
    if (std::exchange(m_survey, survey) == survey)
        return;
    arrange();
    m_view->viewport()->update();
}

void LetterColumns::setNames(const NameSurvey &names)
{
    const bool hasChanged = std::exchange(m_names, names) != names;
    if (m_letters)
        m_letters->setNameTitle(visible(names.title()));
    if (hasChanged)
        arrange();
}

bool LetterColumns::showsName() const
{
    return !m_names.fields.isEmpty() && m_choices.value(Model::Name, true);
}

void LetterColumns::fitName()
{
    constexpr int minCharacters = 10;
    constexpr int maxCharacters = 28;
    constexpr int elidedCharacters = 16; // for a name that is cut anyway, such as a UUID
    if (m_resized.contains(Model::Name))
        return;
    const QFontMetrics metrics = m_view->fontMetrics();
    const int character = metrics.averageCharWidth();
    const int needed = std::max(metrics.horizontalAdvance(m_names.longest) + 2 * character, minCharacters * character);
    const int content = needed <= maxCharacters * character ? needed : elidedCharacters * character;
    header()->resizeSection(Model::Name,
                            std::max(content + 2 * style::cellPadding(m_view->font()), leastWidth(Model::Name)));
}

bool LetterColumns::isRedundant(int column) const
{
    if ((column == Model::TransactionId || column == Model::MessageId) && showsName()
        && header()->sortIndicatorSection() != column)
        return true;
    return m_survey.empty.contains(column) || m_survey.constant.contains(column)
        || (column == Model::Queue && m_scope.oneQueue) || (column == Model::Group && m_scope.oneGroup);
}

void LetterColumns::fitToContent()
{
    const QFontMetrics metrics = m_view->fontMetrics();
    const int character = metrics.averageCharWidth();
    for (const auto &[column, most] : fittedWidths) {
        if (m_resized.contains(column) || (!isTime(column) && !m_survey.longest.contains(column)))
            continue;
        // One more character, because the longest text need not be the widest.
        const int content = metrics.horizontalAdvance(m_survey.longest.value(column)) + character;
        const int width = std::min(content, most * character) + 2 * style::cellPadding(m_view->font());
        header()->resizeSection(column, std::max(width, leastWidth(column)));
    }
}

int LetterColumns::room() const
{
    const int shared = header()->sectionSize(mainColumn())
        + (mainColumn() == Model::Preview ? 0 : header()->sectionSize(Model::Preview));
    return m_view->viewport()->width() - header()->length() + shared;
}

void LetterColumns::showIfRoom(int column, int charactersLeft)
{
    if (room() - widthOf(column) >= charactersLeft * m_view->fontMetrics().averageCharWidth())
        header()->showSection(column);
}

void LetterColumns::placePreview()
{
    if (m_choices.contains(Model::Preview))
        return;
    const int needed
        = (isShown(Model::Error) ? 2 : 0) * fewestSharedCharacters * m_view->fontMetrics().averageCharWidth();
    // A record's key says more than its offset.
    const bool idGivesWay = isShown(Model::Key) && isShown(Model::MessageId) && !m_choices.contains(Model::MessageId)
        && header()->sortIndicatorSection() != Model::MessageId;
    if (room() < needed && idGivesWay)
        header()->hideSection(Model::MessageId);
    header()->setSectionHidden(Model::Preview, room() < needed && header()->sortIndicatorSection() != Model::Preview);
}

void LetterColumns::arrange()
{
    if (!m_letters || header()->count() < Model::ColumnCount)
        return;
    const QScopedValueRollback arranging(m_arranging, true);
    fitToContent();
    fitName();
    Choices shown = m_choices;
    // The expiry gives way to the state and to the error, unless the user asked for it.
    const bool isExpiryWanted
        = m_choices.value(Model::ExpiresAt) || header()->sortIndicatorSection() == Model::ExpiresAt;
    shown.insert(Model::ExpiresAt, showsExpiry() && isExpiryWanted);
    shown.insert(Model::State, m_scope.withHandled);
    shown.insert(Model::Name, showsName());
    const bool isKeyTheName = showsName() && m_names.repeatsKey && header()->sortIndicatorSection() != Model::Key;
    shown.insert(Model::Key, m_choices.value(Model::Key, m_survey.varied.contains(Model::Key) && !isKeyTheName));
    shown.insert(Model::Preview, m_choices.value(Model::Preview, m_survey.empty.contains(Model::Error)));
    if (!m_letters->faultField().isEmpty())
        shown.insert(Model::Error, true);
    std::vector<ListColumn> optional;
    for (ListColumn each : m_automatic) {
        if (each.field == ListColumn::FailedAt && isRedundant(each.field) && !shown.contains(each.field))
            each.field = ListColumn::EnqueuedAt;
        if (isRedundant(each.field) || shown.contains(each.field))
            continue;
        const bool namesSource = each.field == ListColumn::Queue && m_survey.varied.contains(each.field);
        if (each.mainCharacters == 0 || namesSource || each.field == header()->sortIndicatorSection())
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
    if (constexpr int errorCharacters = 45; showsExpiry() && !isExpiryWanted && !m_scope.withHandled)
        showIfRoom(Model::ExpiresAt, errorCharacters);
    // The columns that a broker shows even beside a narrow error come before the preview, and the others after it.
    for (const ListColumn &each : optional) {
        if (each.mainCharacters <= fewestMainCharacters)
            showIfRoom(each.field, each.mainCharacters);
    }
    placePreview();
    for (const ListColumn &each : optional) {
        if (each.mainCharacters > fewestMainCharacters)
            showIfRoom(each.field, each.mainCharacters + (isShown(Model::Preview) ? usefulPreviewCharacters : 0));
    }
    // In a narrow list, the value at fault matters more than the rest of the payload.
    if (!m_letters->faultField().isEmpty() && !m_choices.value(Model::Preview)
        && header()->sortIndicatorSection() != Model::Preview
        && room() < 2 * usefulPreviewCharacters * m_view->fontMetrics().averageCharWidth())
        header()->hideSection(Model::Preview);
    if (header()->hiddenSectionCount() == header()->count()) // the header is the way to the column menu
        header()->showSection(m_automatic.front().field);
    stretch();
}

bool LetterColumns::showsExpiry() const
{
    return m_letters && m_letters->knowsExpiry() && !m_expiryTaken;
}

bool LetterColumns::isShown(int column) const
{
    return !header()->isSectionHidden(column);
}

int LetterColumns::mainColumn() const
{
    for (const int column : {Model::Error, Model::Preview, Model::MessageId}) {
        if (isShown(column))
            return column;
    }
    return Model::Queue;
}

//! As QHeaderView::Stretch would, but no column is squeezed to nothing in a narrow window.
void LetterColumns::stretch()
{
    const int column = mainColumn();
    if (header()->count() == 0 || !isShown(column))
        return;
    const QScopedValueRollback arranging(m_arranging, true);
    const QFontMetrics metrics = m_view->fontMetrics();
    if (column != Model::Error || !isShown(Model::Preview))
        return header()->resizeSection(column, std::max(fewestMainCharacters * metrics.averageCharWidth(), room()));
    const int least = fewestSharedCharacters * metrics.averageCharWidth();
    const int shared = std::max(room(), 2 * least);
    int error = shared * 11 / 20;
    if (m_resized.contains(Model::Error))
        error = header()->sectionSize(Model::Error);
    else if (m_survey.longest.contains(Model::Error)) // with room for the marks
        error = std::min(error, metrics.horizontalAdvance(m_survey.longest.value(Model::Error)) + 4 * metrics.height());
    error = std::clamp(error, least, shared - least);
    header()->resizeSection(Model::Error, error);
    header()->resizeSection(Model::Preview, shared - error);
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

void LetterColumns::usePaths(std::vector<FieldPath> paths)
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

void LetterColumns::addPath(const FieldPath &path)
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

void LetterColumns::fillMenu()
{
    m_menu->clear();
    qDeleteAll(m_menu->findChildren<QMenu *>()); // none of them is open when this one is about to be
    if (!m_letters)
        return;
    for (int column = 0; column < m_letters->columnCount(); ++column) {
        if (column != Model::State && (column != Model::Name || !m_names.fields.isEmpty())
            && (m_hasHeaders || !isHeaderColumn(column)))
            addColumnAction(column);
    }
    m_menu->addSeparator();
    if (m_letters->rowCount() > 0) {
        const LetterEntry &current = m_letters->entry(std::max(0, m_view->currentIndex().row()));
        m_menu->addMenu(new NameFieldMenu(*m_letters, current, m_names, m_hasHeaders, m_menu));
    }
    addPathActions();
    m_menu->addSeparator();
    m_menu->addAction(tr("Restore &default columns"), this, &LetterColumns::resetToDefaults);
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
    QMenu *remove = m_menu->addMenu(tr("&Remove column"));
    remove->setObjectName(u"removePayloadColumn"_s);
    for (int at = 0; at < int(m_paths.size()); ++at)
        remove->addAction(actionText(m_paths[size_t(at)].text()), this, [this, at] { removePath(at); });
}

void LetterColumns::askForPath()
{
    if (!m_letters)
        return;
    auto *dialog = new PayloadColumnDialog(m_letters->store(), m_letters->decoder(), m_hasHeaders, m_view);
    connect(dialog, &PayloadColumnDialog::chosen, this, &LetterColumns::addPath);
    dialog->open();
}

} // namespace dlo
