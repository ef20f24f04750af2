// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/widgetstate.h"

#include <QDataStream>
#include <QHeaderView>
#include <QSet>
#include <QFormLayout>

namespace dlo {

namespace {

//! The formats are those of Qt's qdockarealayout.cpp, qtoolbararealayout.cpp and qheaderview.cpp.
class WidgetStateReader
{
public:
    explicit WidgetStateReader(const QByteArray &state)
        : m_in(state)
    { }

    [[nodiscard]] bool readDocks()
    {
        number(stateMarker, stateMarker);
        number(0, maxCount); // the version
        require(byte() == docksMarker);
        for (int areas = number(0, lastArea + 1), area = -1; areas > 0; --areas) {
            area = number(area + 1, lastArea);
            const int areaWidth = width();
            m_sideWidth = area <= rightArea ? areaWidth : 0;
            group(0);
        }
        m_sideWidth = 0;
        m_widths.centre = width();
        for (int corner = 0; corner < 4; ++corner)
            number(Qt::LeftDockWidgetArea, Qt::BottomDockWidgetArea);
        require(byte() == toolBarsMarker);
        for (int lines = number(0, maxCount); lines > 0; --lines) {
            number(0, lastArea);
            for (int bars = number(0, maxCount); bars > 0; --bars) {
                widget();
                sizes(2);
                quint64 floatingGeometry = 0;
                m_in >> floatingGeometry;
            }
        }
        return isGood() && m_in.atEnd();
    }

    [[nodiscard]] bool readHeader()
    {
        number(stateMarker, stateMarker);
        number(0, 0); // the version
        number(Qt::Horizontal, Qt::Horizontal);
        number(Qt::AscendingOrder, Qt::DescendingOrder);
        number(-1, maxCount); // the sorted column
        byte();
        const QList<int> visual = indexes();
        const QList<int> logical = indexes();
        require(visual.size() == logical.size());
        for (int column = 0; column < visual.size(); ++column)
            require(logical.value(visual[column], -1) == column);
        m_in.skipRawData((number(0, maxCount) + 7) / 8); // a bit for each hidden column
        sizes(2 * number(0, maxCount)); // their widths
        sizes(1); // the total width
        const int columns = number(0, maxCount);
        require(visual.isEmpty() || visual.size() == columns);
        m_in.skipRawData(5); // flags
        sizes(2); // counts of resize modes
        number(0, maxDefaultWidth);
        number(-1, maxDefaultWidth); // the minimum width
        sizes(1); // the alignment
        number(0, QHeaderView::ResizeToContents);
        for (int left = number(columns, columns); left > 0; --left) {
            number(0, QWIDGETSIZE_MAX);
            number(1, 1); // a repeat count
            number(0, QHeaderView::ResizeToContents);
        }
        return isGood();
    }

    [[nodiscard]] const DockWidths &widths() const { return m_widths; }

private:
    static constexpr int stateMarker = 0xff, docksMarker = 0xfd, toolBarsMarker = 0xfc;
    static constexpr int splitMarker = 0xfc, widgetMarker = 0xfb, tabsMarker = 0xfa;
    static constexpr int rightArea = 1, lastArea = 3, openAndDocked = 1;
    static constexpr int maxCount = 100, maxDefaultWidth = 1000;

    [[nodiscard]] bool isGood() const { return m_in.status() == QDataStream::Ok; }

    void require(bool condition)
    {
        if (!condition)
            m_in.setStatus(QDataStream::ReadCorruptData);
    }

    int byte()
    {
        quint8 value = 0;
        m_in >> value;
        return value;
    }

    //! 0 after an error, so that no further loop starts.
    int number(int min, int max)
    {
        qint32 value = 0;
        m_in >> value;
        require(value >= min && value <= max);
        return isGood() ? value : 0;
    }

    void sizes(int count)
    {
        for (int i = 0; i < count; ++i)
            number(-QWIDGETSIZE_MAX, 2 * QWIDGETSIZE_MAX); // Qt adds the tab bar to the maximum size of a group
    }

    //! Reads a QSize.
    int width()
    {
        const int value = number(-QWIDGETSIZE_MAX, 2 * QWIDGETSIZE_MAX);
        sizes(1);
        return value;
    }

    QList<int> indexes()
    {
        QList<int> list(number(0, maxCount));
        for (int &index : list)
            index = number(0, maxCount);
        return list;
    }

    void widget()
    {
        QString name;
        m_in >> name;
        require(!name.isEmpty() && !m_names.contains(name));
        m_names.insert(name);
        if (byte() == openAndDocked && m_sideWidth > 0)
            m_widths.sides.insert(name, m_sideWidth);
    }

    void group(int depth)
    {
        const int kind = byte();
        if (kind == tabsMarker)
            number(-1, maxCount); // the current tab
        const int orientation = byte();
        require((kind == tabsMarker || kind == splitMarker) && depth < maxCount
                && (orientation == Qt::Horizontal || orientation == Qt::Vertical));
        for (int items = number(0, maxCount); items > 0; --items) {
            const int item = byte();
            require(item == widgetMarker || item == splitMarker);
            if (item == widgetMarker)
                widget();
            sizes(4);
            if (item == splitMarker)
                group(depth + 1);
        }
    }

    QDataStream m_in;
    QSet<QString> m_names;
    DockWidths m_widths;
    int m_sideWidth = 0; //!< of the area that is being read
};

} // namespace

bool isValidDockState(const QByteArray &state)
{
    return WidgetStateReader(state).readDocks();
}

DockWidths dockWidths(const QByteArray &state)
{
    WidgetStateReader reader(state);
    return reader.readDocks() ? reader.widths() : DockWidths();
}

bool isValidHeaderState(const QByteArray &state)
{
    return WidgetStateReader(state).readHeader();
}

void setFormRowVisible(QWidget *field, bool visible)
{
    for (auto *form : field->parentWidget()->findChildren<QFormLayout *>()) {
        if (form->indexOf(field) >= 0)
            form->setRowVisible(field, visible);
    }
}

} // namespace dlo
