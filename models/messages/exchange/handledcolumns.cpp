// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/exchange/handledcolumns.h"

#include "brokers/capabilities.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

class HandledColumns final : public CsvColumns
{
public:
    explicit HandledColumns(std::shared_ptr<const CsvColumns> others)
        : m_others(std::move(others))
    { }

    [[nodiscard]] QStringList names() const override
    {
        return (m_others ? m_others->names() : QStringList())
            + QStringList{u"state"_s, u"handled by"_s, u"handled at"_s, u"handled reason"_s};
    }

    void add(CsvRow &row, const DeadLetter &letter) const override
    {
        if (m_others)
            m_others->add(row, letter);
        const Handling &handling = letter.handling;
        row.text(stateName(handling.state));
        row.text(handling.who);
        row.time(handling.at > 0 ? std::optional(handling.at) : std::nullopt);
        row.text(handling.reason);
    }

private:
    std::shared_ptr<const CsvColumns> m_others;
};

} // namespace

std::shared_ptr<const CsvColumns> withHandledColumns(const Capabilities &can, std::shared_ptr<const CsvColumns> others)
{
    if (can.settlement != Settlement::MarkHandled)
        return others;
    return std::make_shared<const HandledColumns>(std::move(others));
}

} // namespace dlo
