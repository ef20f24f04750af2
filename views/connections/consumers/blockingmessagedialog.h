// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"
#include "payload/decode/decoder.h"

#include <QCoroTask>
#include <QDialog>
#include <QPointer>

class QBoxLayout;
class QComboBox;
class QPushButton;
class QTabWidget;

namespace dlo {

class Banner;
class HeadersView;
class MaskedTabs;
class PayloadViews;
class PlainLabel;
class Session;

/*! Shows, read-only, the message at which a consumer group is blocked and those behind it, and offers the group's other
    blocked partitions. Deletes itself when it is closed. objectName "blockingMessageDialog". */
class BlockingMessageDialog final : public QDialog
{
    Q_OBJECT
public:
    BlockingMessageDialog(Session &session, const Blockage &blockage, QWidget *parent);

Q_SIGNALS:
    void decodersRequested(dlo::Session *session, const QString &queue, const std::vector<dlo::DecoderId> &shown);

private:
    [[nodiscard]] QBoxLayout *buildButtons();
    void updateButtons(bool hasNext);
    QCoro::Task<void> load();
    void showMessage(const Blockage &blockage, const DeadLetter &message);
    void updateMasking();

    QPointer<Session> m_session;
    std::vector<Blockage> m_blockages;
    //! For each message up to the current one, its distance from the first. The offsets of a log may have gaps.
    std::vector<qint64> m_distances{0};
    DeadLetter m_message;
    quint64 m_generation = 0;
    PlainLabel *m_heading;
    QComboBox *m_partition;
    PlainLabel *m_position;
    Banner *m_banner;
    QAction *m_retry;
    QTabWidget *m_tabs;
    PayloadViews *m_payload = nullptr;
    HeadersView *m_headers;
    MaskedTabs *m_masked = nullptr;
    QPushButton *m_previous = nullptr;
    QPushButton *m_next = nullptr;
    PlainLabel *m_number = nullptr;
};

} // namespace dlo
