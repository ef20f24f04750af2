// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/review/send/namechoice.h"

#include "base/core/job.h"

#include <QCoreApplication>
#include <QMessageBox>

namespace dlo {

void chooseNameField(const MessageDecoder &decoder, const QString &dlq, const std::optional<FieldPath> &field,
                     QWidget *parent)
{
    const auto fields = NameFields::of(decoder);
    if (!fields)
        return;
    fields->setChoice(dlq, field);
    onWorker([fields] { return fields->save(); }).then(parent, [parent](const Result<void> &saved) {
        if (saved)
            return;
        const QString text = QCoreApplication::translate(
            "dlo::NameChoice", "The choice could not be saved, so it lasts only until the connection is closed: %1");
        auto *box
            = new QMessageBox(QMessageBox::Warning, QCoreApplication::translate("dlo::NameChoice", "Identifying field"),
                              text.arg(saved.error().serverText), QMessageBox::Close, parent);
        box->setObjectName("nameFieldNotSaved");
        box->setTextFormat(Qt::PlainText);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->open();
    });
}

} // namespace dlo
