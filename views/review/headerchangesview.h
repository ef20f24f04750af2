// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/headerrules.h"

#include <QWidget>

#include <vector>

namespace dlo {

//! What a push does to the headers of a letter, line by line: what was added, changed, moved and removed, and what
//! stays behind.
class HeaderChangesView : public QWidget
{
    Q_OBJECT
public:
    HeaderChangesView(const std::vector<Header> &own, const std::vector<Header> &sent, const HeaderRules &rules,
                      QWidget *parent);
};

} // namespace dlo
