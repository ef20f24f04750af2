// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonindex.h"

#include <map>
#include <optional>

namespace dlo {

/*! How a document uses white space, so that new tokens can be put into it in the same style: minified, "key": value on
   one line, indented by tabs, CR LF, anything. The style is learned when it is first needed. Refers to the document. */
class JsonLayout
{
public:
    using Token = JsonIndex::Token;

    //! Learns from the first \a sample tokens; the rest of a document is usually like its beginning.
    explicit JsonLayout(const JsonIndex &document, Token sample = 4096);

    //! White space between two tokens of these kinds. \a depth is that of the second one (a bracket counts as outside
    //! of what it brackets).
    [[nodiscard]] QByteArray between(JsonTokenKind left, JsonTokenKind right, int depth);
    //! The tokens of a value with the document's white space; \a depth is that of the value (the root has 0). \a
    //! oneLine keeps line breaks out. Nothing when it would be longer than JsonIndex::maxText.
    [[nodiscard]] std::optional<QByteArray> write(const JsonIndex &source, Token value, int depth, bool oneLine);

    //! The gap (see JsonIndex::gap) beside one of two tokens whose place in \a document is alike; -1: none. \a
    //! leftIndex and \a rightIndex are their numbers in \a document, -1 when they are new.
    [[nodiscard]] static int gapOfNeighbour(const JsonIndex &document, JsonTokenKind left, JsonTokenKind right,
                                            int leftIndex, int rightIndex);

private:
    enum class Place : std::uint8_t
    {
        AfterOpen,
        AfterComma,
        BeforeClose,
        Empty,
        BeforeComma,
        BeforeColon,
        AfterColon
    };
    [[nodiscard]] static Place placeOf(JsonTokenKind left, JsonTokenKind right);
    [[nodiscard]] static bool breaksLines(Place place) { return place <= Place::BeforeClose; }
    void learn();
    void note(Place place, int depth, QByteArrayView gap);

    const JsonIndex &m_document;
    Token m_sample;
    bool m_minified = true;
    std::map<std::pair<Place, int>, QByteArray> m_byDepth; //!< of the places where lines break
    std::map<Place, QByteArray> m_byPlace;
    QByteArray m_lineEnd; //!< empty: nothing is indented
    QByteArray m_indent = "  "; //!< of one level
    bool m_indentKnown = false;
};

} // namespace dlo
