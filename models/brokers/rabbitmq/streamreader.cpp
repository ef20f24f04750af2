// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/streamreader.h"

#include "base/core/job.h"
#include "brokers/markhandled.h"
#include "brokers/rabbitmq/passrules.h"

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

class StreamReader final : public LetterReader
{
public:
    StreamReader(std::shared_ptr<PassContext> context, QString stream)
        : m_context(std::move(context))
        , m_stream(std::move(stream))
    { }

private:
    QCoro::Task<Result<LetterPage>> fetch() override
    {
        PassServices &services = m_context->services();
        // Each step leaves a channel open, and a reader may rest for longer than the consumer timeout.
        constexpr int stepsPerConnection = 100;
        if (!m_holder || m_holder->isLost() || ++m_steps % stepsPerConnection == 0)
            m_holder = services.newHolder(m_stream);
        auto taken = co_await m_holder->take(m_stepSize, m_offset);
        if (!taken || taken->empty())
            m_holder.reset();
        if (!taken)
            co_return fail(taken.error());
        // A short step may be a pause of the broker, and the count may include what retention has dropped since.
        m_delivered += std::ssize(*taken);
        bool isLast = taken->empty();
        if (!isLast && std::ssize(*taken) < m_stepSize) {
            const auto counts = co_await services.counts(m_stream);
            isLast = std::exchange(m_wasShort, true) || (counts && counts->ready <= m_delivered);
        } else {
            m_wasShort = false;
        }
        if (std::ranges::any_of(*taken, [](const Delivery &delivery) { return !delivery.streamOffset; }))
            co_return fail({.kind = ErrorKind::Malformed, .serverText = u"x-stream-offset"_s});
        m_stepSize = nextStepSize(m_stepSize, *taken, std::nullopt, 0);
        if (!taken->empty())
            m_offset = taken->back().streamOffset.value_or(0) + 1;
        if (isLast)
            m_holder.reset();

        const LetterContext context = co_await services.letterContext(m_stream, std::nullopt);
        LetterPage page = co_await onWorker([deliveries = *std::move(taken), context] mutable {
            LetterPage made;
            for (Delivery &delivery : std::exchange(deliveries, {})) {
                const RowId id{.fingerprint = delivery.fingerprint, .streamOffset = delivery.streamOffset};
                made.letters.push_back(toLetter(std::move(delivery), id, context));
            }
            return made;
        });
        if (!isLast)
            page.next = LetterCursor{.offset = m_offset};
        co_return page;
    }

    std::shared_ptr<PassContext> m_context;
    QString m_stream;
    std::shared_ptr<Holder> m_holder;
    qint64 m_offset = 0;
    qint64 m_delivered = 0;
    int m_stepSize = 16;
    int m_steps = 0;
    bool m_wasShort = false;
};

} // namespace

std::shared_ptr<LetterReader> makeStreamReader(std::shared_ptr<PassContext> context, QString stream)
{
    auto marks = context->services().marks();
    std::shared_ptr<LetterReader> reader = std::make_shared<StreamReader>(std::move(context), std::move(stream));
    return marks ? withoutHandled(std::move(reader), std::move(marks)) : reader;
}

} // namespace dlo::rabbitmq
