// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/cellvalue.h"
#include "messages/search/searchvocabulary.h"

#include <QDialog>

class QLineEdit;
class QListView;
class QPushButton;
class QStringListModel;

namespace dlo {

class PlainLabel;

/*! Asks which place of payloads shall be a column, and offers those that occur in some of the letters. It does not
   block the window, and deletes itself when closed. objectName "payloadColumnDialog". */
class PayloadColumnDialog final : public QDialog
{
    Q_OBJECT
public:
    PayloadColumnDialog(const LetterStore &letters, const MessageDecoder &decoder, bool hasHeaders, QWidget *parent);
    void setTexts(const QString &title, const QString &button, const QString &hint); //!< for another use of the field

Q_SIGNALS:
    void chosen(const dlo::FieldPath &path);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void build();
    void offer(const SearchVocabulary &vocabulary);
    void reflect();
    void choose();

    bool m_hasHeaders;
    QString m_hint = tr("Numbers sort before text. Messages without this field come last.");
    QLineEdit *m_path;
    QListView *m_list;
    QStringListModel *m_offered;
    PlainLabel *m_note;
    QPushButton *m_add;
    QStringList m_places; //!< all that occur
};

} // namespace dlo
