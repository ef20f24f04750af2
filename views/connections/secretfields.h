// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/signin/namedsecrets.h"

#include <QObject>

class QFormLayout;
class QLineEdit;

namespace dlo {

//! Password rows at the end of a form, one for each named secret. A field's objectName is "secret.<name>".
class SecretFields final : public QObject
{
    Q_OBJECT
public:
    //! In the tab order, the rows follow \a previous.
    SecretFields(QFormLayout *form, QWidget *previous);

    //! Which rows there are. Those in \a saved may be left empty.
    void setNames(const QStringList &names, const QStringList &saved);
    //! Replaces what was entered, also for rows that are added later.
    void setValues(const NamedSecrets &values);
    [[nodiscard]] NamedSecrets entered() const;
    //! The names of the rows whose secret is entered or saved.
    [[nodiscard]] QStringList available() const;
    [[nodiscard]] QString problem() const; //!< empty: none

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] static QString captionOf(const QString &name);
    void rebuild();

    QFormLayout *m_form;
    QWidget *m_previous;
    QStringList m_names;
    QStringList m_saved;
    NamedSecrets m_values;
    QList<QLineEdit *> m_fields; //!< in the order of m_names
};

} // namespace dlo
