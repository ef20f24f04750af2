// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "change/change.h"

#include <QWidget>

#include <expected>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;

namespace dlo {

class LookupForm;

//! What is done to the payload of each of many letters before it is sent: a Change as fields. objectName "changeForm".
class ChangeForm : public QWidget
{
    Q_OBJECT
public:
    explicit ChangeForm(QWidget *parent);

    //! As the fields are now. The error is a sentence.
    [[nodiscard]] std::expected<Change, QString> change() const;
    [[nodiscard]] LookupForm &lookup() const { return *m_lookup; }
    [[nodiscard]] bool isNone() const;
    //! Fills in the fields. What they cannot hold is offered whole, as one that is not edited here.
    void setChange(const Change &change);

Q_SIGNALS:
    void changed();

private:
    enum Kind
    {
        None,
        Value,
        Text,
        MergePatch,
        JsonPatch,
        Lookup,
        Convert,
        Given, //!< there only when the fields cannot hold it
    };
    void buildConversion();
    void showFields();
    [[nodiscard]] ChangeSpecification specification() const;

    QComboBox *m_kind;
    QFormLayout *m_form;
    QLineEdit *m_place;
    QLineEdit *m_find;
    QCheckBox *m_expression;
    QLineEdit *m_with;
    QPlainTextEdit *m_patch;
    LookupForm *m_lookup;
    QComboBox *m_conversion;
    QLineEdit *m_fromFormat;
    QLineEdit *m_toFormat;
    QLabel *m_decoders;
    Change m_given; //!< by setChange(); its decoders and its decrypted mark also hold for what is typed
};

} // namespace dlo
