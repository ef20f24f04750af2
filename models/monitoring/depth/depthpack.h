// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/keptpoint.h"

#include <QByteArray>

#include <optional>
#include <vector>

/*! How readings and points lie in the file: numbers of as many bytes as they need, each as the difference to the one
   before it. A sample takes four bytes or five, a rolled-up point about twelve. Pure. What is not of this form gives
   nothing. */
namespace dlo::depthpack {

//! One sample of a reading, with the number of its series in the file in place of its key.
struct NumberedSample
{
    qint64 series = 0;
    DepthSample sample = {}; //!< its key is left empty
};

//! In order of the series' numbers.
[[nodiscard]] QByteArray packReading(const std::vector<NumberedSample> &samples, EpochMs at);
[[nodiscard]] std::optional<std::vector<NumberedSample>> unpackReading(const QByteArray &bytes, EpochMs at);

//! In order of time. \a begin: of the row that they lie in.
[[nodiscard]] QByteArray packPoints(const KeptPoints &points, EpochMs begin);
[[nodiscard]] std::optional<KeptPoints> unpackPoints(const QByteArray &bytes, EpochMs begin);

} // namespace dlo::depthpack
