// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/dockstate.h"

#include <QDataStream>
#include <QSet>
#include <QWidget>

namespace dlo {

namespace {

//! The format is that of Qt's qdockarealayout.cpp and qtoolbararealayout.cpp.
class DockStateReader
{
public:
    explicit DockStateReader(const QByteArray &state)
        : m_in(state)
    { }

    [[nodiscard]] bool readAll()
    {
        number(stateMarker, stateMarker);
        number(0, maxCount); // the version
        require(byte() == docksMarker);
        for (int areas = number(0, lastArea + 1), area = -1; areas > 0; --areas) {
            area = number(area + 1, lastArea);
            sizes(2);
            group(0);
        }
        sizes(2); // of the central widget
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

private:
    static constexpr int stateMarker = 0xff, docksMarker = 0xfd, toolBarsMarker = 0xfc;
    static constexpr int splitMarker = 0xfc, widgetMarker = 0xfb, tabsMarker = 0xfa;
    static constexpr int lastArea = 3, maxCount = 100;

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
            number(-QWIDGETSIZE_MAX, QWIDGETSIZE_MAX);
    }

    void widget()
    {
        QString name;
        m_in >> name;
        require(!name.isEmpty() && !m_names.contains(name));
        m_names.insert(name);
        byte(); // visible, floating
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
};

} // namespace

bool isValidDockState(const QByteArray &state)
{
    return DockStateReader(state).readAll();
}

} // namespace dlo
