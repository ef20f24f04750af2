// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QDialog>

class QLineEdit;
class QPushButton;

namespace dlo {

class PlainLabel;
class SearchMemory;

/*! Asks for the name of a saved filter. A name that another one has is asked about before it is replaced; when a filter
   is renamed it is refused. It does not block the window, and deletes itself when closed. objectName
   "filterNameDialog". */
class FilterNameDialog final : public QDialog
{
    Q_OBJECT
public:
    //! \a present: the name of the filter that is renamed; empty: one is saved.
    FilterNameDialog(const SearchMemory &memory, const QString &present, QWidget *parent);

Q_SIGNALS:
    void named(const QString &name); //!< can be saved, or renamed to

private:
    void build();
    void reflect();
    void choose();
    [[nodiscard]] QString name() const;
    [[nodiscard]] bool isTaken() const;

    const SearchMemory &m_memory;
    QString m_present;
    QString m_askedAbout; //!< a name that another filter has
    QLineEdit *m_name;
    PlainLabel *m_note;
    QPushButton *m_save;
    QPushButton *m_cancel;
};

} // namespace dlo
