// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/requestscheduler.h"
#include "monitoring/depth/depthsampler.h"
#include "messages/list/letterloader.h"
#include "payload/masking/maskrules.h"
#include "monitoring/dlq/failurerecords.h"

namespace dlo {

class Journal;

//! Supplies the healthy messages that some failure causes depend on. GUI thread.
class SampleSource
{
public:
    virtual ~SampleSource() = default;

    [[nodiscard]] virtual size_t surveySize() const = 0; //!< how many dead letters prepare() looks at
    [[nodiscard]] virtual bool isLoading(const QString &queue) const = 0;
    [[nodiscard]] virtual bool isDue(const QString &queue) const = 0; //!< not sampled yet, or out of date
    //! Samples \a queue if it isDue(). \a letters, its first dead letters, are used if the list has none.
    virtual QCoro::Task<> prepare(QString queue, std::vector<DeadLetter> letters) = 0;
};

struct IndexedConnection
{
    QString id = {};
    QString brokerKey = {}; //!< in the journal and in the index file; it follows the broker's identity
    QString addressKey = {}; //!< of the known causes
    QString failureMapping = {};
    bool isTemporary = false; //!< nothing is stored
    bool isFile = false; //!< the journal has nothing about it
};

//! What a DlqIndex works with. All of it outlives the index.
struct IndexSources
{
    const BrokerInfo &info;
    DepthSampler &depth;
    LetterLoader &list;
    LetterTableModel &letters;
    Journal &journal;
    SampleSource &samples;
    std::shared_ptr<RequestScheduler> scheduler;
    std::function<bool()> isActing;
};

//! Shared by the parts of a DlqIndex. GUI thread.
class IndexContext final : public QObject, public IndexSources
{
public:
    explicit IndexContext(IndexSources sources);

    QPointer<Broker> broker; //!< set while it is connected
    IndexedConnection connection;
    std::function<KindTests()> kindTests = [] { return KindTests(); };
    std::function<void(const std::vector<LetterEntry> &)> readObserver; //!< see DlqIndex::setReadObserver()

    [[nodiscard]] const Capabilities &can() const { return info.capabilities; }
    //! Reading is possible, and does not count as a delivery.
    [[nodiscard]] bool canReadUnasked() const;
    //! It is not logged either.
    [[nodiscard]] bool canReadFreely() const;
    [[nodiscard]] std::optional<qint64> depthOf(const QString &queue) const;
    [[nodiscard]] MaskRules masks() const;
};

} // namespace dlo
