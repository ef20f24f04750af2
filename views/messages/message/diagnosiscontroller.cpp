// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/message/diagnosiscontroller.h"

#include "messages/diagnosis/readablepayload.h"
#include "payload/masking/displaymask.h"
#include "payload/masking/maskedmessage.h"
#include "session/healthysamples.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/messages/message/currentletter.h"
#include "views/messages/message/letterheading.h"
#include "views/messages/message/letternotice.h"
#include "views/messages/message/maskedtabs.h"
#include "views/editor/payload/payloadeditor.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/editor/payload/payloadviews.h"
#include "views/common/text/diagnosistexts.h"

#include <QFileDialog>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! A fault may name a member of a masked object, or list the values that a masked field has in other messages.
Diagnosis diagnoseMasked(const DeadLetter &letter, const MessageDecoder &decoder, const MaskRules &masks)
{
    Diagnosis diagnosis = diagnose(letter, decoder);
    if (masks.isEmpty() || (diagnosis.faults.empty() && diagnosis.error.violations.empty()))
        return diagnosis;
    const MaskedMessage masked = maskMessage(masks, letter, decoder);
    const auto decoded = readPayload(letter, decoder);
    const QSet<QString> hidden
        = foldedWordsOf(letter.error + u' ' + QString::fromUtf8(decoded ? decoded->text : QByteArray()))
        - foldedWordsOf(masked.error + u' ' + QString::fromUtf8(masked.payload.bytes));
    diagnosis.error.violations.clear();
    for (PayloadFault &fault : diagnosis.faults)
        fault.violation.allowed.clear();
    std::erase_if(diagnosis.faults, [&hidden](const PayloadFault &fault) {
        const QStringList texts{fault.field, fault.foundAt.value_or(QString()), fault.violation.detail,
                                fault.violation.limit};
        return foldedWordsOf(texts.join(u' ')).intersects(hidden);
    });
    return diagnosis;
}

} // namespace

DiagnosisController::DiagnosisController(const CurrentLetter &current, LetterHeading &heading, PayloadPanel &payload,
                                         MaskedTabs &masked, LetterNotice &notice)
    : m_current(current)
    , m_heading(heading)
    , m_masked(masked)
    , m_notice(notice)
    , m_marker(*payload.editor(), payload.views()->controller())
    , m_assistant(*payload.editor())
{
    connect(&heading, &LetterHeading::healthyFileRequested, this, &DiagnosisController::chooseHealthyFile);
    connect(&current, &CurrentLetter::shownChanged, this, &DiagnosisController::update);
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, &DiagnosisController::restart);
}

void DiagnosisController::restart()
{
    show({});
    m_assistant.setAdvisor({});
    m_heading.offerHealthyFile(false);
    Session *session = m_current.shown() ? m_current.session() : nullptr;
    if (session) {
        HealthySamples &samples = session->healthySamples();
        connect(&samples, &HealthySamples::changed, this, &DiagnosisController::update, Qt::UniqueConnection);
        connect(session, &Session::decodersChanged, this, &DiagnosisController::update, Qt::UniqueConnection);
        samples.request(m_current.shown()->address.queue);
    }
    update();
}

void DiagnosisController::update()
{
    const Session *session = m_current.session();
    if (!session || !m_current.shown() || m_current.isDecrypting())
        return m_job.cancel();
    m_job.start(
        this,
        [letter = m_current.whole(), decoder = MessageDecoder::of(session->client()),
         masks = DisplayMask::activeFor(m_current.connection())] {
            const Diagnosis diagnosis = diagnoseMasked(letter, decoder, masks);
            const QByteArray payload = readPayload(letter, decoder).value_or(ReadablePayload()).text;
            return std::pair(diagnosis, FieldAdvisor(diagnosis, expectationsFor(letter, decoder), payload, masks));
        },
        [this](const std::pair<Diagnosis, FieldAdvisor> &found) {
            const auto &[diagnosis, advisor] = found;
            m_assistant.setAdvisor(advisor);
            show(diagnosis);
            m_heading.offerHealthyFile(lacksEvidence(diagnosis));
        });
}

void DiagnosisController::show(const Diagnosis &diagnosis)
{
    const QString heading = diagnosisHeading(diagnosis);
    m_heading.showDiagnosis(heading);
    m_heading.showHint(heading.isEmpty() && !diagnosis.faults.empty()
                           ? tr("Possibly related: %1").arg(describeFault(diagnosis.faults.front()))
                           : describeVerdict(diagnosis.verdict));
    const FaultPlaces places(diagnosis);
    m_marker.setPlaces(places);
    m_masked.setFaults(places);
}

bool DiagnosisController::lacksEvidence(const Diagnosis &diagnosis) const
{
    if (!m_current.session() || diagnosis.error.kind != ErrorReading::Kind::Silent
        || diagnosis.syntax.verdict != jsonmend::Inspection::Verdict::Valid)
        return false;
    const auto shown = m_current.shown();
    return m_current.session()->healthySamples().of(shown->address.queue).forSource(shown->sourceQueue).isEmpty();
}

void DiagnosisController::chooseHealthyFile()
{
    if (!m_current.shown())
        return;
    auto *dialog = openFileDialog("healthyFileDialog", &m_heading, tr("Open healthy messages"), {},
                                  tr("Messages (*.json *.jsonl *.ndjson);;All files (*)"));
    connect(dialog, &QFileDialog::fileSelected, this,
            [this, session = QPointer(m_current.session()), queue = m_current.shown()->address.queue,
             source = m_current.shown()->sourceQueue](const QString &path) {
                if (session && session == m_current.session())
                    takeHealthyFile(queue, source, path);
            });
    dialog->open();
}

QCoro::Task<void> DiagnosisController::takeHealthyFile(QString queue, QString sourceQueue, QString path)
{
    const QPointer self(this);
    const QPointer session(m_current.session());
    const auto taken = co_await session->healthySamples().takeFile(queue, sourceQueue, std::move(path));
    if (!self || !session)
        co_return;
    if (!taken) {
        m_notice.post(LetterNotice::Topic::Other, Banner::Kind::Error,
                      {tr("Could not read the healthy messages."), taken.error().sentence()});
        co_return;
    }
    const int count = int(session->healthySamples().of(queue).forSource(sourceQueue).sampleCount());
    m_notice.post(LetterNotice::Topic::Other, Banner::Kind::Info,
                  {tr("This queue is now compared with %Ln healthy message(s).", nullptr, count), {}});
}

} // namespace dlo
