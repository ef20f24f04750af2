// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/editor/payload/keysdialog.h"

#include "payload/document/envelope.h"
#include "views/common/banner.h"
#include "views/common/fieldlimit.h"
#include "views/common/plainlabel.h"
#include "views/common/visibledelegate.h"
#include "views/common/text/visibletext.h"
#include "views/editor/payload/payloadeditor.h"
#include "base/core/errorcode.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"

#include <QDialogButtonBox>
#include <QFormLayout>
#include <QGroupBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
using Place = DecryptionKeys::Place;
constexpr int idRole = Qt::UserRole;

//! Only the name can be typed over.
class NameDelegate final : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    QWidget *createEditor(QWidget *, const QStyleOptionViewItem &, const QModelIndex &) const override
    {
        return nullptr;
    }
};

QPushButton *button(const QString &text, const QString &name, const QString &tip, QWidget *parent)
{
    auto *made = plainButton(name, text, parent);
    made->setToolTip(tip);
    return made;
}
} // namespace

KeysDialog::KeysDialog(DecryptionKeys &keys, QWidget *parent)
    : QDialog(parent)
    , m_keys(keys)
    , m_result(hiddenBanner("keysResult", this))
    , m_list(namedWidget<QTreeWidget>("keysList", tr("Decryption keys, in the order they are tried"), this))
    , m_about(wrappedLabel("keysSelected", this))
    , m_up(button(tr("Move &up"), u"keysUp"_s, tr("Try the selected key earlier"), this))
    , m_down(button(tr("Move &down"), u"keysDown"_s, tr("Try the selected key later"), this))
    , m_rename(button(tr("Re&name"), u"keysRename"_s, tr("Rename the selected key"), this))
    , m_remove(button(tr("&Remove…"), u"keysRemove"_s, tr("Remove the selected key"), this))
    , m_test(button(tr("&Test"), u"keysTest"_s, {}, this))
    , m_name(namedWidget<QLineEdit>("keysName", tr("Name of the new key"), this))
    , m_value(namedWidget<QLineEdit>("keysValue", tr("New key"), this))
    , m_problem(wrappedLabel("keysProblem", this))
    , m_add(button(tr("&Add"), u"keysAdd"_s, {}, this))
{
    setUpDialog(this, "keysDialog", tr("Decryption keys"));
    buildLayout();
    connectAll();
    m_keys.read(true);
    fill();
    (m_keys.keys().empty() ? static_cast<QWidget *>(m_name) : m_list)->setFocus();
    resize(620, 520);
}

void KeysDialog::buildLayout()
{
    auto *about = wrappedLabel(
        "keysAbout", this,
        tr("These keys open AES-GCM envelopes and JWE, as a whole payload or in a field. They are tried in "
           "order.\nKeys are stored "
           "in the system keychain and in memory, never in a file. Their names and order are stored in the settings."));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    auto *close = buttons->button(QDialogButtonBox::Close);
    close->setObjectName("keysClose"_L1);
    close->setAutoDefault(false);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *column = dialogColumn(this);
    column->addWidget(about);
    column->addWidget(m_result);
    column->addLayout(listRow(), 1);
    column->addWidget(m_about);
    column->addWidget(addingRow());
    column->addWidget(buttons);
}

QHBoxLayout *KeysDialog::listRow()
{
    m_list->setHeaderLabels({tr("Key"), tr("Storage")});
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setEditTriggers(QAbstractItemView::EditKeyPressed | QAbstractItemView::DoubleClicked);
    m_list->setItemDelegate(new VisibleDelegate(m_list));
    m_list->setItemDelegateForColumn(1, new NameDelegate(m_list));
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    auto *side = nestedColumn(8);
    for (auto *one : {m_up, m_down, m_rename, m_remove, m_test})
        side->addWidget(one);
    side->addStretch(1);
    auto *row = nestedRow(8);
    row->addWidget(m_list, 1);
    row->addLayout(side);
    return row;
}

QWidget *KeysDialog::addingRow()
{
    m_name->setPlaceholderText(tr("Example: orders, before March"));
    m_value->setEchoMode(QLineEdit::Password);
    m_value->setPlaceholderText(tr("AES key in hex or base64"));
    fieldlimit::guard(m_name, DecryptionKeys::maxName);
    fieldlimit::guard(m_value);
    auto *group = new QGroupBox(tr("Add key"), this);
    auto *form = new QFormLayout(group);
    form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    form->addRow(tr("Na&me:"), m_name);
    form->addRow(tr("&Key:"), m_value);
    auto *last = nestedRow(8);
    last->addWidget(m_problem, 1);
    last->addWidget(m_add, 0, Qt::AlignTop);
    form->addRow(last);
    return group;
}

void KeysDialog::connectAll()
{
    connect(&m_keys, &DecryptionKeys::changed, this, &KeysDialog::fill);
    connect(&m_keys, &QObject::destroyed, this, &QDialog::reject);
    connect(&m_keys, &DecryptionKeys::notRemoved, this, [this](const QString &name, const Error &error) {
        const auto why = sentences::ofError(error);
        m_result->show(Banner::Kind::Warning,
                       {tr("Key “%1” is no longer used, but is still in the keychain. %2").arg(visible(name), why.what),
                        tr("Remove it with the system's keychain manager.")});
    });
    connect(m_list, &QTreeWidget::currentItemChanged, this, &KeysDialog::reflect);
    connect(m_list, &QTreeWidget::itemChanged, this, &KeysDialog::renamed);
    connect(m_name, &QLineEdit::textChanged, this, &KeysDialog::reflect);
    connect(m_value, &QLineEdit::textChanged, this, &KeysDialog::reflect);
    connect(m_name, &QLineEdit::returnPressed, m_value, qOverload<>(&QWidget::setFocus));
    connect(m_value, &QLineEdit::returnPressed, this, &KeysDialog::add);
    connect(m_add, &QPushButton::clicked, this, &KeysDialog::add);
    const auto moving = [this](int by) {
        if (const auto *key = current())
            m_keys.move(QString(key->id), by);
    };
    connect(m_up, &QPushButton::clicked, this, [moving] { moving(-1); });
    connect(m_down, &QPushButton::clicked, this, [moving] { moving(1); });
    connect(m_rename, &QPushButton::clicked, this, [this] {
        if (auto *item = m_list->currentItem())
            m_list->editItem(item, 0);
    });
    connect(m_remove, &QPushButton::clicked, this, &KeysDialog::askRemoval);
    connect(m_test, &QPushButton::clicked, this, &KeysDialog::test);
}

void KeysDialog::setEnvelope(const QByteArray &envelope)
{
    if (envelope == m_envelope)
        return;
    m_envelope = envelope;
    m_testing.cancel();
    m_result->dismiss(); // it was about another letter
    reflect();
}

const DecryptionKeys::Key *KeysDialog::current() const
{
    const auto *item = m_list->currentItem();
    if (!item)
        return nullptr;
    const auto found = std::ranges::find(m_keys.keys(), item->data(0, idRole).toString(), &DecryptionKeys::Key::id);
    return found == m_keys.keys().end() ? nullptr : &*found;
}

QString KeysDialog::whereKept(const DecryptionKeys::Key &key)
{
    switch (key.place) {
    case Place::Keychain:
        return tr("Keychain");
    case Place::ThisRun:
        return key.trouble ? tr("Memory only (until exit)") : tr("Saving to keychain…");
    case Place::NotRead:
        return key.trouble ? tr("Could not be read") : tr("Loading…");
    case Place::Lost:
        return tr("Missing from keychain");
    }
    return {};
}

void KeysDialog::fill()
{
    const auto *before = current();
    const auto id = before ? before->id : QString();
    const QSignalBlocker quiet(m_list);
    m_list->clear();
    for (const auto &key : m_keys.keys()) {
        auto *item = new QTreeWidgetItem(m_list, {key.name, whereKept(key)});
        item->setData(0, idRole, key.id);
        item->setFlags(item->flags() | Qt::ItemIsEditable);
        if (key.id == id || (id.isEmpty() && !m_list->currentItem()))
            m_list->setCurrentItem(item);
    }
    reflect();
}

void KeysDialog::reflect()
{
    const auto *key = current();
    const auto row = m_list->indexOfTopLevelItem(m_list->currentItem());
    m_up->setEnabled(key && row > 0);
    m_down->setEnabled(key && row + 1 < m_list->topLevelItemCount());
    m_rename->setEnabled(key);
    m_remove->setEnabled(key);
    const bool usable = key && std::ranges::contains(m_keys.usable().names, key->name);
    m_test->setEnabled(usable && !m_envelope.isEmpty());
    m_test->setToolTip(m_envelope.isEmpty() ? tr("Select a message whose payload the broker returned encrypted")
                                            : tr("Test the selected key on the current message"));
    QString about = m_keys.keys().empty() ? tr("No keys yet. Add one below.") : QString();
    if (key && key->trouble && key->place == Place::ThisRun)
        about = tr("This key is available until you quit and must then be entered again. %1")
                    .arg(sentences::ofError(*key->trouble).what);
    else if (key && key->trouble)
        about = sentences::ofError(*key->trouble).what;
    else if (key && key->place == Place::Lost)
        about = tr("This key is no longer in the keychain. Remove it here, then add it again if you have it.");
    showLine(m_about, about);

    const bool typed = !m_value->text().isEmpty();
    const auto bad = typed ? DecryptionKeys::problemOf(DecryptionKeys::typed(m_value->text()).reveal()) : QString();
    const auto badName = m_name->text().isEmpty() ? QString() : m_keys.problemOfName(m_name->text());
    const auto code = bad.isEmpty() ? badName : bad;
    m_problem->setText(code.isEmpty() ? QString() : problem({.code = code}));
    m_add->setEnabled(typed && code.isEmpty() && !m_name->text().trimmed().isEmpty());
}

QString KeysDialog::problem(const Error &error)
{
    const auto &code = error.code;
    switch (errorCodeOf(code)) {
    case ErrorCode::KeyNotHex:
        return tr("A key must be hex digits (0–9, a–f), or the same in base64.");
    case ErrorCode::KeyLength:
    case ErrorCode::KeyEmpty:
        return tr("A key must have 32, 48 or 64 digits.");
    case ErrorCode::KeyKnown:
        return tr("This key already exists as “%1”.").arg(visible(error.serverText));
    case ErrorCode::KeyNameTaken:
        return tr("A key with this name already exists.");
    case ErrorCode::KeyNameLong:
        return fieldlimit::sentence(DecryptionKeys::maxName);
    case ErrorCode::KeyNameEmpty:
        return tr("Enter a name for the key.");
    case ErrorCode::TooManyKeys:
        return tr("The limit is %Ln key(s). Remove one first.", nullptr, DecryptionKeys::maxKeys);
    default:
        return sentences::ofError(error).what;
    }
}

void KeysDialog::add()
{
    if (!m_add->isEnabled())
        return;
    const auto name = m_name->text();
    const Secret value = DecryptionKeys::typed(m_value->text());
    if (const auto added = m_keys.add(name, value); !added)
        return m_problem->setText(problem(added.error()));
    m_value->clear();
    m_name->clear();
    m_list->setCurrentItem(m_list->topLevelItem(m_list->topLevelItemCount() - 1));
}

void KeysDialog::renamed(QTreeWidgetItem *item)
{
    const auto id = item->data(0, idRole).toString();
    const auto result = m_keys.rename(id, item->text(0));
    if (!result)
        m_result->show(Banner::Kind::Warning, {tr("Could not rename the key. %1").arg(problem(result.error())), {}});
    // The list is made anew once the cell has been left.
    QMetaObject::invokeMethod(this, &KeysDialog::fill, Qt::QueuedConnection);
}

void KeysDialog::askRemoval()
{
    const auto *key = current();
    if (!key)
        return;
    auto *box = questionBox("keysRemoval", QMessageBox::Warning, tr("Remove key"),
                            tr("Remove key “%1”?").arg(visible(key->name)), this);
    box->setInformativeText(tr("The key is also removed from the keychain. This cannot be undone. Payloads encrypted "
                               "with it cannot be decrypted until it is added again."));
    auto *remove = addAnswer(box, "keysRemoveNow", tr("&Remove"));
    connect(remove, &QPushButton::clicked, this, [this, id = key->id] { m_keys.remove(id); });
    box->open();
}

void KeysDialog::test()
{
    const auto *key = current();
    const auto usable = m_keys.usable();
    const auto at = key ? std::ranges::find(usable.names, key->name) - usable.names.begin() : 0;
    if (!key || at == std::ssize(usable.names) || m_envelope.isEmpty())
        return;
    const auto tryKey = [envelope = m_envelope, value = usable.values[size_t(at)]] {
        return envelope::openWithAny(envelope, {&value, 1}).has_value();
    };
    if (m_envelope.size() <= PayloadEditor::syncLimit)
        return sayTest(key->name, tryKey());
    m_testing.start(this, tryKey, [this, name = key->name](bool opens) { sayTest(name, opens); });
}

void KeysDialog::sayTest(const QString &name, bool opens)
{
    if (opens)
        m_result->show(Banner::Kind::Success, {tr("Key “%1” decrypts the current payload.").arg(visible(name)), {}});
    else
        m_result->show(Banner::Kind::Warning,
                       {tr("Key “%1” does not decrypt the current payload.").arg(visible(name)),
                        tr("The payload was encrypted with another key or is corrupt.")});
}

} // namespace dlo
