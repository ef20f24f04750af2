// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMap>
#include <QWidget>

class QFormLayout;
class QLineEdit;

namespace dlo {

class BrokerDescriptor;
class SecretFields;

//! The page of the connection form with the secret command and the secret headers.
class SignInForm final : public QWidget
{
    Q_OBJECT
public:
    explicit SignInForm(QWidget *parent);

    //! Shows the settings that \a broker has. False: it has none.
    bool offerFor(const BrokerDescriptor &broker);
    //! Shows its entries of \a options, and removes them from it.
    void takeFrom(QMap<QString, QString> &options);
    void clearCommand();
    [[nodiscard]] QMap<QString, QString> options() const;
    [[nodiscard]] SecretFields &headerValues() const { return *m_values; }

Q_SIGNALS:
    void changed();

private:
    QFormLayout *addGroup(const QString &title, const QString &explanation);
    QLineEdit *addField(QFormLayout *form, const QString &key, const QString &label, const QString &placeholder);

    QMap<QString, QLineEdit *> m_fields; //!< by option
    QStringList m_offered;
    QStringList m_saved;
    QFormLayout *m_command = nullptr;
    QFormLayout *m_headers = nullptr;
    SecretFields *m_values = nullptr;
};

} // namespace dlo
