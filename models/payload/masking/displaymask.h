// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "payload/fields/messagedecoder.h"
#include "payload/masking/maskrules.h"

#include <QHash>
#include <QObject>

namespace dlo {

//! The failure causes of one queue, as \c rules let them be shown.
struct MaskedCauses
{
    MaskRules rules = {};
    QHash<QString, QString> texts = {}; //!< by the real cause
};

/*! What the screen masks right now. Like DisplayTime, there is one for the process, so that no view can be left out
   of the wiring. Views read it when they render and again on changed(). GUI thread; pass MaskRules to workers. */
class DisplayMask final : public QObject
{
    Q_OBJECT
public:
    [[nodiscard]] static DisplayMask &instance();
    //! The rules to apply to the current connection's messages. Empty while revealed.
    [[nodiscard]] static MaskRules active();
    //! The same for views that show messages of any connection, by profile ID.
    [[nodiscard]] static MaskRules activeFor(const QString &connection);

    //! What the rules of \a connection see its messages through.
    [[nodiscard]] static MessageDecoder decoderFor(const QString &connection = instance().connection());

    [[nodiscard]] MaskRules rules(const QString &connection) const { return m_rules.value(connection); }
    [[nodiscard]] bool hasRules() const { return !m_rules.isEmpty(); } //!< for any connection
    [[nodiscard]] const QString &connection() const { return m_connection; }
    [[nodiscard]] bool isRevealed() const { return m_revealed; }

    void setRules(const QHash<QString, MaskRules> &rules); //!< by profile ID; ends revealing
    void setConnection(const QString &connection); //!< ends revealing if it is another one
    void setDecoders(std::function<MessageDecoder(const QString &connection)> source)
    {
        m_decoders = std::move(source);
    }
    void setRevealed(bool revealed);

    //! For places that have a cause but not its messages. Causes that were masked with other rules are ignored.
    void addCauses(const QString &connection, const QString &queue, const MaskedCauses &causes);
    //! Also masks while revealed. Only the marker if the connection has rules and \a cause was not added under them.
    [[nodiscard]] QString maskedCause(const QString &connection, const QString &queue, const QString &cause) const;

Q_SIGNALS:
    void changed(); //!< never while no connection has or had rules

private:
    DisplayMask() = default;

    QHash<QString, MaskRules> m_rules;
    std::function<MessageDecoder(const QString &)> m_decoders;
    QHash<std::pair<QString, QString>, MaskedCauses> m_causes; //!< by connection and queue
    QString m_connection;
    bool m_revealed = false;
};

} // namespace dlo
