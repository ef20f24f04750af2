// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/drafts/draftstore.h"
#include "letterfixture.h"
#include "support/await.h"
#include "views/editor/payload/payloadpanel.h"
#include "views/messages/message/draftcontroller.h"

#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>

namespace dlo::test {

using namespace Qt::StringLiterals;

//! A pane whose drafts outlive the program, which is started anew as often as a test wants.
class DraftsFixture : public LetterFixture
{
protected:
    std::unique_ptr<QTemporaryDir> m_data;
    std::unique_ptr<DraftStore> m_store;

    QString file() const { return m_data->filePath(u"drafts.sqlite"_s); }
    QByteArray bytesOnDisk() const
    {
        QByteArray all;
        for (const auto &name : QDir(m_data->path()).entryList(QDir::Files)) {
            QFile each(m_data->filePath(name));
            if (each.open(QIODevice::ReadOnly))
                all += each.readAll();
        }
        return all;
    }
    //! The program as it is when it has just been started.
    void start()
    {
        open();
        m_store = std::make_unique<DraftStore>(file());
        QTRY_VERIFY(m_store->isListed());
        m_pane->draftController().setStore(m_store.get());
    }
    void stop()
    {
        m_pane->draftController().flush();
        end();
        m_store.reset();
    }
    //! Without a last word.
    void kill()
    {
        QTRY_VERIFY(m_store->find(id(1)));
        QSignalSpy saved(m_store.get(), &DraftStore::saved);
        end();
        m_store.reset();
    }
    DraftStore::Id id(int number) const { return {u"one"_s, m_letters[size_t(number - 1)].key()}; }
    void ready(int number)
    {
        show(number);
        QTRY_VERIFY(m_pane->findChild<PayloadPanel *>()->hasPayload() && !editor()->isReadOnly());
    }
    void typeWords(const QString &words)
    {
        editor()->moveCursor(QTextCursor::Start);
        QTest::keyClicks(editor(), words);
        QTRY_VERIFY(m_pane->hasUnsentEdits());
    }
    static QByteArray longPayload(qsizetype size, int phrasesPerValue = 1)
    {
        const QByteArray value = QByteArray("a value of some length").repeated(phrasesPerValue);
        QByteArray payload = "{";
        for (int i = 0; payload.size() < size; ++i)
            payload += (i ? ",\"key" : "\"key") + QByteArray::number(i) + "\":\"" + value + '"';
        return payload + '}';
    }
    QString draftNotice() { return bannerText(u"letterDraftNotice"_s); }
    bool hasDraftNotice() { return !find<QWidget>(u"letterDraftNotice"_s)->isHidden(); }
    QString status() { return find<QLabel>(u"letterDraftStatus"_s)->text(); }
    QAction *action(const QString &name) { return m_pane->findChild<QAction *>(name); }
};

} // namespace dlo::test
