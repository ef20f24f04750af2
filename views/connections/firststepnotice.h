// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/banner.h"

namespace dlo {

class ConnectionTreePane;

//! Tells a newcomer to practice mode where to begin, until a queue or another connection is selected.
class FirstStepNotice final : public Banner
{
    Q_OBJECT
public:
    FirstStepNotice(ConnectionTreePane &tree, QWidget *parent);

    void suggest(const QString &profileId); //!< the practice connection, which has just been selected

private:
    ConnectionTreePane &m_tree;
    QAction *m_open;
    QString m_profileId;
};

} // namespace dlo
