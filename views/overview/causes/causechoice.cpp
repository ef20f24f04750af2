// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/causes/causechoice.h"

#include "views/overview/causes/causelistmodel.h"
#include "views/common/plainlabel.h"
#include "views/common/style.h"

#include <QEvent>
#include <QListView>
#include <QStylePainter>

using namespace Qt::StringLiterals;

namespace dlo {

//! Stores only the order of the rows, so that the entries stay in place while the drop-down is open.
class CauseChoice::Entries final : public QAbstractListModel
{
public:
    Entries(const CauseListModel &rows, QObject *parent)
        : QAbstractListModel(parent)
        , m_rows(&rows)
    { }

    [[nodiscard]] const QByteArrayList &keys() const { return m_keys; }

    void update(const QByteArray &chosen, const QString &label)
    {
        QByteArrayList keys{QByteArray()};
        for (int row = 0; m_rows && row < m_rows->rowCount(); ++row)
            keys.append(m_rows->at(row).id);
        if (!keys.contains(chosen))
            keys.append(chosen);
        m_chosen = chosen;
        m_label = label;
        if (keys == m_keys)
            return Q_EMIT dataChanged(index(0), index(int(keys.size()) - 1));
        beginResetModel();
        m_keys = keys;
        endResetModel();
    }

    int rowCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : int(m_keys.size()); }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid() || !m_rows || (role != Qt::DisplayRole && role != Qt::ToolTipRole))
            return {};
        return role == Qt::DisplayRole ? text(index.row()) : PlainLabel::literalToolTip(text(index.row()));
    }

private:
    [[nodiscard]] QString text(int entry) const
    {
        const bool isCounted = m_rows->rowCount() > 0;
        const auto counted = [isCounted](const QString &name, qint64 count) {
            return isCounted ? u"%1 (%2)"_s.arg(name, QLocale().toString(count)) : name;
        };
        if (entry == 0) {
            const QString field = m_rows->headerData(CauseListModel::Value, Qt::Horizontal, Qt::DisplayRole).toString();
            return counted(m_rows->hasCauses() ? CauseChoice::tr("All causes") : CauseChoice::tr("%1: all").arg(field),
                           m_rows->messageCount());
        }
        const int row = m_rows->rowOf(m_keys[entry]);
        if (row < 0)
            return counted(m_keys[entry] == m_chosen ? m_label : u"–"_s, 0);
        return counted(m_rows->index(row, CauseListModel::Value).data().toString(), m_rows->at(row).group.count);
    }

    QPointer<const CauseListModel> m_rows;
    QByteArrayList m_keys;
    QByteArray m_chosen;
    QString m_label;
};

CauseChoice::CauseChoice(const CauseListModel &rows, QWidget *parent)
    : QComboBox(parent)
    , m_entries(new Entries(rows, this))
{
    setObjectName(u"lettersCause"_s);
    setAccessibleName(tr("Failure cause"));
    setSizeAdjustPolicy(AdjustToMinimumContentsLengthWithIcon);
    setMinimumContentsLength(6);
    setModel(m_entries);
    connect(this, &QComboBox::activated, this, [this](int entry) {
        Q_EMIT chosen(m_entries->keys().value(entry));
        updateEntries(); // The choice may have been refused.
    });
    updateEntries();
}

void CauseChoice::setCause(const QByteArray &key, const QString &label)
{
    m_key = key;
    m_label = label;
    updateEntries();
}

void CauseChoice::updateEntries()
{
    if (view()->isVisible())
        return;
    m_entries->update(m_key, m_label);
    setCurrentIndex(int(m_entries->keys().indexOf(m_key)));
    setToolTip(currentData(Qt::ToolTipRole).toString());
}

void CauseChoice::showPopup()
{
    constexpr int measuredEntries = 30;
    updateEntries();
    int widest = 0;
    for (int entry = 0; entry < std::min(count(), measuredEntries); ++entry)
        widest = std::max(widest, fontMetrics().horizontalAdvance(itemText(entry)));
    view()->setMinimumWidth(std::min(widest + 3 * style::largeGap, window()->width() * 2 / 3));
    if (auto *list = qobject_cast<QListView *>(view()))
        list->setUniformItemSizes(true);
    QComboBox::showPopup();
}

void CauseChoice::hidePopup()
{
    QComboBox::hidePopup();
    // QComboBox reports the chosen entry after this call, so the entries must not change yet.
    QTimer::singleShot(0, this, &CauseChoice::updateEntries);
}

bool CauseChoice::event(QEvent *event)
{
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
        Q_EMIT visibilityChanged();
    return QComboBox::event(event);
}

//! Elides the cause and keeps its count.
void CauseChoice::paintEvent(QPaintEvent * /*event*/)
{
    QStyleOptionComboBox option;
    initStyleOption(&option);
    const QString text = option.currentText;
    const qsizetype countAt = text.lastIndexOf(u" (");
    const QString number = countAt < 0 ? QString() : text.sliced(countAt);
    const int room = style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, this).width()
        - fontMetrics().horizontalAdvance(number) - style::smallGap;
    option.currentText = fontMetrics().elidedText(text.chopped(number.size()), Qt::ElideRight, room) + number;
    QStylePainter painter(this);
    painter.setPen(palette().color(QPalette::Text));
    painter.drawComplexControl(QStyle::CC_ComboBox, option);
    painter.drawControl(QStyle::CE_ComboBoxLabel, option);
}

} // namespace dlo
