// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fuzzinput.h"

#include "messages/exchange/letterline.h"
#include "messages/exchange/lettersreader.h"
#include "base/json/jsontext.h"

#include <QBuffer>

namespace {

//! Lines longer than this are tried as lines that are too long.
constexpr qsizetype longestLine = qsizetype(64) * 1024;

void tryLetter(const dlo::ReadLetter &read)
{
    using namespace dlo;
    const auto line = letterline::write(read.letter);
    fuzz::require(!line.contains('\n') && line.isValidUtf8());
    const auto again = letterline::read(line);
    fuzz::require(again.has_value());
    fuzz::require(again->letter.payload.isPresent() == read.letter.payload.isPresent());
    fuzz::require(again->letter.payload.view() == read.letter.payload.view());
    fuzz::require(again->letter.headers == read.letter.headers);
    fuzz::require(letterline::write(again->letter) == line);
}

void tryFile(QByteArray bytes, std::optional<dlo::ImportFormat> format)
{
    using namespace dlo;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::ReadOnly);
    LettersReader reader(buffer, format, longestLine);
    const auto kind = reader.format().kind;
    qint64 line = 1;
    while (const auto item = reader.next()) {
        const auto *letter = std::get_if<ReadLetter>(&*item);
        if (letter)
            tryLetter(*letter);
        if (letter && (kind == ImportFormat::Kind::PayloadLines || kind == ImportFormat::Kind::PayloadArray))
            fuzz::require(jsontext::validate(letter->letter.payload.view()).has_value());
        const auto at = letter ? letter->line : std::get<FileFault>(*item).line;
        fuzz::require(at >= line);
        line = at;
    }
    fuzz::require(!reader.fault() || !reader.fault()->where.reason().isEmpty());
}

} // namespace

//! The input is a file in each import format, and the same bytes are one line.
int LLVMFuzzerTestOneInput(const std::uint8_t *data, std::size_t size)
{
    using namespace dlo;
    auto bytes = fuzz::view(data, size).toByteArray();
    if (const auto letter = letterline::read(bytes))
        tryLetter(*letter);
    if (const auto head = letterline::readHead(bytes))
        fuzz::require(letterline::readHead(letterline::writeHead(*head)) == *head);

    tryFile(bytes, std::nullopt);
    for (const ImportFormat &format : ImportFormat::all())
        tryFile(bytes, format);
    return 0;
}
