// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/proxysettings.h"

#include <QGroupBox>
#include <QMap>

class QComboBox;
class QFormLayout;
class QLineEdit;
class QSpinBox;

namespace dlo {

class PlainLabel;

//! The section of the connection form for the proxy and the address map.
class ProxyForm final : public QGroupBox
{
    Q_OBJECT
public:
    explicit ProxyForm(QWidget *parent = nullptr);

    //! See ProxySettings::parse(). An invalid one becomes a problem(), so that it is not silently dropped.
    void setSetting(const QString &setting);
    [[nodiscard]] QString setting() const { return settings().toString(); }
    [[nodiscard]] bool hasLogin() const { return !settings().user.isEmpty(); }
    //! Empty: none was typed.
    [[nodiscard]] Secret password() const;
    void clearPassword();
    //! Shows addressMapOption and removes it from \a options.
    void takeFrom(QMap<QString, QString> &options);
    [[nodiscard]] QMap<QString, QString> options() const;
    //! Appends \a entries to the address map, and gives it the focus.
    void addMapping(const QString &entries);
    //! Why it cannot be used; empty when it can.
    [[nodiscard]] QString problem() const;

Q_SIGNALS:
    void changed();

private:
    [[nodiscard]] ProxySettings settings() const;
    void hostEdited(const QString &text);
    void splitUrl();
    void reflect();

    QFormLayout *m_form;
    QComboBox *m_mode;
    QLineEdit *m_host;
    QSpinBox *m_port;
    QLineEdit *m_user;
    QLineEdit *m_password;
    PlainLabel *m_note;
    QLineEdit *m_addressMap;
    qsizetype m_hostLength = 0;
};

} // namespace dlo
