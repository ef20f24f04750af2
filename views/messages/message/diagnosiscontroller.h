// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/diagnosis/diagnosis.h"
#include "views/editor/payload/editorassistant.h"
#include "views/editor/payload/faultmarker.h"

#include <QCoroTask>

namespace dlo {

class CurrentLetter;
class LetterHeading;
class LetterNotice;
class MaskedTabs;
class PayloadPanel;

//! Diagnoses the current message on a worker, and shows the result in the heading and the payload.
class DiagnosisController final : public QObject
{
    Q_OBJECT
public:
    DiagnosisController(const CurrentLetter &current, LetterHeading &heading, PayloadPanel &payload, MaskedTabs &masked,
                        LetterNotice &notice);

    void restart(); //!< after CurrentLetter::select()
    void chooseHealthyFile();

private:
    void update();
    void show(const Diagnosis &diagnosis);
    [[nodiscard]] bool lacksEvidence(const Diagnosis &diagnosis) const;
    QCoro::Task<void> takeHealthyFile(QString queue, QString sourceQueue, QString path);

    const CurrentLetter &m_current;
    LetterHeading &m_heading;
    MaskedTabs &m_masked;
    LetterNotice &m_notice;
    FaultMarker m_marker;
    EditorAssistant m_assistant;
    LatestJob<std::pair<Diagnosis, FieldAdvisor>> m_job;
};

} // namespace dlo
