// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/answerstore.h"
#include "messages/diagnosis/migration/signatureneed.h"
#include "triage/notes/connectionnotes.h"
#include "triage/notes/decisiontable.h"
#include "base/storage/serialworker.h"

#include <QCoroTask>
#include <QObject>

#include <chrono>
#include <deque>

namespace dlo {

/*! Decisions, notes, queue answers and fixes, for the window and the commands. Reading is from memory. A change takes
    effect at once, and is soon applied again to the stored rows, so it never undoes what another process has changed
    elsewhere. GUI thread; only the destructor waits for the disk. */
class DecisionStore final : public QObject, public AnswerStore
{
    Q_OBJECT

public:
    //! Called more than once, also on another thread.
    using DecisionChange = std::function<void(DecisionsByCause &)>;

    explicit DecisionStore(const QString &folder, QObject *parent = nullptr);
    ~DecisionStore() override;

    //! Writes what has changed here, and reads what has changed elsewhere.
    QCoro::Task<Result<void>> sync();
    //! Why decisions or notes may be missing, as of the last sync().
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    [[nodiscard]] std::optional<Error> fixesError() const; //!< the same for fixes()

    [[nodiscard]] DecisionsByQueue decisions(const DecisionScope &scope) const;
    [[nodiscard]] ConnectionNotes notes(const DecisionScope &scope, const QString &by) const; //!< a GroupBy::id()
    [[nodiscard]] ConnectionNotes causeNotes(const DecisionScope &scope) const;
    [[nodiscard]] QueueAnswers answers(const DecisionScope &scope) const override;
    //! By queue, the FailureRecord::id of the messages that its decisions were last unable to handle.
    [[nodiscard]] QHash<QString, QSet<quint64>> leftBehind(const DecisionScope &scope) const;
    [[nodiscard]] std::vector<SavedFix> fixes() const; //!< those without a decision, which are only on offer
    [[nodiscard]] std::vector<SavedFix> decidedFixes(const DecisionScope *scope) const; //!< null: of all brokers
    [[nodiscard]] std::vector<SavedFix> offeredFixes(const DecisionScope &scope) const; //!< both

    void changeDecisions(const DecisionScope &scope, const QString &queue, const DecisionChange &change);
    void setNotes(const DecisionScope &scope, const ConnectionNotes::Changes &changes);
    void setAnswers(const DecisionScope &scope, const QueueAnswers &added, const QueueAnswers &removed = {}) override;
    void setLeftBehind(const DecisionScope &scope, const QString &queue, const QSet<quint64> &messages);
    void addFix(SavedFix fix); //!< it gets a number if its name is taken
    void setCauseOfFix(const SavedFix &fix, const QString &cause); //!< unless it has changed meanwhile
    void removeFix(const QString &name);

    // For the team.
    [[nodiscard]] const DecisionRows &rows() const { return m_rows; }
    void changeRows(const DecisionTable::Edit &edit) { apply(edit, true); }

Q_SIGNALS:
    void changed();
    //! The store could not be read or written. A change stays in effect, and is written with the next one.
    void failed(const dlo::Error &error);

private:
    using Edit = DecisionTable::Edit;

    void apply(const Edit &edit, bool isKept);
    void showRows();
    [[nodiscard]] Decision decisionIn(const DecisionRow &row) const;

    // Only the worker touches these two.
    DecisionTable m_table;
    quint64 m_written = 0; //!< the number of the last edit that is stored

    DecisionTable::Content m_stored;
    std::deque<std::pair<quint64, Edit>> m_unwritten; //!< with their numbers
    std::vector<Edit> m_unkept;
    DecisionRows m_rows; //!< the stored ones, after both
    mutable QHash<std::pair<QString, QByteArray>, Decision> m_decoded; //!< by subject and body
    SignatureNeed m_signatureNeed;
    std::optional<Error> m_error;
    quint64 m_edits = 0;
    quint64 m_syncs = 0;
    quint64 m_shownSync = 0;
    SerialWorker m_worker{QStringLiteral("decisions")}; //!< last: its destructor waits for the jobs
};

} // namespace dlo
