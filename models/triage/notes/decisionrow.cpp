// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/decisionrow.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr int messageIdBase = 16;

QByteArray rowBodyOf(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

//! The grouping and the key of a note can have any characters.
QString subjectPart(const QByteArray &bytes)
{
    return QString::fromLatin1(bytes.toPercentEncoding());
}

} // namespace

DecisionRow DecisionRow::of(const QString &scope, const QString &queue, const Decision &decision)
{
    return {.kind = decisionKind,
            .scope = scope,
            .queue = queue,
            .subject = decision.cause,
            .body = decision.unreadable.isEmpty() ? rowBodyOf(decision.toJson()) : decision.unreadable};
}

DecisionRow DecisionRow::of(const QString &scope, const NoteId &id, const CauseNote &note)
{
    return {.kind = noteKind,
            .scope = scope,
            .queue = id.queue,
            .subject = subjectPart(id.by.toUtf8()) + u' ' + subjectPart(id.key),
            .body = rowBodyOf(note.toJson())};
}

DecisionRow DecisionRow::of(const QString &scope, const QueueAnswers::Answer &answer)
{
    return {.kind = answerKind,
            .scope = scope,
            .queue = answer.queue,
            .subject = QueueAnswers::nameOf(answer.question) + u' ' + answer.subject,
            .body = "{}"};
}

DecisionRow DecisionRow::of(const SavedFix &fix)
{
    // The change is a string, which keeps the digits of its numbers.
    return {.kind = fixKind,
            .queue = fix.queue,
            .subject = fix.name,
            .body = rowBodyOf({{"cause"_L1, fix.cause}, {"change"_L1, QString::fromUtf8(fix.change.toJson())}})};
}

DecisionRow DecisionRow::of(const QString &scope, const QString &queue, const QSet<quint64> &leftBehind)
{
    QStringList ids;
    for (const quint64 id : leftBehind)
        ids += QString::number(id, messageIdBase);
    ids.sort();
    return {.kind = leftBehindKind,
            .scope = scope,
            .queue = queue,
            .body = rowBodyOf({{"messages"_L1, QJsonArray::fromStringList(ids)}})};
}

Decision DecisionRow::decision() const
{
    Decision read = Decision::fromJson(QJsonDocument::fromJson(body).object());
    if (read.unreadable.isEmpty() && read.cause == subject)
        return read;
    return {.cause = subject, .unreadable = body.isEmpty() ? QByteArray("{}") : body};
}

NoteId DecisionRow::noteId() const
{
    const auto part
        = [this](int at) { return QByteArray::fromPercentEncoding(subject.section(u' ', at, at).toUtf8()); };
    return {QString::fromUtf8(part(0)), part(1), queue};
}

CauseNote DecisionRow::note() const
{
    return CauseNote::fromJson(QJsonDocument::fromJson(body).object());
}

std::optional<QueueAnswers::Answer> DecisionRow::answer() const
{
    for (const Question question : QueueAnswers::questions) {
        if (subject.section(u' ', 0, 0) == QueueAnswers::nameOf(question))
            return QueueAnswers::Answer{queue, question, subject.section(u' ', 1)};
    }
    return std::nullopt;
}

std::optional<SavedFix> DecisionRow::fix() const
{
    const QJsonObject object = QJsonDocument::fromJson(body).object();
    const auto change = Change::fromJson(object["change"_L1].toString().toUtf8());
    return change ? std::optional(SavedFix{subject, queue, object["cause"_L1].toString(), *change}) : std::nullopt;
}

QSet<quint64> DecisionRow::leftBehind() const
{
    QSet<quint64> ids;
    for (const QJsonArray listed = QJsonDocument::fromJson(body)["messages"_L1].toArray(); const auto &each : listed)
        ids += each.toString().toULongLong(nullptr, messageIdBase);
    return ids;
}

bool DecisionRow::isAboutTheSameAs(const DecisionRow &other) const
{
    return kind == other.kind && queue == other.queue && subject == other.subject;
}

} // namespace dlo
