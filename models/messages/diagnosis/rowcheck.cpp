// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/rowcheck.h"

#include "payload/fields/maskmarker.h"
#include "payload/fields/plainwords.h"
#include "messages/diagnosis/valuecheck.h"

#include <QMultiHash>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A database prints times, fractions and booleans in its own way, and cuts long texts.
bool isPrintedVerbatim(const QString &value)
{
    static const QRegularExpression verbatim(
        uR"(\A(?!true\z|false\z|null\z|[tf]\z|-?\d++\.\d|\d{4}-\d\d-\d\d)[\w@.+-]{1,60}\z)"_s);
    return verbatim.match(value).hasMatch();
}

bool isWholeNumber(const QString &value)
{
    bool isNumber = false;
    std::ignore = value.toLongLong(&isNumber);
    return isNumber;
}

class RowComparison
{
public:
    RowComparison(const QString &error, const JsonIndex &payload)
        : m_error(error)
    {
        static const QRegularExpression insert(uR"((?i)\binsert into [^\s(]++\s*+\(([^()]++)\))"_s);
        for (const QString &column : insert.match(error).captured(1).split(u',', Qt::SkipEmptyParts))
            m_columns += memberNameOf(column);
        for (JsonIndex::Token token = 0; token < payload.count(); ++token) {
            if (!payload.beginsValue(token) || payload.isContainer(token))
                continue;
            const bool isMember = token >= 2 && payload.isName(token - 2);
            m_values.insert(isMember ? memberNameOf(valuecheck::textOf(payload, token - 2)) : QString(),
                            valuecheck::textOf(payload, token));
        }
    }

    [[nodiscard]] bool mayBeAnother() const
    {
        static const QRegularExpression key(uR"(\bKey \((.+?)\)=\((.*?)\) (?:already exists|is not present))"_s);
        static const QRegularExpression entry(
            uR"((?|Duplicate entry '(.*?)' for key|duplicate key value is \((.*?)\)))"_s);
        static const QRegularExpression row(uR"((?s)Failing row contains \((.*?)\)\.(?=\s|\\n|["'\]]|\z))"_s);
        static const QRegularExpression separator(u", |-"_s);
        const bool isOneOfMany = isOneOfSeveralRows();
        if (const auto found = key.match(m_error); found.hasMatch())
            return hasAnotherKey(found.captured(1).split(u", "_s), found.captured(2).split(u", "_s), isOneOfMany);
        if (const auto found = entry.match(m_error); found.hasMatch())
            return isOneOfMany && !has(found.captured(1))
                && !std::ranges::all_of(found.captured(1).split(separator),
                                        [this](const QString &part) { return has(part); });
        // The consumer may have translated one value, such as the name of a state.
        if (const auto found = row.match(m_error); found.hasMatch())
            return columnsNotIn(found.captured(1).split(u", "_s)) >= (isOneOfMany ? 1 : 2);
        return isOneOfMany;
    }

private:
    static QString memberNameOf(QString column)
    {
        return withoutStyle(column.removeIf([](QChar c) { return !c.isLetterOrNumber(); }));
    }

    [[nodiscard]] bool has(const QString &wanted) const
    {
        const bool mayBePart = wanted.size() > 2 && !isWholeNumber(wanted);
        return std::ranges::any_of(m_values, [&](const QString &value) {
            return mayBePart ? value.contains(wanted, Qt::CaseInsensitive)
                             : value.compare(wanted, Qt::CaseInsensitive) == 0;
        });
    }

    //! The statement has several rows, and the payload fills most columns of one.
    [[nodiscard]] bool isOneOfSeveralRows() const
    {
        static const QRegularExpression several(
            uR"((?i)\bvalues\s*+(\((?:[^()']++|'[^']*+'|(?1))*+\))\s*+,\s*+\(|\[parameters: (?:[\[(][{(]|\{\\?'\w+__0\\?':))"_s);
        const auto counts = [this](const auto &accepts) {
            return std::ranges::count_if(m_columns,
                                         [&](const QString &column) { return accepts(m_values.count(column)); });
        };
        return counts([](qsizetype values) { return values > 1; }) == 0
            && counts([](qsizetype values) { return values == 1; }) * 2 > m_columns.size() && m_error.contains(several);
    }

    [[nodiscard]] bool hasAnotherKey(const QStringList &columns, const QStringList &values, bool isOneOfMany) const
    {
        for (qsizetype at = 0; columns.size() == values.size() && at < values.size(); ++at) {
            const QString &rejected = values[at];
            const QStringList own = m_values.values(memberNameOf(columns[at]));
            const auto isComparable = [&rejected](const QString &value) {
                return isPrintedVerbatim(value) && isWholeNumber(value) == isWholeNumber(rejected);
            };
            if (!isPrintedVerbatim(rejected) || own.contains(rejected, Qt::CaseInsensitive))
                continue;
            const bool differs = std::ranges::any_of(own, isComparable);
            if (has(rejected) ? differs && isOneOfMany : differs || isOneOfMany)
                return true;
        }
        return false;
    }

    [[nodiscard]] qsizetype columnsNotIn(const QStringList &row) const
    {
        const auto isAbsent = [&row](const QString &value) {
            return isPrintedVerbatim(value) && std::ranges::none_of(row, [&value](const QString &printed) {
                       return printed.trimmed().compare(value, Qt::CaseInsensitive) == 0
                           || printed.startsWith(value + u'.');
                   });
        };
        return std::ranges::count_if(m_columns, [&](const QString &column) {
            return m_values.contains(column) && std::ranges::all_of(m_values.values(column), isAbsent);
        });
    }

    QString m_error;
    QStringList m_columns; //!< of the quoted INSERT
    QMultiHash<QString, QString> m_values; //!< the scalars of the payload, by their names
};

} // namespace

bool isTestable(const FailureCause &cause)
{
    return cause.kind == ErrorReading::Kind::Validation
        || (cause.kind == ErrorReading::Kind::Other
            && (cause.key.contains(u"constraint", Qt::CaseInsensitive)
                || cause.key.contains(u"duplicate ", Qt::CaseInsensitive)));
}

bool mayBeAboutAnotherRow(const QString &error, const JsonIndex &payload)
{
    const bool quotesRow = error.contains(u")=(") || error.contains(u"insert into", Qt::CaseInsensitive);
    return quotesRow && !error.contains(maskmarker::text) && !payload.text().contains(maskmarker::bytes)
        && RowComparison(error, payload).mayBeAnother();
}

} // namespace dlo
