// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpmessage.h"
#include "base/core/result.h"

#include <rabbitmq-c/amqp.h>

#include <array>
#include <memory>

// librabbitmq's properties <-> the Header rows of amqpmessage.h, exact in both directions. Pure, any thread.
namespace dlo::rabbitmq {

//! Exactly one of the members is set, except for the header table.
struct PropertySlot
{
    QString name = {};
    amqp_flags_t flag = 0;
    amqp_bytes_t amqp_basic_properties_t::*text = nullptr;
    uint8_t amqp_basic_properties_t::*octet = nullptr;
    uint64_t amqp_basic_properties_t::*time = nullptr;
};
[[nodiscard]] const std::array<PropertySlot, 14> &propertySlots();

[[nodiscard]] amqp_table_t headerTableOf(const amqp_basic_properties_t &properties); //!< empty if it is absent
[[nodiscard]] QByteArrayView redriveIdOf(const amqp_basic_properties_t &properties);

//! The properties, then the header table in its order.
[[nodiscard]] std::vector<Header> decodeProperties(const amqp_basic_properties_t &properties);

struct DeliveryInfo
{
    DeliveryTag tag = {};
    bool redelivered = false;
    QByteArrayView exchange = {};
    QByteArrayView routingKey = {};
};

//! Fills in every member, and copies what it needs from \a info and \a properties.
[[nodiscard]] Delivery decodeDelivery(const DeliveryInfo &info, const amqp_basic_properties_t &properties,
                                      QByteArray body);

//! Properties for amqp_basic_publish(), with the memory that they point into. Cheap to copy.
class EncodedProperties
{
public:
    [[nodiscard]] const amqp_basic_properties_t *get() const;
    //! Of the whole content header frame, to compare with frame_max.
    [[nodiscard]] qsizetype frameSize() const;

private:
    friend Result<EncodedProperties> encodeProperties(const std::vector<Header> &headers);
    struct Storage;
    std::shared_ptr<const Storage> m_storage;
};

//! Ignores envelope rows. The error has a code of HeaderProblem, and names the header. Does not limit the frame size.
[[nodiscard]] Result<EncodedProperties> encodeProperties(const std::vector<Header> &headers);
//! EncodedProperties::frameSize()
[[nodiscard]] Result<qsizetype> headerFrameSize(const std::vector<Header> &headers);
//! The Delivery::fingerprint of a saved message. Empty if its headers cannot be encoded.
[[nodiscard]] QByteArray fingerprintOf(const AmqpMessage &message);
//! Includes "headers", whose row has the value "{}" and stands for a header table that is present but empty.
[[nodiscard]] QStringList propertyNames();

} // namespace dlo::rabbitmq
