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
    Harm, //!< its messages are left out, unless the user allows it: see PlanCheck
    Note, //!< leaves nothing out
};

//! What only a queue's owner knows. See QueueAnswers.
enum class Question : std::uint8_t
{
    None,
    ToleratesRepeats, //!< for each consumer group
    IndependentEvents,
    IgnoresRoutingKey,
    AcceptsPlainText,
};

//! The declaration of one code. `help findings` lists them all.
struct FindingType
{
    const char *code = nullptr;
    FindingLevel level = FindingLevel::Note;
    bool mayBeNote = false; //!< where the harm cannot occur: see Finding::harmsIf()
    Question question = Question::None; //!< whose answer makes it harmless
    bool needsList = false; //!< only a reader of the whole DLQ finds it
    bool isUnchecked = false; //!< it says that a check was not possible
    bool isAlwaysShown = false; //!< also without a remedy, because the user must know it before the run
    const char *text = nullptr; //!< %Ln is the count, and %1 and %2 are the arguments
    const char *remedy = nullptr; //!< required for a harm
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
    //! Makes it a note without a remedy unless \a isHarmful. Needs FindingType::mayBeNote.
    [[nodiscard]] Finding harmsIf(bool isHarmful) &&;
    //! The same for a note: only if \a isObserved does it keep its remedy.
    [[nodiscard]] Finding advisesIf(bool isObserved) &&;
    //! What its FindingType::question is asked about: a queue, and the consumer groups if it is asked for each.
    [[nodiscard]] Finding concerning(const QString &queue, const QStringList &subjects = {}) &&;
    //! The same finding in another numbering of the messages.
    [[nodiscard]] Finding withRows(Rows rows) const;
    //! Takes over the messages of \a other if it says the same about them.
    bool absorb(const Finding &other);

    [[nodiscard]] const FindingType &type() const { return *m_type; }
    [[nodiscard]] QString code() const { return QString::fromLatin1(m_type->code); }
    [[nodiscard]] FindingLevel level() const { return m_level; }
    [[nodiscard]] bool isNote() const { return m_level == FindingLevel::Note; }
    [[nodiscard]] bool isHarm() const { return m_level == FindingLevel::Harm; }
    [[nodiscard]] bool hasRemedy() const { return m_hasRemedy; } //!< true of every harm
    [[nodiscard]] bool isFolded() const { return !m_hasRemedy && !m_type->isAlwaysShown; }
    [[nodiscard]] qsizetype count() const { return m_count; } //!< 0: it is not about single messages
    [[nodiscard]] const Rows &rows() const { return m_rows; } //!< in ascending order; may be empty
    [[nodiscard]] const QString &queue() const { return m_queue; } //!< see concerning()
    [[nodiscard]] const QStringList &subjects() const { return m_subjects; }
    [[nodiscard]] QString text() const;
    [[nodiscard]] QString remedy() const; //!< empty unless hasRemedy()

    bool operator==(const Finding &) const = default;

private:
    const FindingType *m_type;
    FindingLevel m_level;
    bool m_hasRemedy;
    qsizetype m_count;
    QStringList m_arguments;
    QString m_detail;
    Rows m_rows;
    QString m_queue;
    QStringList m_subjects;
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
    //! Orders each level as \a types are. Other types, such as a broker's, keep their order and come first.
    void sort(std::span<const FindingType *const> types);

    [[nodiscard]] const Finding *find(const FindingType &type) const; //!< the most serious one, or null
    [[nodiscard]] bool contains(const FindingType &type) const { return find(type) != nullptr; }
    [[nodiscard]] bool warnsOf(const FindingType &type) const { return contains(type) && find(type)->hasRemedy(); }
    [[nodiscard]] bool hasHarm(const FindingType &type) const { return contains(type) && find(type)->isHarm(); }
    [[nodiscard]] qsizetype countOf(const FindingType &type) const; //!< the sum of their counts
    [[nodiscard]] qsizetype warnings() const; //!< those with a remedy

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
