// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QPlainTextEdit>

#include <memory>

namespace dlo {

class JsonHighlighter;

//! A short read-only text, in the editor's colours if it is JSON.
class HighlightedText final : public QPlainTextEdit
{
    Q_OBJECT
public:
    explicit HighlightedText(QWidget *parent);
    ~HighlightedText() override;

    void showText(const QString &text); //!< the same text again keeps the scroll position

protected:
    void changeEvent(QEvent *event) override;

private:
    std::unique_ptr<JsonHighlighter> m_highlighter;
};

} // namespace dlo
