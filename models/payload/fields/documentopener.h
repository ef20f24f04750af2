// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArrayList>

namespace dlo {

/*! Finds the documents in a text and in its strings, at any depth: JSON, XML, PHP-serialized values, forms, and
   whatever is in Base64, hex or an array of bytes, with or without compression. IDs, hashes and other random data are
   no documents. For a worker. */
class DocumentOpener
{
public:
    // In the result of open(), an object with one of these members stands for a document that is not JSON.
    static constexpr QByteArrayView textName = R"("\u0000text")"; //!< its value is the document
    static constexpr QByteArrayView unreadName = R"("\u0000unread")"; //!< encrypted, damaged or beyond a limit

    //! \a text as JSON, with each document in place of the string that holds it. Empty if there is no document.
    QByteArray open(QByteArrayView text);

    [[nodiscard]] const QByteArrayList &texts() const { return m_texts; } //!< of all documents; JSON where possible
    [[nodiscard]] bool isComplete() const { return m_isComplete; } //!< no document was left unread

private:
    // These return JSON like open().
    QByteArray inStrings(QByteArrayView json, int depth);
    QByteArray inText(QByteArrayView text, int depth);
    QByteArray inBase64Runs(QByteArrayView text, int depth);
    QByteArray ofBase64(QByteArrayView run, int depth);
    QByteArray ofNumbers(const QByteArray &bytes, int depth);
    QByteArray ofBinary(const QByteArray &bytes, int depth);
    QByteArray ofDocument(const QByteArray &text, int depth);
    QByteArray unread();

    QByteArrayList m_texts;
    qsizetype m_size = 0; //!< of all that was decoded
    bool m_isComplete = true;
};

} // namespace dlo
