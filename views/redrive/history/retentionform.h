// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QPointer>
#include <QWidget>

class QCheckBox;
class QSpinBox;

namespace dlo {

class TrashKeeper;

//! Edits the retention of the trash in the preferences. Uses the mnemonics O and E. objectName "retentionForm".
class RetentionForm final : public QWidget
{
    Q_OBJECT
public:
    RetentionForm(TrashKeeper &keeper, QWidget *parent);

    //! Stores the limits if they changed. Messages beyond them are deleted at once.
    void apply();

private:
    QPointer<TrashKeeper> m_keeper;
    QCheckBox *m_byAge;
    QSpinBox *m_days;
    QCheckBox *m_bySize;
    QSpinBox *m_size; //!< MiB
};

} // namespace dlo
