// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QString>

#include <cstdint>

namespace dlo::practice {

//! Which Queen generation is spoken (queen-http.md section 12). In order of release.
enum class Profile : std::uint8_t
{
    Cpp015,
    Pg13,
    Pg14,
    Pg16,
    Raft2,
    Raft27, //!< limits on lists; it also has the headers and the body budget of later releases
    Raft210, //!< with filtered consumer groups and reading queues
    Raft30 //!< Queen 3.0.0, with failures that are not filed and with sub-clusters
};

//! Which broker is played.
enum class Service : std::uint8_t
{
    Queen,
    EzghNested,
    EzghDocumented //!< only peek, send, starting a redrive and setting a policy; every other route is 404
};

//! One-shot faults (queen-http.md section 12, and what the observed C++ broker does). Set in code or over POST
//! /_practice/fault.
enum class Fault : std::uint8_t
{
    Gone, //!< the row vanishes just before the next replay or delete
    Duplicate, //!< the next push or replay answers duplicate
    CommitThenDrop, //!< the next change is carried out, then the connection is closed without an answer
    DropBefore, //!< the connection is closed without doing anything
    OutcomeUnknown, //!< carried out, answered 500 dlqRowRemoved:null (1.6) / 503 outcome_unknown (2.x)
    ReplayFailed, //!< 500 dlqRowRemoved:false, nothing done
    CleanupFailed, //!< 1.4 retry: pushed, 500 "dlq cleanup failed"
    Maintenance, //!< push maintenance (stays on until cleared); without effect in 2.x
    RateLimited, //!< 429 with Retry-After: 1
    Unavailable, //!< 503 with Retry-After: 1
    StorageFull, //!< 507 (2.x)
    Conflict, //!< 409 (2.x)
    Unauthorized, //!< the next request answers 401 as for an expired token
    Forbidden,
    NoSuchRoute, //!< the next request answers as for an unknown route
    RouteBlocked, //!< the proxy's 404 route_blocked
    Slow, //!< the next answer comes after \c delay
    HtmlPage, //!< 200 with a web page
    Truncated, //!< the answer is cut half way, the connection closed
    Huge, //!< an answer that never ends (bounded at 4 GiB)
    ErrorInside200, //!< 200 {"error":…,"success":false}
    Buffered, //!< the next push answers status buffered and stores nothing; without effect in 2.x
    PushFailed, //!< the next push answers 201 with item status failed
    ForeignKey, //!< the list shows encrypted payloads under a foreign key (envelopes)
    StaleConnection, //!< kept connections are closed
    DeleteFails, //!< the next delete answers 500, nothing done
    PushedTwice, //!< a proxy repeats the next push: it is stored once, and the answer is that to the second
    StaleMetrics, //!< analytics/queue-ops shows nothing new until faults are cleared, as between two of Queen's flushes
    SubClusterDown, //!< see PracticeBroker::takeDownSubCluster(); over HTTP, the member "queues" names the queues
    FaultCount
};

//! What Queen 3 lets the dead letters hold. 0: no limit, which is how the practice broker starts.
struct DlqLimits
{
    /*! QUEEN_DLQ_MAX_BYTES_TOTAL, shared by all queues. A dead letter costs 570 bytes, plus its group, transaction ID,
        error, headers and payload. It loses its body if only the rest fits, and is not filed if even that does not. */
    qint64 totalBytes = 0;
    //! QUEEN_DLQ_MAX_ROWS_PER_QUEUE. The oldest rows past it are removed within a second, and at twice as many rows a
    //! failure is not filed.
    qint64 rowsPerQueue = 0;
};

struct Options
{
    Service service = Service::Queen;
    Profile profile = Profile::Pg16; //!< of Queen
    quint16 port = 0; //!< 0: any free one; loopback only
    bool proxy = false; //!< with API keys and roles in front
    bool auth = false; //!< broker JWT-like tokens: "practice-admin", "practice-read-write", "practice-read-only"
    int letters = 300; //!< seeded dead letters
    int payloadBytes = 0; //!< payloads that are objects are filled up to so many bytes
    quint64 seed = 1; //!< same seed, same letters
    bool consumers = true; //!< consumers that keep working
    bool hasEncryptedSample = false; //!< one of the letters needs a key that its error names
    int fulfilmentLetters = 0; //!< of \c letters, those in the first lesson's queue; 0: there is no such queue
    bool hasRoutine = false; //!< \c letters include those of routine.h, and the others have few causes
};

} // namespace dlo::practice
