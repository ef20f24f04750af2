// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/maskrules.h"

#include "payload/fields/exactstring.h"
#include "payload/fields/fieldpath.h"
#include "payload/fields/maskmarker.h"
#include "payload/fields/work.h"
#include "payload/masking/privatedata.h"

using namespace Qt::StringLiterals;

namespace dlo {

struct MaskRules::Paths
{
    struct Path
    {
        MaskRule rule;
        FieldPath exact;
        FieldPath lowerCase;
    };
    std::vector<Path> all;
    QHash<QString, MaskRule> anywhere; //!< those like "$..email", by their normalised name
    bool isValid = true;

    void add(const MaskRule &rule)
    {
        auto path = FieldPath::parse(rule.name);
        if (path && path->segments().size() == 1 && !rule.name.startsWith(u'/')) // one word, at any depth
            path = FieldPath::parse(u"$..['%1']"_s.arg(rule.name));
        isValid = isValid && path;
        if (!path)
            return;
        all.push_back(
            {rule, *path, FieldPath::parse(QString::fromUtf8(path->text().toUtf8().toLower())).value_or(*path)});
        if (!path->text().startsWith("$.."_L1) || path->query()->segments.size() != 1)
            return;
        for (const jsonpath::Selector &selector : path->query()->segments.front().selectors) {
            if (const QString name = privatedata::normalised(QString::fromUtf8(selector.name)); !name.isEmpty())
                anywhere.insert(name, rule);
        }
    }
};

MaskRules::MaskRules(const QStringList &paths, const QStringList &headers)
{
    QList<MaskRule> rules;
    for (const QString &path : paths) {
        const MaskRule rule = MaskRule::ofId(path.trimmed());
        rules.append(rule.isPattern() ? MaskRule{MaskRule::Kind::Field, path.trimmed()} : rule);
    }
    for (const QString &header : headers)
        rules.append({MaskRule::Kind::Header, header.trimmed()});
    *this = of(rules);
}

MaskRules MaskRules::of(const QList<MaskRule> &rules)
{
    MaskRules result;
    const auto paths = std::make_shared<Paths>();
    for (const MaskRule &rule : rules) {
        if (result.m_rules.contains(rule) || (!rule.isPattern() && rule.name.isEmpty()))
            continue;
        result.m_rules.append(rule);
        if (rule.kind == MaskRule::Kind::Field) {
            paths->add(rule);
            result.m_paths = paths;
        }
    }
    return result;
}

MaskRules MaskRules::ofIds(const QStringList &ids)
{
    QList<MaskRule> rules;
    std::ranges::transform(ids, std::back_inserter(rules), MaskRule::ofId);
    return of(rules);
}

MaskRules MaskRules::builtIn()
{
    using enum MaskRule::Kind;
    return of({{Email}, {Card}, {Secret}, {Phone}, {Iban}, {IpAddress}, {Personal}});
}

MaskRules MaskRules::suspicious()
{
    MaskRules rules = builtIn();
    rules.m_rules.removeOne({MaskRule::Kind::Personal});
    rules.m_findsPersonalNames = true;
    return rules;
}

bool MaskRules::isValidPath(const QString &path)
{
    return FieldPath::parse(path).has_value();
}

QStringList MaskRules::ids() const
{
    QStringList ids;
    std::ranges::transform(m_rules, std::back_inserter(ids), &MaskRule::id);
    return ids;
}

QStringList MaskRules::namesOf(MaskRule::Kind kind) const
{
    QStringList names;
    for (const MaskRule &rule : m_rules) {
        if (rule.kind == kind)
            names.append(rule.name);
    }
    return names;
}

bool MaskRules::hasPatterns() const
{
    return std::ranges::any_of(m_rules, &MaskRule::isPattern);
}

std::optional<MaskRule> MaskRules::ruleForHeader(const QString &name) const
{
    for (const MaskRule &rule : m_rules) {
        if (rule.kind == MaskRule::Kind::Header && rule.name.compare(name.trimmed(), Qt::CaseInsensitive) == 0)
            return rule;
    }
    return std::nullopt;
}

std::optional<MaskRule> MaskRules::ruleForName(QStringView name, QStringView value) const
{
    if (privatedata::isPlaceholder(value) || (value.startsWith(u'*') && maskmarker::isMarker(value.toString())))
        return std::nullopt;
    const QString key = privatedata::normalised(name);
    if (m_paths && m_paths->anywhere.contains(key))
        return m_paths->anywhere.value(key);
    for (const MaskRule &rule : m_rules) {
        if (privatedata::isNamed(rule.kind, key, value))
            return rule;
    }
    if (!m_findsPersonalNames || key.isEmpty() || !privatedata::looksPersonal(key, value))
        return std::nullopt;
    static const QRegularExpression word(uR"(\A[A-Za-z_]\w*\z)"_s);
    return MaskRule{MaskRule::Kind::Field,
                    name.contains(word) ? name.toString()
                                        : u"$..[%1]"_s.arg(QString::fromUtf8(exactstring::quoted(name.toUtf8())))};
}

std::optional<std::vector<std::pair<JsonIndex::Token, MaskRule>>> MaskRules::select(const JsonIndex &document) const
{
    std::vector<std::pair<JsonIndex::Token, MaskRule>> selected;
    if (!m_paths)
        return selected;
    const auto lowerCase = JsonIndex::of(document.text().toLower()); // has the same tokens
    if (!m_paths->isValid || !lowerCase)
        return std::nullopt;
    // In proportion to the payload, because small ones are masked while their rows are painted.
    const qint64 steps = std::min(Work::most, FieldPath::workForOne + 100 * qint64(document.text().size()));
    for (const Paths::Path &path : m_paths->all) {
        auto values = path.lowerCase.select(*lowerCase, steps);
        const auto exact = path.exact.select(document, steps);
        if (!exact)
            return std::nullopt;
        for (const auto &tokens : {*exact, std::move(values).value_or(FieldPath::Tokens())}) {
            for (const JsonIndex::Token token : tokens)
                selected.emplace_back(token, path.rule);
        }
    }
    return selected;
}

bool MaskRules::mayMask(const QString &pointer, bool isContainer) const
{
    if (!m_paths)
        return false;
    const auto segments = pointerpath::parse(pointer.toUtf8().toLower());
    if (!m_paths->isValid || !segments
        || m_paths->anywhere.contains(privatedata::normalised(pointer.section(u'/', -1))))
        return true;
    // A query selects only values whose pointers contain all of its names.
    const auto isPossible = [&](const jsonpath::Segment &step) {
        return std::ranges::any_of(step.selectors, [&](const jsonpath::Selector &selector) {
            return selector.kind != jsonpath::Selector::Kind::Name || std::ranges::contains(*segments, selector.name);
        });
    };
    return std::ranges::any_of(m_paths->all, [&](const Paths::Path &path) {
        if (const auto *query = path.lowerCase.query())
            return isContainer || std::ranges::all_of(query->segments, isPossible);
        const auto fits = [](const QByteArray &rule, const QByteArray &own) { return own == rule || own == "*"; };
        const auto [inRule, inPointer] = std::ranges::mismatch(path.lowerCase.segments(), *segments, fits);
        return inRule == path.lowerCase.segments().end() || inPointer == segments->end();
    });
}

} // namespace dlo
