// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/fulfilmentvalidator.h"

#include <QDate>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::practice::fulfilment {

namespace {

using Input = JsonDoc::Value;
using InputKind = JsonDoc::Kind;

constexpr int longestInput = 50; // Pydantic leaves out the middle of a longer one

bool isPythonInt(Input value)
{
    const QByteArray digits = value.raw().toLower();
    return value.is(InputKind::Number) && !digits.contains('.') && !digits.contains('e');
}

struct PythonValue
{
    const char *type;
    QByteArray text;
};

PythonValue inPython(Input value, int depth = 0)
{
    if (depth > longestInput)
        return {"", {}};
    QByteArrayList parts;
    switch (value.kind()) {
    case InputKind::Null:
        return {"NoneType", "None"};
    case InputKind::False:
        return {"bool", "False"};
    case InputKind::True:
        return {"bool", "True"};
    case InputKind::Number:
        return {isPythonInt(value) ? "int" : "float", value.raw()};
    case InputKind::String:
        return {"str", '\'' + value.text().replace('\\', "\\\\").replace('\n', "\\n").replace('\'', "\\'") + '\''};
    case InputKind::Array:
        for (const Input element : value.children())
            parts.append(inPython(element, depth + 1).text);
        return {"list", '[' + parts.join(", ") + ']'};
    case InputKind::Object:
        break;
    }
    for (const auto &[name, member] : value.members())
        parts.append('\'' + name + "': " + inPython(member, depth + 1).text);
    return {"dict", '{' + parts.join(", ") + '}'};
}

//! Why \a text does not begin with a date; empty if it does.
QByteArray dateProblem(const QString &text)
{
    if (text.size() < 10)
        return "input is too short";
    if (text.first(4).toInt() <= 0)
        return "invalid character in year";
    if (text[4] != u'-' || text[7] != u'-')
        return "invalid date separator, expected `-`";
    if (const int month = text.sliced(5, 2).toInt(); month < 1 || month > 12)
        return "month value is outside expected range of 1-12";
    return QDate::fromString(text.first(10), Qt::ISODate).isValid() ? "" : "day value is outside expected range";
}

class OrderValidator
{
public:
    explicit OrderValidator(Input order)
    {
        checkModel({}, order, "Order",
                   {{"orderId", &OrderValidator::checkString},
                    {"customerId", &OrderValidator::checkString},
                    {"status", &OrderValidator::checkStatus},
                    {"placedAt", &OrderValidator::checkTime},
                    {"totalCents", &OrderValidator::checkInteger},
                    {"items", &OrderValidator::checkItems}});
    }

    [[nodiscard]] const QByteArrayList &errors() const { return m_errors; }

private:
    struct Field
    {
        const char *name;
        void (OrderValidator::*check)(const QByteArray &, Input);
    };

    void reject(const QByteArray &path, Input value, const char *type, const QByteArray &message)
    {
        const PythonValue input = inPython(value);
        QString text = QString::fromUtf8(input.text);
        if (text.size() > longestInput)
            text = text.first(longestInput / 2) + "..."_L1 + text.last(longestInput / 2 - 1);
        m_errors.append(path + (path.isEmpty() ? "  " : "\n  ") + message + " [type=" + type
                        + ", input_value=" + text.toUtf8() + ", input_type=" + input.type
                        + "]\n    For further information visit https://errors.pydantic.dev/2.14/v/" + type);
    }

    void checkModel(const QByteArray &path, Input value, const QByteArray &model, std::initializer_list<Field> fields)
    {
        if (!value.isObject()) {
            reject(path, value, "model_type", "Input should be a valid dictionary or instance of " + model);
            return;
        }
        for (const Field &field : fields) {
            const QByteArray inner = path + (path.isEmpty() ? "" : ".") + field.name;
            if (const Input member = value[field.name]; member.isValid())
                (this->*field.check)(inner, member);
            else
                reject(inner, value, "missing", "Field required");
        }
    }

    void checkString(const QByteArray &path, Input value)
    {
        if (!value.isString())
            reject(path, value, "string_type", "Input should be a valid string");
    }

    void checkInteger(const QByteArray &path, Input value)
    {
        if (!isPythonInt(value))
            reject(path, value, "int_type", "Input should be a valid integer");
    }

    void checkStatus(const QByteArray &path, Input value)
    {
        if (value.text() != "PAID" && value.text() != "INVOICED")
            reject(path, value, "literal_error", "Input should be 'PAID' or 'INVOICED'");
    }

    void checkTime(const QByteArray &path, Input value)
    {
        static const QRegularExpression unixTime(uR"(\A-?\d+(\.\d+)?\z)"_s);
        static const QRegularExpression afterDate(
            uR"(\A([Tt _]([01]\d|2[0-3]):[0-5]\d(:[0-5]\d([.,]\d+)?)?(?<zone>[Zz]|[-+]([01]\d|2[0-3]):?[0-5]\d)?)?\z)"_s);
        const QString text = QString::fromUtf8(value.text());
        if (value.is(InputKind::Number) || unixTime.match(text).hasMatch())
            return;
        const auto time = afterDate.match(text.mid(10));
        QByteArray problem = dateProblem(text);
        if (problem.isEmpty() && !time.hasMatch())
            problem = "unexpected extra characters at the end of the input";
        if (!value.isString())
            reject(path, value, "datetime_type", "Input should be a valid datetime");
        else if (!problem.isEmpty())
            reject(path, value, "datetime_from_date_parsing", "Input should be a valid datetime or date, " + problem);
        else if (!time.hasCaptured(u"zone"))
            reject(path, value, "timezone_aware", "Input should have timezone info");
    }

    void checkItems(const QByteArray &path, Input value)
    {
        if (!value.isArray()) {
            reject(path, value, "list_type", "Input should be a valid list");
            return;
        }
        for (int index = 0; const Input item : value.children())
            checkModel(path + '.' + QByteArray::number(index++), item, "Item",
                       {{"sku", &OrderValidator::checkString}, {"quantity", &OrderValidator::checkInteger}});
    }

    QByteArrayList m_errors;
};

} // namespace

QByteArray validationError(JsonDoc::Value order)
{
    const OrderValidator validator(order);
    const QByteArrayList &errors = validator.errors();
    if (errors.isEmpty())
        return {};
    return QByteArray::number(errors.size()) + (errors.size() == 1 ? " validation error" : " validation errors")
        + " for Order\n" + errors.join('\n');
}

} // namespace dlo::practice::fulfilment
