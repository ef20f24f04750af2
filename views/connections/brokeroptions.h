// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMap>
#include <QString>
#include <QWidget>

class QCheckBox;
class QFormLayout;
class QLineEdit;
class QPlainTextEdit;

namespace dlo {

class PlainLabel;

/*! The fields that only one kind of broker has (BrokerEndpoint::options): region and profile of Amazon SQS; for EZGH
   Cloud what may be done although nobody documented it, and other paths and names. Both take queues for
   when these cannot be listed. Nothing for the others. */
class BrokerOptions final : public QWidget
{
    Q_OBJECT
public:
    using Options = QMap<QString, QString>;

    explicit BrokerOptions(QWidget *parent = nullptr);

    void setKind(const QString &kind);
    //! The profile field says something only of the credential that comes from this computer.
    void setAmbient(bool ambient);
    void setOptions(const Options &options);
    //! As typed, for the kind that is set.
    [[nodiscard]] Options options() const;
    //! Why they cannot be used; empty when they can.
    [[nodiscard]] QString problem() const;
    //! Where this kind is reached when no URL is typed; empty: it has to be typed.
    [[nodiscard]] QString usualUrl() const;
    void focusQueues();

Q_SIGNALS:
    void changed();

private:
    void buildSqs();
    void buildEzgh();

    QString m_kind;
    QWidget *m_sqs;
    QFormLayout *m_sqsForm = nullptr;
    QLineEdit *m_region;
    QLineEdit *m_awsProfile;
    QString m_account; //!< that the connection is bound to
    PlainLabel *m_accountText;
    QCheckBox *m_rebind;
    QLineEdit *m_queueNames;
    QWidget *m_ezgh;
    QLineEdit *m_queueIds;
    QMap<QString, QCheckBox *> m_confirmed; //!< by option
    QPlainTextEdit *m_routes;
};

} // namespace dlo
