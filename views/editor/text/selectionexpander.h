// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/json/jsonpointer.h"

#include <QList>
#include <QObject>

namespace dlo {

class TextEditor;

//! Grows the selection of a TextEditor along its JSON: word, string, member, object or array, and so on outwards.
class SelectionExpander final : public QObject
{
public:
    explicit SelectionExpander(TextEditor *editor);

    void expand();
    void shrink(); //!< takes back one expand()

private:
    [[nodiscard]] JsonRange selection() const;
    void select(JsonRange range);

    TextEditor *m_editor;
    QList<JsonRange> m_steps; //!< the last is what is selected, unless the user has selected something else
};

} // namespace dlo
