// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fuzzinput.h"

#include "base/json/jsonmend.h"
#include "base/json/jsontext.h"

#include <ranges>

int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace dlo;
    using Verdict = jsonmend::Inspection::Verdict;
    const QByteArrayView text = fuzz::view(data, size);
    const auto found = jsonmend::inspect(text);
    fuzz::require((found.verdict == Verdict::Valid) == jsontext::validate(text).has_value());
    fuzz::require(found.offset <= text.size());
    if (found.verdict != Verdict::Mendable) {
        for (int defect = 0; defect <= int(JsonDefect::Padding); ++defect)
            fuzz::require(!jsonmend::mend(text, JsonDefect(defect)));
        return 0;
    }
    const auto mendAll = [text](const auto &defects) {
        QByteArray mended = text.toByteArray();
        for (const JsonDefect defect : defects)
            mended = jsonmend::mend(mended, defect).value_or(QByteArray());
        return mended;
    };
    const QByteArray mended = mendAll(found.defects);
    fuzz::require(jsontext::validate(mended) && mended == mendAll(std::views::reverse(found.defects)));
    return 0;
}
