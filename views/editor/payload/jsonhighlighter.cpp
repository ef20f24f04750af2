// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/jsonhighlighter.h"

#include "views/editor/text/hiddencharacters.h"

#include <KSyntaxHighlighting/Definition>
#include <KSyntaxHighlighting/Repository>
#include <KSyntaxHighlighting/Theme>

#include <QCoreApplication>
#include <QPalette>
#include <QPointer>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Shared by all editors, because loading it parses the index of every syntax definition and all themes.
KSyntaxHighlighting::Repository &syntaxRepository()
{
    static QPointer<KSyntaxHighlighting::Repository> repository;
    if (!repository) {
        repository = new KSyntaxHighlighting::Repository;
        repository->setParent(QCoreApplication::instance());
    }
    return *repository;
}

} // namespace

JsonHighlighter::JsonHighlighter()
    : KSyntaxHighlighting::SyntaxHighlighter(static_cast<QObject *>(nullptr))
{ }

void JsonHighlighter::setPalette(const QPalette &palette)
{
    // Not the default of the palette: of Breeze some colours are hard to read (2.8 to 1 in the dark).
    const bool dark = palette.color(QPalette::Base).lightness() < 128;
    const auto preferred = syntaxRepository().theme(dark ? u"Tokyo Night"_s : u"Tokyo Night Light"_s);
    setTheme(preferred.isValid() ? preferred : syntaxRepository().themeForPalette(palette));
    if (document())
        rehighlight();
}

void JsonHighlighter::colourAsJson()
{
    setDefinition(syntaxRepository().definitionForName(u"Payload JSON"_s));
}

void JsonHighlighter::highlightBlock(const QString &text)
{
    KSyntaxHighlighting::SyntaxHighlighter::highlightBlock(text);
    if (!m_hidden)
        return;
    for (const auto &run : HiddenCharacters::runs(text)) {
        if (run.from == 0)
            continue; // nothing before it that could be spaced
        // Hidden characters have no width that could be made larger: the one before them has.
        const bool pair = run.from > 1 && text.at(run.from - 1).isLowSurrogate();
        const auto at = int(run.from) - (pair ? 2 : 1);
        auto spaced = format(at);
        spaced.setFontLetterSpacingType(QFont::AbsoluteSpacing);
        spaced.setFontLetterSpacing(m_hidden->width(run));
        setFormat(at, pair ? 2 : 1, spaced);
    }
}

} // namespace dlo
