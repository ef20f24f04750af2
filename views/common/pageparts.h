// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/dialogparts.h"
#include "views/common/style.h"

#include <QDialog>
#include <QVBoxLayout>

// Gives a dialog the look of the main pages.
namespace dlo {

//! The outer layout of \a dialog, which begins with its window title as a heading, and \a details in muted text.
[[nodiscard]] inline QVBoxLayout *pageColumn(QDialog *dialog, PlainLabel *details)
{
    style::setPageBackground(dialog);
    PlainLabel *heading = elidedLabel("pageHeading", dialog, dialog->windowTitle());
    style::setFont(heading, style::Text::PageTitle);
    style::setMuted(details);
    QVBoxLayout *column = dialogColumn(dialog);
    column->addWidget(heading);
    column->addWidget(details);
    return column;
}

//! \a parts below a title, without a frame. Its radio buttons exclude each other.
[[nodiscard]] inline QWidget *titledSection(const QString &title, std::initializer_list<QWidget *> parts)
{
    auto *section = new QWidget;
    section->setAccessibleName(title);
    PlainLabel *label = elidedLabel("sectionTitle", section, title);
    style::setFont(label, style::Text::PaneTitle);
    QVBoxLayout *column = innerColumn(section, style::gap);
    column->setContentsMargins(0, style::gap, 0, style::gap);
    column->addWidget(label);
    for (QWidget *part : parts)
        column->addWidget(part);
    return section;
}

} // namespace dlo
