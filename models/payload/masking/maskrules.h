// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"
#include "payload/masking/maskrule.h"

#include <QStringList>

#include <memory>

namespace dlo {

//! What counts as private data. Immutable, cheap to copy; any thread.
class MaskRules
{
public:
    MaskRules() = default;
    //! Entries are trimmed, and empty ones are dropped. An invalid path is kept and hides every payload.
    MaskRules(const QStringList &paths, const QStringList &headers);
    [[nodiscard]] static MaskRules of(const QList<MaskRule> &rules);
    [[nodiscard]] static MaskRules ofIds(const QStringList &ids);
    //! For whatever is handed over: every pattern.
    [[nodiscard]] static MaskRules builtIn();
    //! Finds what still looks private in a masked message: builtIn(), with a rule for each personal field.
    [[nodiscard]] static MaskRules suspicious();
    [[nodiscard]] static bool isValidPath(const QString &path);

    [[nodiscard]] const QList<MaskRule> &list() const { return m_rules; }
    [[nodiscard]] QStringList ids() const;
    [[nodiscard]] QStringList paths() const { return namesOf(MaskRule::Kind::Field); }
    [[nodiscard]] QStringList headers() const { return namesOf(MaskRule::Kind::Header); }
    [[nodiscard]] bool isEmpty() const { return m_rules.isEmpty(); }
    [[nodiscard]] bool masksPayloads() const { return m_paths != nullptr; } //!< it has paths
    [[nodiscard]] bool hasPatterns() const;
    [[nodiscard]] bool masksHeader(const QString &name) const { return ruleForHeader(name).has_value(); }

    [[nodiscard]] std::optional<MaskRule> ruleForHeader(const QString &name) const; //!< ignores case
    //! The rule that hides \a value wherever it stands beside \a name: a pattern, or a path such as "$..email".
    [[nodiscard]] std::optional<MaskRule> ruleForName(QStringView name, QStringView value) const;
    //! The values that the paths select, in any case of their names. Nothing if a path is invalid, ambiguous in this
    //! document or too expensive to evaluate.
    [[nodiscard]] std::optional<std::vector<std::pair<JsonIndex::Token, MaskRule>>> select(
        const JsonIndex &document) const;
    //! For a value without its document: false only if no path can select it, a part of it or one of its parents.
    [[nodiscard]] bool mayMask(const QString &pointer, bool isContainer) const;

    MaskRules operator+(const MaskRules &other) const { return of(m_rules + other.m_rules); }
    bool operator==(const MaskRules &other) const { return m_rules == other.m_rules; }

private:
    struct Paths;
    [[nodiscard]] QStringList namesOf(MaskRule::Kind kind) const;

    QList<MaskRule> m_rules;
    std::shared_ptr<const Paths> m_paths; //!< null without any
    bool m_findsPersonalNames = false;
};

} // namespace dlo
