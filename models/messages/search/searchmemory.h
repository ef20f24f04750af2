// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QString>
#include <QStringList>

#include <vector>

class QSettings;

namespace dlo {

/*! Search lines that were used, the last one first, each once, and lines that a person saved under a name. Kept in the
   settings, for all connections. A line may hold private data, so that the history can be forgotten. GUI thread. */
class SearchMemory final : public QObject
{
    Q_OBJECT
public:
    static constexpr int syntax = 3; //!< stored with each saved filter, for migrateFilters()
    static constexpr qsizetype mostLines = 50;
    static constexpr qsizetype mostNamed = 200;
    static constexpr qsizetype longestName = 100; //!< characters
    static constexpr qsizetype maxSavedLine = 100'000; //!< characters; the settings are read at every start

    struct Named
    {
        QString name = {};
        QString line = {};

        bool operator==(const Named &) const = default;
    };

    explicit SearchMemory(QSettings &settings, QObject *parent = nullptr);

    [[nodiscard]] const QStringList &lines() const { return m_lines; }
    void use(const QString &line); //!< white space around it is not kept; nothing when it is empty
    void forget(); //!< the history; what has a name stays

    [[nodiscard]] const std::vector<Named> &named() const { return m_named; } //!< by name
    [[nodiscard]] const Named *find(
        const QString &name) const; //!< null: none has it; upper and lower case are the same
    //! Can this be a name: not empty, not too long, one line.
    [[nodiscard]] static bool isName(const QString &name);
    //! In the place of one that has this name. False: no name, too long a line, or there are too many.
    bool save(const QString &name, const QString &line);
    bool rename(const QString &from, const QString &to); //!< false: no such one, no name, or another one has it
    void remove(const QString &name);

Q_SIGNALS:
    void changed();

private:
    void read();
    void write();
    void sort();

    QSettings &m_settings;
    QStringList m_lines;
    std::vector<Named> m_named;
};

} // namespace dlo
