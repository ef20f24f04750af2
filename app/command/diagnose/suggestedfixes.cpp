// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "command/diagnose/suggestedfixes.h"

#include "payload/fix/headerjson.h"
#include "payload/fields/headerchanges.h"
#include "redrive/plan/messagechange.h"
#include "redrive/plantotals.h"
#include "session/heldfixes.h"
#include "triage/sharing/filebroker.h"
#include "views/common/text/changesentences.h"
#include "triage/notes/decisionstore.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Applies those of \a fixes that fit. Whether that repairs it is for PlanScope to find. False if it has no payload.
bool addFixed(step::Payloads &payloads, const LetterEntry &entry, const QList<const Change *> &fixes,
              const RepublishRules &rules)
{
    const DeadLetter original = rules.decoder().unwrapped(entry.letter());
    if (!RedrivePlan::ownPayload(original))
        return false;
    DeadLetter fixed = original;
    for (const Change *fix : fixes) {
        if (const auto changed = applyChange(*fix, fixed, rules)) {
            fixed.payload = Slice::of(changed->bytes);
            fixed.headers = changed->headers.value_or(fixed.headers);
        }
    }
    const QString message = rules.changeContextOf(original).message;
    payloads.byMessage.insert(message, fixed.payload.bytes());
    headerjson::Rows rows;
    for (const QString &name : changedHeaderNames(original.headers, fixed.headers))
        rows.insert(name, headersNamed(fixed.headers, {name}));
    if (!rows.isEmpty())
        payloads.headersByMessage.insert(message, headerjson::writeRows(rows));
    return true;
}

} // namespace

QCoro::Task<FixSources> knownFixes(CommandContext *context, Broker *broker)
{
    FixSources sources{.rules = RepublishRules::of(broker)};
    co_await context->loadDecisions();
    const DecisionStore &store = context->decisions();
    if (const auto error = store.fixesError())
        context->out().warn(error->code, u"Could not load the saved fixes. %1"_s.arg(error->serverText));
    const auto [journal, key] = context->historyOf(*broker);
    sources.saved = store.offeredFixes({.broker = key, .identity = broker->info().identity});
    std::ranges::copy(fixesIn(qobject_cast<const FileBroker *>(broker)), std::back_inserter(sources.saved));
    sources.held = co_await readHeldFixes(journal, key);
    co_return sources;
}

std::optional<SuggestedFix> SuggestedFix::of(const DiagnosisReport &report, const RepublishRules &rules)
{
    const EntryList &letters = report.letters();
    // Consumer groups can fail one message for different reasons, and its copy reaches all of them.
    const auto inOrder = PlannedLetters::found(std::vector<LetterEntry>(letters.begin(), letters.end()), 0);
    const auto firstRows = totalsOf(inOrder, rules).firstRows;
    std::vector<QList<const Change *>> fixesOfMessage(letters.size());
    SuggestedFix fix;
    bool isOneFix = true;
    for (size_t row = 0; row < letters.size(); ++row) {
        const DiagnosisReport::Cause &cause = report.causes()[report.causeAt(row)];
        if (!cause.hasFix())
            continue;
        const Change &change = cause.offer->fix.change;
        if (fix.change.isNone())
            fix.change = change;
        isOneFix &= fix.change == change;
        auto &fixes = fixesOfMessage[firstRows.value(row, row)];
        if (std::ranges::none_of(fixes, [&change](const Change *other) { return *other == change; }))
            fixes += &change;
    }
    step::Payloads payloads;
    bool isDecrypted = false;
    for (size_t row = 0; row < letters.size(); ++row) {
        const auto &fixes = fixesOfMessage[firstRows.value(row, row)];
        if (fixes.isEmpty() || (!isOneFix && !addFixed(payloads, letters[row], fixes, rules)))
            continue;
        fix.letters.push_back(letters[row]);
        isDecrypted = isDecrypted || (!isOneFix && report.isDecrypted(letters[row]))
            || std::ranges::any_of(fixes, [](const Change *each) { return each->specification().decrypted; });
    }
    if (isOneFix)
        return fix;
    const auto change = Change::of({.steps = {payloads}, .decrypted = isDecrypted});
    return change ? std::optional(SuggestedFix{*change, std::move(fix.letters)}) : std::nullopt;
}

} // namespace dlo
