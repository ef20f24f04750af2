// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

class QPushButton;

namespace dlo {

class PlainLabel;
struct FixOffer;

//! The line in the message pane that offers a fix for similar messages. Object names: fixOffer, fixOfferApply,
//! fixOfferNote, fixOfferDismiss.
class FixOfferBar final : public QWidget
{
    Q_OBJECT
public:
    explicit FixOfferBar(QWidget *parent);

    //! \a whyNot: why nothing may be republished now; empty if it may.
    void showOffer(const FixOffer &offer, bool isListComplete, const QString &whyNot, bool isInFile);

Q_SIGNALS:
    void accepted();
    void dismissed();

private:
    QPushButton *m_apply;
    PlainLabel *m_note;
};

} // namespace dlo
