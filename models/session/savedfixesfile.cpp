// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/savedfixesfile.h"

#include "content/exactstring.h"
#include "json/jsonindex.h"
#include "storage/lockedfile.h"
#include "core/errorcode.h"

#include <QSet>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr QByteArrayView fixesFormat("dead-letter-office/fixes");
constexpr auto fixesName = "fixes"_L1;
constexpr int fixesVersion = 1;
constexpr std::chrono::seconds fixesLockWait{5};

std::unexpected<Error> fixesError(ErrorKind kind, const QString &code, const QString &text = {})
{
    return fail({.kind = kind, .code = code, .serverText = text, .component = Component::Settings});
}

//! Reads all of a file or nothing: whatever it passed over would be lost at the next write.
class FixesReader
{
    Q_DECLARE_TR_FUNCTIONS(FixesReader)
public:
    FixesReader(const JsonIndex &index, const QString &file)
        : m_index(index)
        , m_file(file)
    { }

    [[nodiscard]] Result<SavedFixesFile::Fixes> fixes() const
    {
        const Members members = membersOf(0);
        const QString expected = tr("Expected an object with only “format”, “version” and an array “fixes”.");
        if (textOf(members, "format") != QString::fromLatin1(fixesFormat) || !members.contains("version"))
            return damaged(0, expected);
        const qlonglong version = m_index.token(members.at("version")).toLongLong();
        if (version > fixesVersion)
            return newer();
        if (version < 1)
            return damaged(members.at("version"), tr("Expected a “version” number."));
        if (members.size() != 3 || !members.contains("fixes") || !m_index.isArray(members.at("fixes")))
            return damaged(0, expected);
        Result<SavedFixesFile::Fixes> result;
        QSet<QString> names;
        m_index.forEach(members.at("fixes"), [&](Token /*name*/, Token value) {
            auto fix = fixAt(value);
            if (!fix || names.contains(fix->name)) {
                result = fix ? damaged(value, tr("An earlier fix has the same name.")) : fail(fix.error());
                return false;
            }
            names.insert(fix->name);
            result->push_back(*std::move(fix));
            return true;
        });
        return result;
    }

private:
    using Token = JsonIndex::Token;
    using Members = std::map<QByteArray, Token>;

    [[nodiscard]] std::unexpected<Error> damaged(Token at, const QString &why) const
    {
        return fixesError(ErrorKind::Malformed, codeName(ErrorCode::FixesDamaged),
                          FileFault::at(m_file, m_index.text(), m_index.begin(at), why).sentence());
    }

    [[nodiscard]] std::unexpected<Error> newer() const
    {
        return fixesError(ErrorKind::Malformed, codeName(ErrorCode::FixesNewer), m_file);
    }

    //! Empty for anything but an object with distinct names.
    [[nodiscard]] Members membersOf(Token object) const
    {
        Members members;
        bool distinct = m_index.isObject(object);
        if (distinct) {
            m_index.forEach(object, [&](Token name, Token value) {
                distinct = members.try_emplace(exactstring::unescape(m_index.token(name)), value).second;
                return distinct;
            });
        }
        return distinct ? members : Members();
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
        if (!name || !queue || !cause || !members.contains("change") || members.size() != 4)
            return damaged(object, tr("A fix must have only “name”, “queue” and “cause” as strings, and “change”."));
        auto change = Change::fromJson(m_index.value(members.at("change")));
        if (!change && change.error().code == ChangeError::Code::UnknownVersion)
            return newer();
        if (!change)
            return damaged(members.at("change"), tr("The change of fix “%1” is invalid.").arg(*name));
        return SavedFix{.name = *name, .queue = *queue, .cause = *cause, .change = *std::move(change)};
    }

    const JsonIndex &m_index;
    const QString &m_file;
};

QByteArray fixesText(const SavedFixesFile::Fixes &fixes)
{
    const auto quoted = [](const QString &text) { return exactstring::quoted(text.toUtf8()); };
    QByteArray text = "{\n  \"format\": " + exactstring::quoted(fixesFormat)
        + ",\n  \"version\": " + QByteArray::number(fixesVersion) + ",\n  \"fixes\": [";
    for (const SavedFix &fix : fixes) {
        text += &fix == &fixes.front() ? "\n" : ",\n";
        text += "    {\n      \"name\": " + quoted(fix.name);
        text += ",\n      \"queue\": " + quoted(fix.queue);
        text += ",\n      \"cause\": " + quoted(fix.cause);
        text += ",\n      \"change\": " + fix.change.toJson() + "\n    }";
    }
    return text + "\n  ]\n}\n";
}

Result<QString> validFixName(const QString &typed)
{
    QString name = typed.trimmed();
    if (name.isEmpty() || name.size() > SavedFix::longestName || !name.isValidUtf16())
        return fixesError(ErrorKind::Rejected, codeName(ErrorCode::FixNameInvalid));
    return name;
}

} // namespace

SavedFixesFile::SavedFixesFile(QString file)
    : m_file(std::move(file))
{ }

Result<SavedFixesFile::Fixes> SavedFixesFile::read() const
{
    const LockedFile file(m_file, fixesName);
    const auto json = file.readJson(largest);
    if (json)
        return *json ? FixesReader(**json, m_file).fixes() : Fixes();
    if (json.error().cause == FileFault::Cause::TooLarge)
        return fixesError(ErrorKind::TooLarge, codeName(ErrorCode::FixesTooLarge), json.error().sentence());
    auto failure = file.unreadable(json.error());
    if (failure.error().kind == ErrorKind::Malformed)
        failure.error().code = codeName(ErrorCode::FixesDamaged);
    return failure;
}

template <typename Edit>
Result<SavedFixesFile::Fixes> SavedFixesFile::update(Edit edit) const
{
    LockedFile file(m_file, fixesName);
    if (const auto locked = file.lock(fixesLockWait); !locked)
        return file.isLockedByOther()
            ? fixesError(ErrorKind::Unavailable, codeName(ErrorCode::FixesLocked), locked.error().serverText)
            : fail(locked.error());
    auto fixes = read();
    if (!fixes)
        return fixes;
    if (const Result<void> edited = edit(*fixes); !edited)
        return fail(edited.error());
    const QByteArray bytes = fixesText(*fixes);
    if (bytes.size() > largest)
        return fixesError(ErrorKind::TooLarge, codeName(ErrorCode::FixesTooLarge));
    if (const auto saved = file.write(bytes, FileAccess::Owner); !saved)
        return fail(saved.error());
    return fixes;
}

Result<SavedFixesFile::Fixes> SavedFixesFile::save(SavedFix fix, SaveFixOptions options) const
{
    const auto name = validFixName(fix.name);
    if (!name)
        return fail(name.error());
    if (fix.change.specification().decrypted && !options.decrypted)
        return fixesError(ErrorKind::Rejected, codeName(ErrorCode::FixDecrypted));
    fix.name = *name;
    return update([&](Fixes &fixes) -> Result<void> {
        const auto replaced = std::erase_if(fixes, [&](const SavedFix &other) { return other.name == *name; });
        if (replaced > 0 && !options.replace)
            return fixesError(ErrorKind::Conflict, codeName(ErrorCode::FixNameTaken));
        fixes.push_back(std::move(fix));
        return {};
    });
}

Result<SavedFixesFile::Fixes> SavedFixesFile::remove(const QString &name) const
{
    return update([&](Fixes &fixes) -> Result<void> {
        if (std::erase_if(fixes, [&](const SavedFix &fix) { return fix.name == name; }) == 0)
            return fixesError(ErrorKind::NotFound, codeName(ErrorCode::FixNotFound));
        return {};
    });
}

} // namespace dlo
