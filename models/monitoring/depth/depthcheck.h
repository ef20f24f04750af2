// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthsurvey.h"

namespace dlo {

//! The exit codes of a monitoring plugin.
enum class CheckStatus : std::uint8_t
{
    Ok = 0,
    Warning = 1,
    Critical = 2,
    Unknown = 3,
};

//! Critical outranks Unknown, so that a mistyped name does not silence the alarm of another DLQ.
[[nodiscard]] constexpr int severityOf(CheckStatus status)
{
    return status == CheckStatus::Critical ? int(CheckStatus::Unknown) + 1 : int(status);
}

//! A threshold in the range format of the Monitoring Plugins, "[@][START:][END]". "10" alerts above 10.
struct CheckRange
{
    std::optional<qint64> start = 0; //!< empty: "~", no lower end
    std::optional<qint64> end = std::nullopt;
    bool alertsInside = false;

    [[nodiscard]] static std::optional<CheckRange> parse(const QString &text);
    [[nodiscard]] bool alerts(qint64 value) const;
    [[nodiscard]] QString toString() const;
};

//! Thresholds that apply to each DLQ separately.
struct DepthCheck
{
    std::optional<CheckRange> warning = std::nullopt;
    std::optional<CheckRange> critical = std::nullopt;

    [[nodiscard]] CheckStatus statusOf(const SurveyedDepth &depth) const;
    //! Drops the queues of uncertain role that would be OK as DLQs too.
    void dropHarmless(std::vector<SurveyedDepth> &depths) const;
    //! Unknown if there are none.
    [[nodiscard]] CheckStatus statusOf(const std::vector<SurveyedDepth> &depths) const;
};

} // namespace dlo
