// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

class QWidget;

namespace dlo {

//! Versions and licences of the program and its libraries; objectName "aboutDialog". Opened with open().
void openAboutDialog(QWidget *window);

} // namespace dlo
