// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "payload/fix/change.h"

#include <QTimer>
#include <QWidget>

class QPushButton;
class QToolButton;
class QVBoxLayout;

namespace dlo {

class LookupForm;
class MaskNotice;
class PlainLabel;
class StepForm;

/*! The steps of a change in words, with buttons to add, change and remove one. Object names: stepList, stepAdd,
    stepNote, and for each step fixSummary, fixEdit and stepRemove. */
class StepList final : public QWidget
{
    Q_OBJECT
public:
    explicit StepList(QWidget *parent);

    void setChange(const Change &change); //!< once, before any edit; its decoders and marks also hold for new steps
    //! The error is a sentence, or empty between edited() and changed().
    [[nodiscard]] const std::expected<Change, QString> &change() const { return m_change; }
    [[nodiscard]] bool isEmpty() const { return m_rows.empty(); }

    void addStep(const FixStep &step); //!< and opens its fields
    void askForZone(); //!< opens a date conversion that has none, once

Q_SIGNALS:
    void edited();
    void changed();
    void templateRequested(dlo::LookupForm *form, const QString &file);

private:
    struct Row
    {
        FixStep step;
        bool isGiven; //!< it was not typed here, so it may hold values of messages
        QWidget *widget;
        PlainLabel *words;
        QToolButton *edit;
        StepForm *form = nullptr; //!< built when it is first opened
        QString error = {}; //!< of the form
        bool isValid = true;
        bool hasAskedForZone = false;
    };

    Row &insertRow(size_t position, const FixStep &step, bool isGiven);
    void open(Row &row);
    void remove(const Row &row);
    void readForm(Row &row);
    void invalidate();
    void parse();
    void take(const std::expected<Change, ChangeError> &change);
    void showRows();
    void orderTabs();

    QVBoxLayout *m_list;
    PlainLabel *m_note;
    QPushButton *m_add;
    MaskNotice *m_masked;
    std::vector<std::unique_ptr<Row>> m_rows;
    Change m_given;
    std::expected<Change, QString> m_change;
    QTimer m_typing;
    LatestJob<std::expected<Change, ChangeError>> m_parsing;
};

} // namespace dlo
