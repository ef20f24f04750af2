// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/colours.h"

#include <QLabel>

#include <variant>

namespace dlo {

//! A pill as a widget. Plain text.
class Badge : public QLabel
{
    Q_OBJECT
public:
    explicit Badge(QWidget *parent = nullptr);
    void show(colours::State state, const QString &text);
    void show(Environment environment, const QString &text);
    [[nodiscard]] colours::Pair colourPair() const;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void showText(const QString &text);

    std::variant<colours::State, Environment> m_subject = colours::State::Info;
};

} // namespace dlo
