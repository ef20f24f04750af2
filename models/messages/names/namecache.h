// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/names/messagenamer.h"

#include <QCache>
#include <QObject>

namespace dlo {

/*! The names of one connection's messages for the screen, derived when a view asks for them. Like the cells of the
    list, a small plain message is read at once, and any other on a worker. It follows DisplayMask and NameFields.
    GUI thread. */
class NameCache final : public QObject
{
    Q_OBJECT
public:
    using PayloadLoader = std::function<DeadLetter(const DeadLetter &)>; //!< runs on a worker

    //! \a connection: the profile ID, for the masking rules.
    explicit NameCache(QString connection, MessageDecoder decoder = {}, QObject *parent = nullptr);
    void setDecoder(MessageDecoder decoder);

    //! The broker's ID until the name is known; changed() follows. \a load is used if \a letter has no payload.
    [[nodiscard]] MessageName nameOf(const DeadLetter &letter, const PayloadLoader &load = {});
    //! The MessageName::label() of a recently named message, which may be gone now. Empty if it has only an ID.
    [[nodiscard]] QString recentLabel(const LetterKey &key) const;
    [[nodiscard]] const MessageNamer &namer() const { return m_namer; }

Q_SIGNALS:
    void changed();
    void invalidated(); //!< namer() is another one; changed() follows

private:
    struct Request
    {
        DeadLetter letter = {};
        PayloadLoader load = {};
    };
    struct Cached
    {
        MessageName name = {};
        bool wasReadable = false; //!< otherwise a version with a readable payload is named again
    };
    using Batch = QHash<LetterKey, Cached>;
    static constexpr qsizetype capacity = 4096;
    static constexpr qsizetype maxWaiting = 256;

    void invalidate();
    void startBatch();

    QString m_connection;
    MessageDecoder m_decoder;
    MessageNamer m_namer;
    QCache<LetterKey, Cached> m_names{capacity};
    QHash<LetterKey, Request> m_waiting;
    LatestJob<Batch> m_job;
};

} // namespace dlo
