// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/colours.h"
#include "views/common/plainlabel.h"

#include <QAbstractButton>
#include <QAbstractSpinBox>
#include <QAccessible>
#include <QComboBox>
#include <QDockWidget>
#include <QFormLayout>
#include <QGroupBox>
#include <QMainWindow>
#include <QMenuBar>
#include <QHeaderView>
#include <QLineEdit>
#include <QMainWindow>
#include <QMenuBar>
#include <QRegularExpression>
#include <QScreen>
#include <QScrollArea>
#include <QScrollBar>
#include <QStyleOption>
#include <QTabBar>
#include <QTextDocumentFragment>
#include <QToolButton>

namespace dlo::test {

//! The mnemonics that occur twice in \a texts, each with its texts.
inline QStringList mnemonicClashes(const QStringList &texts)
{
    QMap<QKeySequence, QStringList> users;
    for (const QString &text : texts) {
        if (const QKeySequence key = QKeySequence::mnemonic(text); !key.isEmpty())
            users[key].append(text);
    }
    QStringList clashes;
    for (const QStringList &same : std::as_const(users)) {
        if (same.size() > 1)
            clashes.append(same.join(u" / "));
    }
    return clashes;
}

//! The actions of a menu or menu bar and of its submenus, without separators.
inline QList<QAction *> actionsBelow(const QWidget &menu)
{
    QList<QAction *> all;
    for (QAction *action : menu.actions()) {
        if (!action->isSeparator())
            all.append(action);
        if (action->menu())
            all += actionsBelow(*action->menu());
    }
    return all;
}

//! Those of the menus, and those that only the palette lists.
inline QList<QAction *> commandsOf(const QMainWindow &window)
{
    return actionsBelow(*window.menuBar()) + actionsBelow(window);
}

//! Finds what a user could not read or reach in one window as it is shown now. Cells of item views are not checked.
class Legibility
{
public:
    //! One line for each problem: "kind: text".
    static QStringList problems(const QWidget &window)
    {
        Legibility check;
        check.m_picture = const_cast<QWidget &>(window).grab().toImage();
        check.fitsScreen(window);
        for (const QWidget *widget : window.findChildren<QWidget *>()) {
            if (widget->window() == &window && isShown(*widget))
                check.inspect(*widget);
        }
        for (const QString &clash : mnemonicClashes(check.m_mnemonics))
            check.report("same mnemonic", clash);
        for (const QFormLayout *form : window.findChildren<QFormLayout *>())
            check.tabsDownwards(*form, window);
        check.isFilledIn(window.windowTitle());
        return check.m_problems;
    }

private:
    void report(const char *kind, const QString &text)
    {
        m_problems.append(QStringLiteral("%1: %2").arg(QLatin1StringView(kind), text.left(120).simplified()));
    }

    //! A dock behind another's tab stays visible, outside the window.
    static bool isShown(const QWidget &widget)
    {
        for (const QWidget *at = &widget; !at->isWindow(); at = at->parentWidget()) {
            if (qobject_cast<const QDockWidget *>(at) && !at->parentWidget()->rect().intersects(at->geometry()))
                return false;
        }
        return widget.isVisible();
    }

    static bool isCutByParent(const QWidget &widget)
    {
        QRect rect = widget.rect();
        for (const QWidget *at = &widget; !at->isWindow(); at = at->parentWidget()) {
            rect.translate(at->pos());
            const QWidget *parent = at->parentWidget();
            const auto *area = qobject_cast<const QAbstractScrollArea *>(parent->parentWidget());
            if (area && area->viewport() == parent)
                return rect.left() < 0 || rect.right() >= parent->width();
            if (!parent->rect().contains(rect))
                return true;
        }
        return false;
    }

    static bool hasInToolTip(const QString &toolTip, const QString &text)
    {
        return QTextDocumentFragment::fromHtml(toolTip).toPlainText().simplified().contains(text.simplified());
    }

    void fitsScreen(const QWidget &window)
    {
        constexpr QMargins frame(2, 26, 2, 2);
        const QSize size = window.size().grownBy(qobject_cast<const QMainWindow *>(&window) ? QMargins() : frame);
        if (size.boundedTo(window.screen()->availableSize()) != size)
            report("larger than the screen", QStringLiteral("%1×%2").arg(size.width()).arg(size.height()));
    }

    void tabsDownwards(const QFormLayout &form, const QWidget &window)
    {
        const QWidget *holder = form.parentWidget();
        const auto place
            = [holder](const QWidget *field) { return QRect(field->mapTo(holder, QPoint()), field->size()); };
        QList<const QWidget *> fields;
        for (const QWidget *field = window.nextInFocusChain(); field != &window; field = field->nextInFocusChain()) {
            const bool takesTab = (field->focusPolicy() & Qt::TabFocus) != 0 && !field->focusProxy();
            if (takesTab && field->window() == &window && field->isVisible() && holder->isAncestorOf(field)
                && form.geometry().contains(place(field).center()))
                fields.append(field);
        }
        const auto top = [&](const QWidget *field) { return place(field).top(); };
        std::ranges::rotate(fields, std::ranges::min_element(fields, {}, top)); // the chain is a ring
        for (qsizetype i = 1; i < fields.size(); ++i) {
            if (place(fields[i]).bottom() < top(fields[i - 1]))
                report("tab order goes up", fields[i]->objectName());
        }
    }

    void isFilledIn(const QString &text)
    {
        static const QRegularExpression unfilled(QStringLiteral("\\w\\((s|es|n|e|en)\\)|%L?[1-9n]"));
        if (text.contains(unfilled))
            report("unfilled", text);
    }

    void needs(const QWidget &widget, const QString &text, QSize size)
    {
        if (text.isEmpty())
            return;
        isFilledIn(text);
        if (size.width() > widget.width())
            report("too narrow", text);
        else if (size.height() > widget.height())
            report("too low", text);
        else if (isCutByParent(widget))
            report("cut off", text);
    }

    //! Without mnemonics, symbols and case, in which a name may differ from the text.
    static QString lettersAndDigits(QString text)
    {
        return text.removeIf([](QChar c) { return !c.isLetterOrNumber(); }).toLower();
    }

    //! The text that a label or a button shows, or the first label of a banner, card or band.
    static QString contentOf(const QWidget &widget)
    {
        if (const auto *plain = qobject_cast<const PlainLabel *>(&widget))
            return plain->fullText().left(PlainLabel::maxShown);
        if (const auto *label = qobject_cast<const QLabel *>(&widget))
            return label->textFormat() == Qt::RichText ? QTextDocumentFragment::fromHtml(label->text()).toPlainText()
                                                       : label->text();
        if (const auto *tool = qobject_cast<const QToolButton *>(&widget);
            tool && !tool->icon().isNull() && tool->toolButtonStyle() == Qt::ToolButtonIconOnly)
            return {};
        if (const auto *button = qobject_cast<const QAbstractButton *>(&widget))
            return lettersAndDigits(button->text()).size() > 2 ? button->text() : QString(); // not symbols such as "Aa"
        const std::array holders{"dlo::Banner", "dlo::RunCard", "dlo::ConnectionBand"};
        if (std::ranges::none_of(holders, [&](const char *name) { return widget.inherits(name); }))
            return {};
        const auto *first = widget.findChild<PlainLabel *>();
        return first ? first->fullText() : QString();
    }

    void exposesItsContent(const QWidget &widget)
    {
        const QString content = contentOf(widget);
        if (content.isEmpty())
            return;
        const QString name
            = QAccessible::queryAccessibleInterface(const_cast<QWidget *>(&widget))->text(QAccessible::Name);
        // A badge abbreviates, and has the whole text in its tooltip.
        const bool isInFull = widget.inherits("dlo::Badge") && !name.isEmpty() && hasInToolTip(widget.toolTip(), name);
        if (!isInFull && !lettersAndDigits(name).contains(lettersAndDigits(content)))
            report("not in the accessible name", content);
    }

    void inspect(const QWidget &widget)
    {
        exposesItsContent(widget);
        if (const auto *label = qobject_cast<const QLabel *>(&widget))
            inspectLabel(*label);
        else if (const auto *button = qobject_cast<const QAbstractButton *>(&widget))
            inspectButton(*button);
        else if (const auto *combo = qobject_cast<const QComboBox *>(&widget))
            inspectComboBox(*combo);
        else if (const auto *edit = qobject_cast<const QLineEdit *>(&widget))
            inspectLineEdit(*edit);
        else if (const auto *tabs = qobject_cast<const QTabBar *>(&widget))
            inspectTabs(*tabs);
        else if (const auto *header = qobject_cast<const QHeaderView *>(&widget))
            inspectHeader(*header);
        else if (const auto *area = qobject_cast<const QScrollArea *>(&widget))
            inspectScrollArea(*area);
        else if (const auto *box = qobject_cast<const QGroupBox *>(&widget))
            m_mnemonics.append(box->title());
        else if (const auto *bar = qobject_cast<const QMenuBar *>(&widget))
            std::ranges::transform(bar->actions(), std::back_inserter(m_mnemonics), &QAction::text);
    }

    //! Against what the window really paints behind it. A badge paints its own text.
    void hasContrast(const QLabel &label)
    {
        if (label.text().isEmpty() || !label.isEnabled() || label.inherits("dlo::Badge")
            || label.visibleRegion().isEmpty())
            return;
        const QPoint corner = label.mapTo(label.window(), label.visibleRegion().boundingRect().topRight());
        const QColor text = label.palette().color(label.foregroundRole());
        if (colours::contrast(text, m_picture.pixelColor(corner)) < 4.5)
            report("too faint", label.text());
    }

    void inspectLabel(const QLabel &label)
    {
        hasContrast(label);
        if (label.buddy())
            m_mnemonics.append(label.text());
        if (label.wordWrap()) {
            needs(label, label.text(), {label.QLabel::minimumSizeHint().width(), label.heightForWidth(label.width())});
            return;
        }
        const auto *plain = qobject_cast<const PlainLabel *>(&label);
        if (!plain || plain->fullText().simplified() == label.text()) {
            needs(label, label.text(), label.QLabel::sizeHint());
            return;
        }
        isFilledIn(plain->fullText());
        if (label.text().size() < 2 || !hasInToolTip(label.toolTip(), plain->fullText()))
            report("elided", plain->fullText());
    }

    void inspectButton(const QAbstractButton &button)
    {
        if (button.objectName() == u"qt_toolbar_ext_button")
            report("toolbar overflows", button.parentWidget()->objectName());
        m_mnemonics.append(button.text());
        needs(button, button.text(), button.minimumSizeHint());
    }

    void inspectComboBox(const QComboBox &combo)
    {
        if (combo.isEditable() || hasInToolTip(combo.toolTip(), combo.currentText()))
            return;
        QStyleOptionComboBox option;
        option.initFrom(&combo);
        const QRect field
            = combo.style()->subControlRect(QStyle::CC_ComboBox, &option, QStyle::SC_ComboBoxEditField, &combo);
        const QSize text = combo.fontMetrics().size(Qt::TextSingleLine, combo.currentText());
        needs(combo, combo.currentText(), {text.width() + combo.width() - field.width(), text.height()});
    }

    //! What the user typed may scroll; a placeholder and the value of a spin box do not.
    void inspectLineEdit(const QLineEdit &edit)
    {
        const bool inSpinBox = qobject_cast<const QAbstractSpinBox *>(edit.parentWidget());
        const QString text = inSpinBox ? edit.text() : edit.text().isEmpty() ? edit.placeholderText() : QString();
        const int margins = edit.hasFrame() ? 6 : 2;
        needs(edit, text, edit.fontMetrics().size(Qt::TextSingleLine, text) + QSize(margins, 0));
    }

    void inspectTabs(const QTabBar &tabs)
    {
        for (int i = 0; i < tabs.count(); ++i) {
            if (!tabs.isTabVisible(i))
                continue;
            m_mnemonics.append(tabs.tabText(i));
            isFilledIn(tabs.tabText(i));
        }
        if (tabs.sizeHint().width() > tabs.width())
            report("tabs do not fit", tabs.tabText(0));
    }

    void inspectHeader(const QHeaderView &header)
    {
        if (header.orientation() != Qt::Horizontal)
            return;
        for (int i = 0; i < header.count(); ++i) {
            const QString text = header.model()->headerData(i, Qt::Horizontal).toString();
            if (header.isSectionHidden(i) || text.isEmpty())
                continue;
            isFilledIn(text);
            QStyleOptionHeader option;
            option.initFrom(&header);
            option.state |= QStyle::State_Horizontal;
            option.rect = QRect(0, 0, header.sectionSize(i), header.height());
            if (header.isSortIndicatorShown() && header.sortIndicatorSection() == i)
                option.sortIndicator = QStyleOptionHeader::SortUp;
            const QRect room = header.style()->subElementRect(QStyle::SE_HeaderLabel, &option, &header);
            if (header.fontMetrics().size(0, text).width() > room.width())
                report("column too narrow", text);
        }
    }

    //! Panes and the pages that show a message are meant to scroll; the form of a dialog is not.
    void inspectScrollArea(const QScrollArea &area)
    {
        if (!area.window()->inherits("QDialog") || area.inherits("dlo::DetailsView")
            || area.inherits("dlo::HistoryView"))
            return;
        if (const int hidden = area.verticalScrollBar()->maximum() + area.horizontalScrollBar()->maximum(); hidden > 0)
            report("scrolls", QStringLiteral("%1 px").arg(hidden));
    }

    QImage m_picture;
    QStringList m_problems;
    QStringList m_mnemonics;
};

} // namespace dlo::test
