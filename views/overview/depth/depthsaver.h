// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/text/sentences.h"
#include "views/overview/depth/depthpicture.h"
#include "monitoring/depth/depthspan.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>

#include <functional>
#include <stop_token>

class QFileDialog;

namespace dlo {

class DepthKeeper;

//! Asks where to save the depth chart or another picture, and saves it: as PNG with twice the pixels, as SVG, or, where
//! there is a history, its figures as CSV. The kind is that of the file's suffix. Writes on a worker.
class DepthSaver : public QObject
{
    Q_OBJECT
public:
    //! What is to be saved, asked for when the person has chosen a file.
    struct Figures
    {
        QPointer<DepthKeeper> keeper = nullptr; //!< null: no CSV
        QString broker = {};
        DepthSpan span = {};
    };
    using MakePicture = std::function<Picture()>;

    //! \a title is that of the dialog, which suggests the file \a name.
    DepthSaver(MakePicture picture, const QString &title, const QString &name, QWidget *parent);
    ~DepthSaver() override; //!< stops what is being written

    void ask(const Figures &figures);

Q_SIGNALS:
    void saved(const dlo::sentences::Message &message);
    void failed(const dlo::sentences::Message &message);

private:
    void save(const QString &file, const Figures &figures);
    void write(const QString &file, std::function<QByteArray()> bytes);
    QCoro::Task<void> exportCsv(QString file, Figures figures);

    MakePicture m_picture;
    QString m_title;
    QString m_name;
    QWidget *m_parent;
    QPointer<QFileDialog> m_dialog;
    QString m_folder;
    std::stop_source m_stop;
};

} // namespace dlo
