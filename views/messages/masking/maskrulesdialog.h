// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"
#include "base/core/job.h"
#include "payload/masking/maskrules.h"

#include <QDialog>

class QPlainTextEdit;
class QPushButton;

namespace dlo {

class PlainLabel;

//! Edits the masking rules of one connection. Deletes itself when closed. objectName "maskRulesDialog".
class MaskRulesDialog final : public QDialog
{
    Q_OBJECT
public:
    //! \a sample is previewed. While \a isMasked, the preview keeps applying \a rules, so that editing one exposes
    //! nothing.
    MaskRulesDialog(const QString &connectionName, const MaskRules &rules, std::optional<DeadLetter> sample,
                    bool isMasked, QWidget *parent);

    [[nodiscard]] MaskRules rules() const;
    void hideHeaders(); //!< for a broker without them, unless a rule or the sample has one

private:
    void buildLayout(const QString &connectionName);
    void validate();
    void preview(const MaskRules &rules);

    MaskRules m_enforced; //!< added to the preview's rules
    std::optional<DeadLetter> m_sample;
    QPlainTextEdit *m_paths;
    QPlainTextEdit *m_headers;
    PlainLabel *m_problem;
    QPlainTextEdit *m_preview;
    QPushButton *m_save = nullptr;
    LatestJob<QString> m_job;
};

} // namespace dlo
