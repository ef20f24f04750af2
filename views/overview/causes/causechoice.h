// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QComboBox>

namespace dlo {

class CauseListModel;

//! The drop-down that filters the message list to one of its groups. objectName "lettersCause".
class CauseChoice final : public QComboBox
{
    Q_OBJECT
public:
    CauseChoice(const CauseListModel &rows, QWidget *parent);

    //! \a key is empty for all causes. \a label names the cause while it has no row.
    void setCause(const QByteArray &key, const QString &label);

    void showPopup() override;
    void hidePopup() override;

Q_SIGNALS:
    void chosen(const QByteArray &key); //!< by the user; empty for all causes
    void visibilityChanged();

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    class Entries;

    void updateEntries();

    Entries *m_entries;
    QByteArray m_key;
    QString m_label;
};

} // namespace dlo
