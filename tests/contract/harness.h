// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/journal.h"

#include <QByteArrayList>
#include <QMap>
#include <QTemporaryDir>

#include <memory>

namespace dlo::test::contract {

//! A message as the server has it.
struct Stored
{
    QByteArray payload = {};
    QMap<QString, QByteArray> headers = {};
};

[[nodiscard]] inline Stored storedOf(const PushItem &item)
{
    Stored stored{.payload = item.payload};
    for (const Header &header : item.headers)
        stored.headers.insert(header.name, header.value.value_or(QByteArray()));
    return stored;
}

/*! One broker under test: a server with an empty dead-letter queue, and a client of it. The constructor of a subclass
    sets \c broker. The virtual functions reach the server without that client. */
class Harness
{
public:
    Harness() = default;
    Q_DISABLE_COPY_MOVE(Harness)
    virtual ~Harness() = default;

    virtual void addDeadLetter(const QByteArray &payload) = 0;
    //! The payloads in the dead-letter queue, in any order.
    [[nodiscard]] virtual QByteArrayList deadPayloads() = 0;
    //! What has arrived at \c destination, oldest first.
    [[nodiscard]] virtual std::vector<Stored> arrived() = 0;
    //! Dead letters that are kept from other consumers.
    [[nodiscard]] virtual qsizetype held() { return 0; }
    //! For a server that has no call to release a message: lets its visibility time-out pass.
    virtual void expireHolds() { }
    //! For a server whose statistics lag: waits until they show the present depth.
    virtual void awaitDepth() { }

    //! Opened on first use.
    [[nodiscard]] Journal &journal()
    {
        if (!m_journal)
            m_journal = std::make_unique<Journal>(m_folder.filePath(QStringLiteral("journal.sqlite")));
        return *m_journal;
    }

private:
    QTemporaryDir m_folder;
    std::unique_ptr<Journal> m_journal;

public:
    std::unique_ptr<Broker> broker;
    QString queue = QStringLiteral("orders-dlq");
    Destination destination{QStringLiteral("orders"), {}};
    QString headerType; //!< Header::type of a text
    int manyLetters = 10; //!< more than a page
    bool hasPages = true;
    bool readsSnapshot = false; //!< a reader gives everything back before its first page
    bool releasesLater = false; //!< the server acknowledges a release before the queue has handled it
};

} // namespace dlo::test::contract
