// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

class QLocale;

namespace dlo::language {

/*! Makes tr() choose between "1 message" and "2 messages" for "%Ln message(s)". Needs the application object and
   dlo_translations. Pass it to qAddPreRoutine(), so that it is installed first and other languages take precedence. */
void installEnglishPlurals();

//! Installs Qt's translation and ours for \a locale, where they exist. Call it before the first widget is created.
void install(const QLocale &locale);

} // namespace dlo::language
