// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMap>
#include <QWidget>

class QPlainTextEdit;

namespace dlo {

//! The page of the connection form with its link templates.
class LinkTemplatesForm : public QWidget
{
    Q_OBJECT
public:
    explicit LinkTemplatesForm(QWidget *parent);

    //! Shows its entry of \a options, and removes it from them.
    void takeFrom(QMap<QString, QString> &options);
    [[nodiscard]] QMap<QString, QString> options() const;
    [[nodiscard]] QString problem() const; //!< empty: none

Q_SIGNALS:
    void changed();

private:
    QPlainTextEdit *m_text;
};

} // namespace dlo
