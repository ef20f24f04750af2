// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/change.h"
#include "messages/exchange/lettersfile.h"
#include "journal/entries/causeactions.h"
#include "payload/masking/maskrules.h"
#include "triage/notes/causenote.h"
#include "triage/notes/connectionnotes.h"
#include "triage/sharing/deeplink.h"

#include <expected>
#include <vector>

namespace dlo {

struct IncidentFix
{
    QString name = {};
    Change change = {};
};

//! What is known about one failure cause of the messages in an incident file.
struct IncidentCause
{
    QString queue = {};
    QString cause = {}; //!< causeOf() the messages in the file, or a signature of an earlier release
    QString sourceCause = {}; //!< that of the messages on the broker, unless it would reveal a masked value
    qint64 messages = 0;
    CauseNote note = {};
    std::vector<IncidentFix> fixes = {};
    std::vector<CauseAction> runs = {};
};

//! The first line of an incident file (docs/reference/file-formats.md). Untrusted plain text. A value; any thread.
struct Incident
{
    Q_DECLARE_TR_FUNCTIONS(Incident)
public:
    static constexpr int version = 1;

    LettersHead head = {};
    DeepLink link = {}; //!< to where the messages came from
    QString author = {};
    bool isMasked = false;
    QStringList maskRules = {}; //!< MaskRule::id() of those that were applied; earlier releases named none
    //! The source's failureMappingOption and keepFailureDataOption, which say where a message's original is.
    QMap<QString, QString> failureOptions = {};
    bool hasAllRuns = true; //!< false: the journal could not be read to its end
    std::vector<IncidentCause> causes = {};

    [[nodiscard]] QByteArray toJson() const;
    //! The error is a sentence.
    [[nodiscard]] static std::expected<Incident, QString> fromJson(QByteArrayView json);
};

} // namespace dlo
