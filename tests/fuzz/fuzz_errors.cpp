// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fuzzinput.h"

#include "messages/diagnosis/validation/errorreader.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/violationplace.h"
#include "base/json/jsonpointer.h"

// The first line is a payload, and the rest is its error.
int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace dlo;
    const auto bytes = fuzz::view(data, size);
    const qsizetype split = bytes.indexOf('\n') + 1;
    const ErrorReading reading = readError(QString::fromUtf8(bytes.sliced(split)));
    fuzz::require((reading.kind == ErrorReading::Kind::Validation) != reading.violations.empty());
    const DeadLetter letter{.error = QString::fromUtf8(bytes.sliced(split)),
                            .payload = Slice::of(bytes.first(split).toByteArray())};
    const QString key = causeOf(letter, {});
    fuzz::require(!key.isEmpty() && key.toUtf8().size() <= 1000 && key == causeOf(letter, {}));
    fuzz::require(CauseKey::parse(key).title().size() <= 160);
    const auto document = JsonIndex::ofView(bytes.first(split));
    if (!document)
        return 0;
    for (const Violation &violation : reading.violations) {
        for (const QString &pointer : placesOf(violation, *document))
            fuzz::require(jsonpointer::parse(pointer).has_value());
    }
    return 0;
}
