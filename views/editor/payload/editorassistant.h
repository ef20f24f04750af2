// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/diagnosis/assist/fieldadvisor.h"

class QKeyEvent;

namespace dlo {

class CompletionList;
class TextEditor;

//! Gives an editor completion, and tooltips about the value under the pointer. It works on a worker.
class EditorAssistant final : public QObject
{
public:
    explicit EditorAssistant(TextEditor &editor);

    void setAdvisor(const FieldAdvisor &advisor) { m_advisor = advisor; }

private:
    enum class Trigger : std::uint8_t
    {
        User, //!< lists everything, and says if there is nothing
        Typing, //!< lists what matches
    };
    struct Offer
    {
        EditPlace place = {};
        std::vector<Completion> completions = {};
    };

    bool eventFilter(QObject *watched, QEvent *event) override;
    [[nodiscard]] bool handleKey(const QKeyEvent &key);
    void complete(Trigger trigger);
    void placeList();
    void close();
    void accept();
    void describe(const QPoint &point);

    TextEditor &m_editor;
    CompletionList *m_list;
    FieldAdvisor m_advisor;
    EditPlace m_place;
    QString m_text; //!< that the latest request is for, with the next
    int m_position = 0;
    bool m_isAccepted = false; //!< before the list for the latest key was ready
    LatestJob<Offer> m_completing;
    LatestJob<QStringList> m_describing;
};

} // namespace dlo
