// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "views/overview/depth/depthdrawing.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>

#include <stop_token>

class QSettings;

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
        QSet<QByteArray> decided = {}; //!< see CauseStack::Preference
        bool fitsCauses = false; //!< replace the span with one that shows when the causes began
        bool fitsRise = false; //!< without causes, replace it with one that shows when the depth rose
    };

    DepthLoader(DepthKeeper &keeper, QSettings &settings, QObject *parent); //!< \a settings outlives it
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
    QSettings &m_settings;
    std::stop_source m_stop;
    std::shared_ptr<const DepthDrawing> m_drawing = std::make_shared<DepthDrawing>();
    std::optional<Error> m_error;
    std::optional<EpochMs> m_endOfFile;
    bool m_loading = false;
};

} // namespace dlo
