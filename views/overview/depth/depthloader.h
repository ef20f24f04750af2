// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "views/overview/depth/depthdrawing.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>

#include <stop_token>

namespace dlo {

class DepthKeeper;
class Session;

//! Makes a DepthDrawing from the depth history and the failure histories of one or more sessions, on worker threads.
//! GUI thread.
class DepthLoader final : public QObject
{
    Q_OBJECT
public:
    struct Request
    {
        QList<DepthKey> selected = {}; //!< empty: all queues
        DepthSpan span = {};
        int pixels = 1;
        bool fitsRange = false; //!< replace the span with one that shows when the causes began
    };

    DepthLoader(DepthKeeper &keeper, QObject *parent);
    ~DepthLoader() override;

    //! Cancels the previous request. The old drawing stays until the new one is ready.
    void load(const QList<QPointer<Session>> &sessions, const Request &request);
    void clear();
    [[nodiscard]] bool isLoading() const { return m_loading; }
    [[nodiscard]] const std::shared_ptr<const DepthDrawing> &drawing() const { return m_drawing; } //!< never null
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }
    //! Where the time axis of an opened file ends: shortly after its last failure.
    [[nodiscard]] std::optional<EpochMs> endOfFile() const { return m_endOfFile; }

Q_SIGNALS:
    void changed();

private:
    QCoro::Task<Result<DepthDrawing>> read(QList<QPointer<Session>> sessions, Request request, std::stop_token stop);

    QPointer<DepthKeeper> m_keeper;
    std::stop_source m_stop;
    std::shared_ptr<const DepthDrawing> m_drawing = std::make_shared<DepthDrawing>();
    CauseStack::Colours m_colours; //!< of every cause that has been drawn
    std::optional<Error> m_error;
    std::optional<EpochMs> m_endOfFile;
    bool m_loading = false;
};

} // namespace dlo
