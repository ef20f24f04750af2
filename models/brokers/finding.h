// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMap>
#include <QStringList>

#include <cstdint>
#include <span>
#include <vector>

namespace dlo {

//! The most serious first.
enum class FindingLevel : std::uint8_t
{
    Confirm, //!< the action is refused unless the user confirms it
    Warning, //!< something that can cause harm was observed in these messages or this broker
    Note, //!< true of every such action, or could not be checked
};

//! The JSON array of a dry run that lists a finding.
enum class FindingArray : std::uint8_t
{
    Notes,
    Effects, //!< but what a broker's ActionPreview reports is always among the notes
};

//! The declaration of one code. docs/reference/findings.md is generated from these.
struct FindingType
{
    const char *code = nullptr;
    FindingLevel level = FindingLevel::Note;
    bool mayBeNote = false; //!< where the harm cannot occur: see Finding::warnsIf()
    bool risksDelivery = false; //!< as a warning, it is about order, duplicates or loss
    bool isAlwaysShown = false; //!< also as a note, because the user must know it before the run
    FindingArray array = FindingArray::Notes;
    const char *text = nullptr; //!< %Ln is the count, and %1 and %2 are the arguments
    const char *remedy = nullptr; //!< required unless it is a note
    const char *option = nullptr; //!< the remedy on the command line
};

//! Something that a preview has found. Its texts are translated, and may contain any character of a name.
class Finding
{
public:
    using Rows = std::vector<quint32>; //!< of the plan

    Finding(const FindingType &type, qsizetype count = 0, QStringList arguments = {});
    //! About these messages. Leaving them out avoids it.
    [[nodiscard]] static Finding about(const FindingType &type, Rows rows, QStringList arguments = {});
    //! Adds a translated sentence about this case.
    [[nodiscard]] Finding because(const QString &detail) &&;
    //! Makes it a note unless \a isHarmful. Needs FindingType::mayBeNote.
    [[nodiscard]] Finding warnsIf(bool isHarmful) &&;

    [[nodiscard]] const FindingType &type() const { return *m_type; }
    [[nodiscard]] QString code() const { return QString::fromLatin1(m_type->code); }
    [[nodiscard]] FindingLevel level() const { return m_level; }
    [[nodiscard]] bool isNote() const { return m_level == FindingLevel::Note; }
    [[nodiscard]] bool isFolded() const { return isNote() && !m_type->isAlwaysShown; }
    [[nodiscard]] FindingArray array() const { return m_array; }
    void setArray(FindingArray array) { m_array = array; }
    [[nodiscard]] qsizetype count() const { return m_count; } //!< 0: it is not about single messages
    [[nodiscard]] const Rows &rows() const { return m_rows; } //!< in ascending order; may be empty
    [[nodiscard]] QString text() const;
    [[nodiscard]] QString remedy() const; //!< empty for a note

    bool operator==(const Finding &) const = default;

private:
    const FindingType *m_type;
    FindingLevel m_level;
    FindingArray m_array;
    qsizetype m_count;
    QStringList m_arguments;
    QString m_detail;
    Rows m_rows;
};

//! The findings of one preview, the most serious first.
class Findings
{
public:
    void add(Finding finding); //!< unless an equal one is there
    void addIf(bool holds, Finding finding);
    //! Both do nothing if there are no messages.
    void addCount(const FindingType &type, qsizetype count, const QStringList &arguments = {});
    void addRows(const FindingType &type, Finding::Rows rows, const QStringList &arguments = {});
    void remove(const FindingType &type);
    //! Orders each level as \a types are. Other types, such as a broker's, keep their order and come first.
    void sort(std::span<const FindingType *const> types);

    [[nodiscard]] const Finding *find(const FindingType &type) const; //!< the most serious one, or null
    [[nodiscard]] bool contains(const FindingType &type) const { return find(type) != nullptr; }
    [[nodiscard]] bool warnsOf(const FindingType &type) const { return contains(type) && !find(type)->isNote(); }
    [[nodiscard]] qsizetype countOf(const FindingType &type) const; //!< the sum of their counts
    [[nodiscard]] qsizetype warnings() const; //!< all but the notes
    [[nodiscard]] QStringList toConfirm() const; //!< their texts

    [[nodiscard]] auto begin() const { return m_all.cbegin(); }
    [[nodiscard]] auto end() const { return m_all.cend(); }
    [[nodiscard]] qsizetype size() const { return std::ssize(m_all); }

private:
    std::vector<Finding> m_all;
};

//! Lists for the arguments of a finding. Long ones are cut.
namespace namelist {
[[nodiscard]] QString quoted(const QStringList &names);
[[nodiscard]] QString withCounts(const QMap<QString, qsizetype> &counts); //!< "audit (24), search (3)"
[[nodiscard]] QString ofGroups(const QMap<QString, qsizetype> &counts); //!< the same with groupDisplayName()
} // namespace namelist

} // namespace dlo
