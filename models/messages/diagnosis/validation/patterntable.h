// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/validation/violation.h"

#include <QRegularExpression>

#include <array>
#include <mutex>
#include <span>
#include <vector>

namespace dlo::validation {

constexpr size_t mostViolations = 50;

//! What a pattern can capture. Its group has the same name in lower case, and may occur in several alternatives.
enum class Part : std::uint8_t
{
    Words, //!< the validator's message
    Code, //!< the name of the rule
    Path,
    Field, //!< a path that may lack its outer names
    Names, //!< a list of missing or unknown members
    Owner,
    Type, //!< the name of the expected type or format
    Actual,
    Layout, //!< of a date
    Value, //!< as it is
    Literal, //!< the value in the syntax of a programming language
    Allowed,
    Limit,
    Min,
    Max,
    Size, //!< what was compared with Min and Max
    Line,
    Column
};

struct ErrorPattern
{
    /*! Lower-case literals of two or more characters, separated by '|'. The expression runs only if one of them
       begins a word outside quotes, which is fast and keeps rejected values from being read as errors. */
    QStringView gates;
    //! Ignores case, and '.' matches line breaks. patterntable.cpp lists the abbreviations that begin with '%'.
    QStringView expression;
    Violation::Rule rule = Violation::Rule::Invalid;
    QStringView type = {}; //!< used if the expression captures none
};

//! Refers to the text that was searched.
struct PatternMatch
{
    const ErrorPattern *pattern = nullptr;
    qsizetype begin = 0;
    qsizetype end = 0;
    std::array<QStringView, size_t(Part::Column) + 1> parts = {};

    [[nodiscard]] QStringView operator[](Part part) const { return parts[size_t(part)]; }
    [[nodiscard]] bool has(Part part) const { return !(*this)[part].isNull(); }
};

//! Searches a text for many patterns in one pass. Each is compiled when it is first needed. Any thread.
class PatternTable
{
public:
    //! \a patterns must outlive the table.
    explicit PatternTable(std::span<const ErrorPattern> patterns);

    //! The matches of the first pattern that has any.
    [[nodiscard]] std::vector<PatternMatch> matchFirst(QStringView text) const;
    //! The matches of all patterns, from left to right and then in the table's order. They may overlap.
    [[nodiscard]] std::vector<PatternMatch> matchAll(QStringView text) const;
    //! The expressions that do not compile.
    [[nodiscard]] QStringList invalidPatterns() const;

private:
    struct Gate
    {
        QStringView literal;
        size_t row;
    };
    struct Compiled
    {
        std::once_flag once;
        QRegularExpression expression;
        std::vector<Part> groups;
    };

    [[nodiscard]] std::vector<size_t> candidates(QStringView text) const;
    [[nodiscard]] const Compiled &compiled(size_t row) const;
    void addMatches(size_t row, QStringView text, std::vector<PatternMatch> &matches) const;

    std::span<const ErrorPattern> m_patterns;
    std::array<std::vector<Gate>, 1024> m_gates; //!< by their first two characters
    std::vector<size_t> m_ungated;
    mutable std::vector<Compiled> m_compiled;
};

} // namespace dlo::validation
