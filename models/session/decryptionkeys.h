// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "base/core/secret.h"

#include <QCoroTask>
#include <QHash>
#include <QObject>
#include <QPointer>
#include <QString>

#include <optional>
#include <vector>

class QSettings;

namespace dlo {

class KeyRing;
class SecretStore;

/*! The keys that open encrypted payloads: named, shared by all connections, and tried in order.

    A value is kept in the keychain only (SecretStore), and in memory while the program runs; names and order are in the
   settings. Without a keychain a key is there for this run only, name and all. GUI thread. */
class DecryptionKeys : public QObject
{
    Q_OBJECT
public:
    enum class Place : std::uint8_t
    {
        Keychain, //!< kept, and read
        ThisRun, //!< not kept: see Key::trouble
        NotRead, //!< the keychain has not been asked yet, or did not let us in (Key::trouble)
        Lost, //!< the keychain has no such entry any more
    };
    struct Key
    {
        QString id = {};
        QString name = {};
        Place place = Place::NotRead;
        std::optional<Error> trouble = std::nullopt; //!< the keychain's answer
    };
    static constexpr int maxKeys = 50;
    static constexpr int maxName = 100; //!< UTF-16 units

    DecryptionKeys(QSettings &settings, SecretStore &secrets, QObject *parent = nullptr);
    ~DecryptionKeys() override;

    [[nodiscard]] const std::shared_ptr<KeyRing> &ring() const { return m_ring; }
    //! Uses \a values in place of the stored keys. For commands, which save none.
    void useOnly(const std::vector<Secret> &values);

    [[nodiscard]] const std::vector<Key> &keys() const { return m_keys; }

    //! Asks the keychain for the values that are not there yet, once; \a again: also for those it did not give. That
    //! may open a window of the system, so it waits for the first envelope.
    void read(bool again = false);
    [[nodiscard]] bool isRead() const { return m_read && !m_reading; }

    //! Names and values of those that can be used, in their order.
    struct Usable
    {
        std::vector<QString> names = {};
        std::vector<Secret> values = {};
    };
    [[nodiscard]] Usable usable() const;
    //! Their values, once the keychain has answered. None when \a keys has gone.
    static QCoro::Task<std::vector<Secret>> values(QPointer<DecryptionKeys> keys);

    //! The hex digits of a key as it was pasted. What is no key is left for problemOf() to name.
    [[nodiscard]] static Secret typed(const QString &text);
    //! Why this cannot be a key: "key-empty", "key-length" (other than 32, 48 or 64), "key-not-hex". Null: it can.
    [[nodiscard]] static QString problemOf(QByteArrayView value);
    /*! Adds a key at the end; it can be used at once, and changed() comes again when the keychain has answered.
        Rejected, nothing added: the codes of problemOf(), those of problemOfName(), "key-known" (serverText: the name
       of the key that has this value), "too-many-keys". */
    Result<void> add(const QString &name, const Secret &value);
    //! "key-name-empty", "key-name-long", "key-name-taken" (by another than \a id). Null: it can be the name.
    [[nodiscard]] QString problemOfName(const QString &name, const QString &id = {}) const;
    //! Rejected with the code of problemOfName(); NotFound "no-key".
    Result<void> rename(const QString &id, const QString &name);
    //! Up by a negative \a by; nothing happens at the end of the list. What was opened already stays as it is.
    void move(const QString &id, int by);
    //! Forgets it here at once; notRemoved() when the keychain keeps it all the same.
    void remove(const QString &id);

Q_SIGNALS:
    void changed(); //!< the list, or what is known of a key
    void notRemoved(const QString &name, const dlo::Error &error);

private:
    [[nodiscard]] Key *find(const QString &id);
    void load();
    void save();
    QCoro::Task<void> readAll();
    QCoro::Task<void> keep(QString id, Secret value);
    QCoro::Task<void> forget(QString id, QString name);

    QSettings &m_settings;
    QPointer<SecretStore> m_secrets;
    std::shared_ptr<KeyRing> m_ring;
    std::vector<Key> m_keys;
    QHash<QString, Secret> m_values; //!< by id
    QStringList m_removed; //!< ids, so that another window's list does not bring them back
    bool m_read = false;
    bool m_reading = false;
};

} // namespace dlo
