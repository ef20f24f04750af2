// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/notes/decisionmigration.h"

#include "payload/fields/exactstring.h"
#include "messages/diagnosis/cause/causekey.h"
#include "base/json/jsonindex.h"
#include "messages/groups/groupby.h"
#include "messages/groups/causealiases.h"
#include "base/storage/lockedfile.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace dlo::decisionmigration {

namespace {

struct MigrationTexts
{
    Q_DECLARE_TR_FUNCTIONS(MigrationTexts)
};

//! The versioned key or the signature that a note is stored under. Empty if the note has only a part of it.
QString causeNameOf(const NoteId &id)
{
    const QString name = QString::fromUtf8(id.key.mid(1));
    return id.by == GroupBy().id() && causeNoteKey(name) == id.key ? name : QString();
}

//! What a status has made its cause wait for. Empty: nothing.
QString awaitedBy(const QString &status)
{
    if (status == "investigating"_L1)
        return MigrationTexts::tr("the investigation ends", "follows Until");
    if (status == "fix-ready"_L1)
        return MigrationTexts::tr("the fix is released", "follows Until");
    return status == "wont-fix"_L1 ? MigrationTexts::tr("further notice", "follows Until") : QString();
}

void addDecisionRow(DecisionRows &rows, const QString &connection, const NoteId &id, const QJsonObject &stored)
{
    Decision decision = Decision::fromJson(stored);
    if (!decision.unreadable.isEmpty()) // Without a name, it blocks every cause of its queue.
        decision.cause = CauseKey::unversioned(causeNameOf(id));
    DecisionRow row = DecisionRow::of(decision.broker.isEmpty() ? connection : decision.broker, id.queue, decision);
    row.position = std::ssize(rows);
    rows.push_back(std::move(row));
}

void addRowsOfEntry(DecisionRows &rows, const QJsonObject &entry)
{
    const QString connection = entry["connection"_L1].toString();
    const NoteId id{entry["by"_L1].toString(), QByteArray::fromPercentEncoding(entry["key"_L1].toString().toLatin1()),
                    entry["queue"_L1].toString()};
    const QJsonArray decisions = entry["decisions"_L1].toArray();
    for (const auto &decision : decisions)
        addDecisionRow(rows, connection, id, decision.toObject());

    CauseNote note = CauseNote::fromJson(entry);
    const QString status = entry["status"_L1].toString();
    const Decision wait{.cause = CauseKey::unversioned(causeNameOf(id)), .label = awaitedBy(status)};
    if (decisions.isEmpty() && !id.queue.isEmpty() && !note.isUntied && !wait.cause.isEmpty() && !wait.label.isEmpty())
        rows.push_back(DecisionRow::of(connection, id.queue, wait));
    else if (status != "none"_L1)
        note.tag = status;
    if (!note.isEmpty() || (!id.queue.isEmpty() && decisions.isEmpty())) // an empty one hides a note without a queue
        rows.push_back(DecisionRow::of(connection, id, note));
}

std::unexpected<Error> fixesError(const QString &code, const QString &text)
{
    return fail({.kind = ErrorKind::Malformed, .code = code, .serverText = text, .component = Component::Settings});
}

//! The change of a fix must keep its bytes, which rules out QJsonDocument.
class FixesReader
{
public:
    FixesReader(const JsonIndex &index, const QString &file)
        : m_index(index)
        , m_file(file)
    { }

    [[nodiscard]] Result<DecisionRows> rows() const
    {
        const Members members = membersOf(0);
        if (members.contains("version") && m_index.token(members.at("version")).toLongLong() > 1)
            return newer();
        if (textOf(members, "format") != "dead-letter-office/fixes"_L1 || !members.contains("fixes")
            || !m_index.isArray(members.at("fixes")))
            return damaged(0, MigrationTexts::tr("Expected an object with “format”, “version” and an array “fixes”."));
        Result<DecisionRows> result;
        m_index.forEach(members.at("fixes"), [&](Token /*name*/, Token value) {
            if (const auto fix = fixAt(value))
                result->emplace_back(DecisionRow::of(*fix)).position = std::ssize(*result);
            else
                result = fail(fix.error());
            return result.has_value();
        });
        return result;
    }

private:
    using Token = JsonIndex::Token;
    using Members = std::map<QByteArray, Token>;

    [[nodiscard]] std::unexpected<Error> damaged(Token at, const QString &why) const
    {
        return fixesError(u"fixes-damaged"_s, FileFault::at(m_file, m_index.text(), m_index.begin(at), why).sentence());
    }

    [[nodiscard]] std::unexpected<Error> newer() const
    {
        return fixesError(u"fixes-newer"_s,
                          MigrationTexts::tr("%1 needs a newer version of Dead Letter Office.").arg(m_file));
    }

    [[nodiscard]] Members membersOf(Token object) const
    {
        Members members;
        if (m_index.isObject(object)) {
            m_index.forEach(object, [&](Token name, Token value) {
                members.try_emplace(exactstring::unescape(m_index.token(name)), value);
                return true;
            });
        }
        return members;
    }

    [[nodiscard]] std::optional<QString> textOf(const Members &members, const QByteArray &name) const
    {
        const auto found = members.find(name);
        if (found == members.end() || !m_index.isString(found->second))
            return std::nullopt;
        return exactstring::shown(exactstring::unescape(m_index.token(found->second)));
    }

    [[nodiscard]] Result<SavedFix> fixAt(Token object) const
    {
        const Members members = membersOf(object);
        const auto name = textOf(members, "name");
        const auto queue = textOf(members, "queue");
        const auto cause = textOf(members, "cause");
        if (!name || !queue || !cause || !members.contains("change"))
            return damaged(object,
                           MigrationTexts::tr("A fix must have “name”, “queue” and “cause” as strings, and “change”."));
        auto change = Change::fromJson(m_index.value(members.at("change")));
        if (!change && change.error().code == ChangeError::Code::UnknownVersion)
            return newer();
        if (!change)
            return damaged(members.at("change"), MigrationTexts::tr("The change of fix “%1” is invalid.").arg(*name));
        return SavedFix{.name = *name, .queue = *queue, .cause = *cause, .change = *std::move(change)};
    }

    const JsonIndex &m_index;
    const QString &m_file;
};

} // namespace

Result<DecisionRows> readNotes(const QString &path)
{
    const LockedFile file(path, "notes"_L1);
    const auto stored = file.readObject();
    if (!stored)
        return fail(stored.error());
    DecisionRows rows;
    const std::optional<SettingsObject> &document = *stored;
    if (!document)
        return rows;
    for (const auto list : {"notes"_L1, "queueNotes"_L1}) {
        const auto entries = document->list(list);
        if (!entries && (list == "notes"_L1 || document->object().contains(list)))
            return file.unreadable(entries.error());
        for (const QJsonArray array = entries.value_or(QJsonArray()); const auto &entry : array)
            addRowsOfEntry(rows, entry.toObject());
    }
    return rows;
}

Result<DecisionRows> readFixes(const QString &path)
{
    const LockedFile file(path, "fixes"_L1);
    const auto json = file.readJson();
    if (json)
        return json->transform([&path](const JsonIndex &index) { return FixesReader(index, path).rows(); })
            .value_or(DecisionRows());
    auto failure = file.unreadable(json.error());
    if (failure.error().kind == ErrorKind::Malformed)
        failure.error().code = u"fixes-damaged"_s;
    return failure;
}

bool mayHaveSignature(const DecisionRow &row)
{
    if (row.kind == DecisionRow::noteKind) {
        const NoteId id = row.noteId();
        return id.by == GroupBy().id() && !id.key.startsWith(causeNoteKey(CauseKey::versionPrefix));
    }
    if (row.kind != DecisionRow::fixKind && row.kind != DecisionRow::decisionKind)
        return false;
    const QJsonObject body = QJsonDocument::fromJson(row.body).object();
    return row.kind == DecisionRow::fixKind ? !CauseKey::isVersioned(body["cause"_L1].toString())
                                            : body["broker"_L1].toString().isEmpty();
}

} // namespace dlo::decisionmigration
