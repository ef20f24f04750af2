// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/editor/text/matchfinder.h"

namespace dlo {

class TextEditor;

/*! Find and replace over the whole text of a TextEditor. Plain searches of short texts are done at once; expressions
   (which can take long on any text) and long texts on a worker, whose late answers are dropped; what was asked for
   meanwhile is done when they are there. Matches are marked where they can be seen. */
class Finder : public MatchFinder
{
    Q_OBJECT
public:
    explicit Finder(TextEditor *editor);

    //! Replaces the match that is selected and goes to the next; when none is, only goes there.
    void replaceOne(const QString &replacement);
    void replaceAll(const QString &replacement); //!< one step for undo; replaced() tells when it is done

Q_SIGNALS:
    void replaced(qsizetype matches, textsearch::Stop stop);

private:
    [[nodiscard]] TextMatch selection() const override;
    void select(const TextMatch &match) override;
    void start() override;
    void mark() override;
    void replaceIn(const QString &text, const QString &replacement);
    void apply(const textsearch::Replaced &result);

    TextEditor *m_editor;
    QString m_replacement;
    std::optional<quint64> m_replacesIn; //!< the generation that replaceAll() started
    std::optional<quint64> m_waitsIn; //!< the generation that waits for the text
};

} // namespace dlo
