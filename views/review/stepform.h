// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fix/fixstep.h"

#include <QWidget>

#include <expected>
#include <functional>

class QFormLayout;
class QLineEdit;

namespace dlo {

class LookupForm;

//! The fields of one step of a fix. objectName "stepForm".
class StepForm final : public QWidget
{
    Q_OBJECT
public:
    using Typed = std::expected<FixStep, QString>; //!< the error is a sentence

    StepForm(const FixStep &step, QWidget *parent);

    [[nodiscard]] Typed step() const { return m_read(); }
    void focusSetting(); //!< of a conversion, such as its time zone

Q_SIGNALS:
    void changed();
    void templateRequested(dlo::LookupForm *form, const QString &file);

private:
    void build(const step::Payload &given);
    void build(const step::Payloads &given);
    void build(const step::Patch &given);
    void build(const step::Merge &given);
    void build(const step::Replace &given);
    void build(const step::Lookup &given);
    void build(const step::Convert &given);
    void build(const step::Mend &given);
    void build(const step::Set &given);
    void build(const step::Add &given);
    void build(const step::Remove &given);
    void build(const step::Move &given);

    QLineEdit *addLine(QLatin1StringView name, const QString &label, const QString &text, const QString &hint = {});
    QLineEdit *addPlace(const QString &place);
    QLineEdit *addValue(const QByteArray &json);
    QLineEdit *addCondition(const std::optional<QByteArray> &json);
    std::function<QByteArray()> addPatch(const QByteArray &text, const QString &example);

    QFormLayout *m_form;
    QLineEdit *m_setting = nullptr;
    std::function<Typed()> m_read;
};

} // namespace dlo
