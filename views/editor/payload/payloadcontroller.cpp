// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/payloadcontroller.h"

#include "base/core/job.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {
//! Deeper than that nobody packs.
constexpr qsizetype suggestedSize = qsizetype(16) * 1024 * 1024;
} // namespace

bool PayloadController::isShort() const
{
    return !m_document.stack().has(DecoderId::Codec)
        && std::max({m_document.payload().size(), m_document.present().size(), m_document.before().size()})
        <= syncLimit;
}

//! Does what gives a new document, here or on a worker.
template <typename Work>
void PayloadController::run(bool atOnce, const Work &work)
{
    const auto generation = ++m_generation;
    const auto complete = [work](qsizetype limit) {
        Done done = work(limit);
        done.looks = payloadtext::looksOf(done.document.before());
        done.composed = {done.document.composed()};
        // No editor validates a draft that is shown in hex, or that is too large for it.
        if (done.looks.isJson && done.document.isEdited()) {
            if (const auto valid = jsontext::validate(done.document.present()); !valid)
                done.composed.error = valid.error();
        }
        return done;
    };
    if (atOnce) {
        if (const Done done = complete(syncLimit); !done.tooLong) {
            took(done);
            return;
        }
    }
    m_working = true;
    Q_EMIT workingChanged();
    onWorker(complete, DecoderStack::maxTotal).then(this, [this, generation](const Done &done) {
        if (generation == m_generation)
            took(done);
    });
}

void PayloadController::took(const Done &done)
{
    const bool wasWorking = std::exchange(m_working, false);
    const bool same = !m_fresh && !m_lookingAtPart
        && done.document.present().constData() == m_document.present().constData()
        && done.document.options().size() == m_document.options().size();
    m_fresh = false;
    ++m_edition; // what was being composed is of the document before
    m_next.reset();
    m_composing = false;
    m_document = done.document;
    if (!same) {
        m_looks = done.looks;
        m_composed = done.composed; // of the same the view knows more
    }
    m_lookingAtPart = false;
    m_problem = done.problem;
    if (wasWorking)
        Q_EMIT workingChanged();
    Q_EMIT problemChanged();
    if (same)
        return; // nothing came of it
    ++m_revision;
    Q_EMIT shownChanged();
    Q_EMIT composedChanged();
    suggest();
}

void PayloadController::setDocument(const PayloadDocument &document)
{
    m_document = document;
    m_suggestions = {};
    m_problem.reset();
    m_lookingAtPart = false;
    m_composing = false;
    m_composed = ComposedPayload{{.bytes = document.payload(), .identicalBytes = document.payload().size()}};
    m_looks = {};
    ++m_edition;
    m_next.reset();
    m_fresh = true;
    const bool untouched
        = document.options().empty() && document.present().constData() == document.payload().constData();
    if (untouched && !isShort()) {
        ++m_generation;
        took({.document = document, .looks = payloadtext::looksAtFirst(document.payload()), .composed = m_composed});
        return lookAtAll();
    }
    run(isShort(), [document](qsizetype) { return Done{.document = document}; });
}

//! Meanwhile it can be read and edited.
void PayloadController::lookAtAll()
{
    if (m_looks.isSure)
        return;
    onWorker([bytes = m_document.before()] {
        return payloadtext::looksOf(bytes);
    }).then(this, [this, generation = m_generation](const payloadtext::Looks &looks) {
        if (generation != m_generation)
            return;
        m_looks = looks;
        if (!looks.isJson)
            m_composed.error.reset(); // nobody said that it is JSON
        Q_EMIT looksChanged();
    });
}

const QByteArray &PayloadController::shown() const
{
    return m_lookingAtPart && m_problem ? m_problem->what.partial : m_document.present();
}

void PayloadController::forgetProblem()
{
    if (!m_problem)
        return;
    lookAtPart(false);
    m_problem.reset();
    Q_EMIT problemChanged();
}

void PayloadController::lookAtPart(bool looking)
{
    if (looking == m_lookingAtPart || !m_problem)
        return;
    m_lookingAtPart = looking;
    ++m_revision;
    Q_EMIT problemChanged();
    Q_EMIT shownChanged();
}

PayloadController::Done PayloadController::pushed(PayloadDocument document, const std::vector<DecoderLayer> &layers,
                                                  qsizetype limit)
{
    Done done{.document = std::move(document)};
    for (auto [id, options] : layers) {
        options.limit = std::min(options.limit, limit);
        if (auto pushed = done.document.push(id, options); !pushed) {
            done.problem = Problem{.id = id, .what = std::move(pushed.error())};
            break;
        }
        done.tooLong |= done.document.stack().layers().back().decoded.cutAtLimit;
    }
    return done;
}

void PayloadController::setQueueLayers(const std::vector<DecoderLayer> &layers)
{
    m_queueLayers = layers;
    if (!layers.empty())
        suggest();
}

std::vector<DecoderId> PayloadController::queueDecoders() const
{
    return m_queueLayers | std::views::transform(&DecoderLayer::id) | std::ranges::to<std::vector>();
}

std::vector<DecoderId> PayloadController::decoders() const
{
    return m_document.stack().layers() | std::views::transform(&DecoderStack::Layer::id)
        | std::ranges::to<std::vector>();
}

void PayloadController::decode(const std::vector<DecoderId> &ids, const QByteArray &schema)
{
    std::vector<DecoderLayer> layers;
    for (std::size_t at = m_document.options().size(); const DecoderId id : ids) {
        const bool isOfQueue = at < m_queueLayers.size() && m_queueLayers[at].id == id && schema.isEmpty();
        layers.push_back(isOfQueue ? m_queueLayers[at] : DecoderLayer{id, {.schema = schema, .base64 = m_base64}});
        ++at;
    }
    run(isShort() && !std::ranges::contains(ids, DecoderId::Codec),
        [document = m_document, layers](qsizetype most) { return pushed(document, layers, most); });
}

void PayloadController::removeDownTo(std::size_t layers)
{
    if (m_lookingAtPart && layers >= m_document.options().size())
        return forgetProblem();
    run(isShort(), [document = m_document, layers](qsizetype) {
        Done done{.document = document};
        while (done.document.options().size() > layers) {
            const auto id = done.document.stack().layers().back().id;
            if (auto popped = done.document.pop(); !popped) {
                done.problem = Problem{.id = id, .what = std::move(popped.error()), .encoding = true};
                break;
            }
        }
        return done;
    });
}

bool PayloadController::canDecodeMore() const
{
    const auto &layers = m_document.stack().layers();
    if (layers.empty() || !layers.back().decoded.cutAtLimit)
        return false;
    qsizetype below = 0;
    for (const auto &layer : layers)
        below += layer.decoded.bytes.size();
    return layers.back().decoded.bytes.size() < DecoderStack::maxTotal - (below - layers.back().decoded.bytes.size());
}

void PayloadController::decodeMore()
{
    if (!canDecodeMore())
        return;
    run(false, [document = m_document](qsizetype) {
        Done done{.document = document};
        const auto limit = std::min(DecoderStack::maxTotal, 8 * document.options().back().limit);
        const auto id = document.stack().layers().back().id;
        if (auto decoded = done.document.decodeMore(limit); !decoded)
            done.problem = Problem{.id = id, .what = std::move(decoded.error())};
        return done;
    });
}

void PayloadController::revert()
{
    auto document = m_document;
    document.revert();
    setDocument(document);
}

PayloadController::Edited PayloadController::composed(PayloadDocument document, const ViewEdit &edit)
{
    std::optional<qsizetype> unwritable;
    if (edit.charset == TextCharset::Utf8) {
        document.setPresent(edit.text);
    } else if (auto written = charset::encode(charset::decode(edit.text, TextCharset::Utf8).text, edit.charset)) {
        document.setPresent(std::move(*written));
    } else {
        unwritable = written.error();
    }
    Edited result{.composed = {}};
    // Token by token the editor knows better what was taken over.
    if (edit.counted && document.options().empty() && !unwritable && edit.charset == TextCharset::Utf8) {
        result.composed = ComposedPayload{
            {.bytes = document.present(),
             .changedBytes = edit.counted->first,
             .identicalBytes = edit.counted->second,
             .rewriting = document.isEdited() ? document.composed().rewriting : std::vector<DecoderId>()}};
    } else {
        result.composed = {document.composed()};
    }
    result.composed.unwritable = unwritable.value_or(-1);
    result.composed.error = edit.error;
    result.document = std::move(document);
    return result;
}

void PayloadController::edit(const ViewEdit &edit)
{
    if (!canEdit())
        return;
    ++m_edition;
    ++m_revision;
    if (isShort() && edit.text.size() <= syncLimit) {
        tookEdit(composed(m_document, edit));
        return;
    }
    m_composing = true;
    if (m_workerComposes)
        m_next = edit;
    else
        compose(edit);
}

void PayloadController::compose(const ViewEdit &edit)
{
    m_workerComposes = true;
    const bool guessed = !m_looks.isSure;
    onWorker([document = m_document, edit] {
        return composed(document, edit);
    }).then(this, [this, edition = m_edition, guessed](Edited edited) {
        m_workerComposes = false;
        const auto next = std::exchange(m_next, std::nullopt);
        if (edition == m_edition) {
            if (guessed && m_looks.isSure && !m_looks.isJson)
                edited.composed.error.reset(); // nobody said that it is JSON
            tookEdit(edited);
        } else if (next && m_composing) {
            compose(*next);
        }
    });
}

void PayloadController::tookEdit(const Edited &edited)
{
    m_composing = false;
    m_document = edited.document;
    m_composed = edited.composed;
    if (m_problem && m_problem->encoding)
        forgetProblem(); // it was about what was there before
    Q_EMIT composedChanged();
}

//! Always by a worker: a few bytes can hold much.
void PayloadController::suggest()
{
    m_suggestions = {};
    Q_EMIT suggestionsChanged();
    if (m_document.present().isEmpty() || m_document.options().size() == DecoderStack::maxLayers)
        return;
    const auto &layers = m_document.stack().layers();
    const bool isXml = !layers.empty() && layers.back().id == DecoderId::Xml;
    onWorker(detection::suggestionsFor, m_document.present(), isXml, suggestedSize)
        .then(this, [this, generation = m_generation](const Suggestions &suggestions) {
            if (generation != m_generation)
                return;
            m_suggestions = suggestions;
            const auto ofQueue = queueDecoders();
            const auto &active = m_document.stack().layers();
            if (const auto [next, last] = std::ranges::mismatch(ofQueue, active, {}, {}, &DecoderStack::Layer::id);
                next != ofQueue.end() && last == active.end()) {
                m_suggestions.chain = {next, ofQueue.end()};
                std::erase(m_suggestions.others, *next);
                m_suggestions.others.insert(m_suggestions.others.begin(), *next);
            }
            Q_EMIT suggestionsChanged();
        });
}

} // namespace dlo
