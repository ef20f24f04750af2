// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/namefieldmenu.h"

#include "messages/names/messagenamer.h"
#include "views/messages/list/payloadcolumndialog.h"
#include "views/review/send/namechoice.h"
#include "views/common/text/visibletext.h"

#include <QActionGroup>

namespace dlo {

NameFieldMenu::NameFieldMenu(LetterTableModel &letters, const LetterEntry &letter, const NameSurvey &survey,
                             bool hasHeaders, QMenu *parent)
    : QMenu(parent)
    , m_letters(&letters)
    , m_dlq(letter.queue())
    , m_list(parent->parentWidget())
    , m_choices(new QActionGroup(this))
{
    constexpr qsizetype maxCandidates = 8;
    setObjectName("nameFieldMenu");
    setTitle(survey.candidates.size() > 1 ? tr("&Name messages in %1 by").arg(actionText(m_dlq))
                                          : tr("&Name messages by"));
    const auto fields = NameFields::of(letters.decoder());
    setEnabled(fields != nullptr);
    if (!fields)
        return;
    m_chosen = fields->choice(m_dlq);
    const QString guess = fields->guess({m_dlq, letter.sourceQueue()}).value_or(FieldPath()).text();
    addChoice(guess.isEmpty() ? tr("&Automatic") : tr("&Automatic (%1)").arg(actionText(MessageNamer::titleOf(guess))),
              std::nullopt);
    QStringList offered = survey.candidates.value(m_dlq).mid(0, maxCandidates);
    if (m_chosen && *m_chosen != FieldPath())
        offered.append(m_chosen->text());
    offered.removeDuplicates();
    for (const QString &text : std::as_const(offered)) {
        if (const auto path = FieldPath::parse(text))
            addChoice(actionText(text), *path);
    }
    addChoice(tr("&Broker's ID"), FieldPath());
    addSeparator();
    addAction(tr("&Other field…"), this, [this, hasHeaders] { askForField(hasHeaders); });
}

void NameFieldMenu::addChoice(const QString &text, const std::optional<FieldPath> &field)
{
    QAction *action = addAction(text, this, [this, field] {
        if (m_letters)
            chooseNameField(m_letters->decoder(), m_dlq, field, m_list);
    });
    action->setCheckable(true);
    action->setChecked(field == m_chosen);
    m_choices->addAction(action);
}

void NameFieldMenu::askForField(bool hasHeaders)
{
    if (!m_letters)
        return;
    auto *dialog = new PayloadColumnDialog(m_letters->store(), m_letters->decoder(), hasHeaders, m_list);
    dialog->setTexts(tr("Identifying field"), tr("&Use field"), tr("A message without this field keeps its ID."));
    connect(dialog, &PayloadColumnDialog::chosen, m_letters,
            [letters = m_letters, dlq = m_dlq, list = m_list](const FieldPath &path) {
                chooseNameField(letters->decoder(), dlq, path, list);
            });
    dialog->open();
}

} // namespace dlo
