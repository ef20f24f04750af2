// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "payload/fix/change.h"
#include "redrive/redriveplan.h"

#include <QTimer>
#include <QWidget>

class QLineEdit;
class QPushButton;

namespace dlo {

class FileField;
class PlainLabel;

//! The fields of a step that takes its values from a CSV file. The file is read on a worker.
class LookupForm final : public QWidget
{
    Q_OBJECT

public:
    explicit LookupForm(QWidget *parent);

    //! The error is a sentence.
    [[nodiscard]] const std::expected<FixStep, QString> &step() const { return m_step; }
    //! Its table stays in use until a file is chosen.
    void setStep(const step::Lookup &lookup);
    void writeTemplate(const QString &file, const RedrivePlan &plan, const RepublishRules &rules);

Q_SIGNALS:
    void changed();
    void templateRequested(const QString &file);

private:
    [[nodiscard]] step::Lookup specification() const;
    void invalidate();
    void read();
    void askForTemplate();

    QLineEdit *m_match;
    QLineEdit *m_set;
    FileField *m_file;
    QPushButton *m_reload;
    QPushButton *m_template;
    PlainLabel *m_status;
    QTimer m_typing;
    LatestJob<std::expected<FixStep, QString>> m_reading;
    QByteArray m_table; //!< of setStep()
    std::expected<FixStep, QString> m_step;
};

} // namespace dlo
