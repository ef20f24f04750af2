// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthloader.h"

#include <QCoroFuture>
#include <QPointer>
#include <QtConcurrentRun>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

constexpr QLatin1StringView coloursKey("depth/colours");
constexpr int spansRead = 3; //!< what is looked at, and as much to each side

QList<DepthKey> chosen(const std::vector<DepthKey> &known, const QList<DepthKey> &wanted)
{
    QList<DepthKey> result;
    for (const auto &key : known) {
        if (wanted.isEmpty() && key.second.isEmpty())
            result.append(key);
    }
    for (DepthKey key : wanted) {
        if (!std::ranges::binary_search(known, key)) // where a broker tells no depth of a group, its queue's says most
            key.second.clear();
        if (std::ranges::binary_search(known, key) && !result.contains(key))
            result.append(key);
    }
    return result;
}

} // namespace

bool DepthLoader::Loaded::isEmpty() const
{
    return std::ranges::all_of(series, [](const auto &shown) { return shown.curve.runs.empty(); });
}

DepthLoader::DepthLoader(QObject *parent)
    : QObject(parent)
{ }

DepthLoader::~DepthLoader()
{
    m_stop.request_stop();
}

void DepthLoader::setSettings(QSettings *settings)
{
    m_settings = settings;
    if (settings)
        m_choice.restore(settings->value(coloursKey).toStringList());
}

void DepthLoader::setSource(std::unique_ptr<DepthSource> source)
{
    m_stop.request_stop();
    m_source = std::move(source);
    m_loaded = {};
    m_error.reset();
    m_choice.forget();
    m_reading = false;
    Q_EMIT changed();
}

void DepthLoader::setKeys(const QList<DepthKey> &keys)
{
    if (std::exchange(m_keys, keys) != keys)
        m_choice.forget();
}

void DepthLoader::read(const DepthSpan &span, int pixels)
{
    if (!m_source)
        return;
    m_stop.request_stop();
    m_stop = std::stop_source();
    m_reading = true;
    QCoro::connect(run({m_keys, span, std::max(pixels, 1), m_stop.get_token()}), this, [] { });
}

QCoro::Task<void> DepthLoader::run(Wish wish)
{
    const QPointer<DepthLoader> self(this);
    const auto known = co_await m_source->keys();
    if (!self || isLate(wish))
        co_return;
    const auto keys = known ? chosen(*known, wish.keys) : QList<DepthKey>();
    const DepthSpan read{wish.span.from - wish.span.length(), wish.span.to + wish.span.length()};
    const int fine = spansRead * wish.pixels;
    const int most = std::clamp(int(mostPointsInAll / std::max<qsizetype>(keys.size(), 1)), 100, fine);
    Result<std::vector<DepthCurve>> curves;
    if (!keys.isEmpty())
        curves = co_await m_source->curves(keys, read.from, read.to, most, wish.stop);
    if (!self || isLate(wish))
        co_return;
    if (!known || !curves)
        co_return finish(known ? curves.error() : known.error());

    Loaded loaded{.span = read,
                  .wanted = wish.span,
                  .bucket = std::max<EpochMs>(1, read.length() / most),
                  .selected = wish.keys.isEmpty() || keys.isEmpty() ? wish.keys : keys,
                  .curves = qsizetype(curves->size())};
    // Sums of many queues take a while.
    auto choosing = QtConcurrent::run(
        [choice = m_choice, all = std::move(*curves), span = wish.span, bucket = loaded.bucket]() mutable {
            auto series = choice.choose(std::move(all), span, bucket);
            return std::pair(std::move(choice), std::move(series));
        });
    auto chosenOnes = co_await qCoro(choosing).takeResult();
    if (!self || isLate(wish))
        co_return;
    if (const QStringList colours = chosenOnes.first.substitutes(); m_settings && colours != m_choice.substitutes())
        m_settings->setValue(coloursKey, colours);
    m_choice = std::move(chosenOnes.first);
    loaded.series = std::move(chosenOnes.second);
    m_loaded = std::move(loaded);
    if (most >= fine)
        co_return finish(std::nullopt);
    Q_EMIT changed();

    QList<DepthKey> single;
    for (const auto &shown : m_loaded.series) {
        if (shown.others == 0)
            single.append(shown.curve.key);
    }
    auto finer = co_await m_source->curves(single, read.from, read.to, fine, wish.stop);
    if (!self || isLate(wish))
        co_return;
    if (!finer)
        co_return finish(finer.error());
    for (auto &shown : m_loaded.series) {
        const auto found = std::ranges::find(*finer, shown.curve.key, &DepthCurve::key);
        if (shown.others == 0 && found != finer->end())
            shown.curve = std::move(*found);
    }
    finish(std::nullopt);
}

void DepthLoader::finish(std::optional<Error> error)
{
    m_reading = false;
    m_error = std::move(error);
    Q_EMIT changed();
}

} // namespace dlo
