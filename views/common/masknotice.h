// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

namespace dlo {

class PlainLabel;

//! A line that says what is masked, with a Reveal button. Its owner shows and hides it. objectName "maskNotice".
class MaskNotice final : public QWidget
{
    Q_OBJECT
public:
    explicit MaskNotice(const QString &text, QWidget *parent);

    void setText(const QString &text);

private:
    PlainLabel *m_text;
};

} // namespace dlo
