// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/endpointoptions.h"

#include <QDialog>

class QComboBox;
class QLineEdit;

namespace dlo {

class PlainLabel;
class ProfileStore;
class Session;

//! Shows and saves the retry time of a queue, or of a DLQ's source. Deletes itself. objectName "retryTimeDialog".
class RetryTimeDialog final : public QDialog
{
    Q_OBJECT
public:
    RetryTimeDialog(const QString &selected, const Session &session, ProfileStore &profiles, QWidget *parent);

private:
    void listQueues(const QString &selected, const Session &session);
    void showSavedTime();
    void save();
    void report(const QString &problem);

    ProfileStore &m_profiles;
    QString m_profileId;
    RetryTimes m_saved;
    QComboBox *m_queue;
    QLineEdit *m_time;
    PlainLabel *m_problem;
};

} // namespace dlo
