// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/list/payloadcolumndialog.h"

#include "payload/fields/headerfield.h"
#include "base/core/job.h"
#include "payload/masking/displaymask.h"
#include "views/common/dialogparts.h"
#include "views/common/namedparts.h"
#include "views/common/visibledelegate.h"

#include <QDialogButtonBox>
#include <QFuture>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPushButton>
#include <QStringListModel>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace dlo {

PayloadColumnDialog::PayloadColumnDialog(const LetterStore &letters, const MessageDecoder &decoder, bool hasHeaders,
                                         QWidget *parent)
    : QDialog(parent)
    , m_hasHeaders(hasHeaders)
    , m_path(namedWidget<QLineEdit>("payloadColumnPath", this))
    , m_list(namedWidget<QListView>("payloadColumnPlaces", tr("Paths found in these messages"), this))
    , m_offered(new QStringListModel(this))
    , m_note(wrappedLabel("payloadColumnNote"_L1, this))
{
    setUpDialog(this, "payloadColumnDialog", tr("Add column"));
    build();
    connect(m_path, &QLineEdit::textChanged, this, &PayloadColumnDialog::reflect);
    connect(m_list, &QListView::clicked, this,
            [this](const QModelIndex &index) { m_path->setText(index.data().toString()); });
    connect(m_list, &QListView::activated, this, [this](const QModelIndex &index) {
        m_path->setText(index.data().toString());
        choose();
    });
    onWorker([sample = SearchVocabulary::sample(letters), masks = DisplayMask::active(), decoder] {
        return SearchVocabulary::of(sample, masks, decoder);
    }).then(this, [this](const SearchVocabulary &vocabulary) { offer(vocabulary); });
    for (qsizetype row = 0; row < std::min<qsizetype>(letters.size(), 20); ++row) {
        for (const Header &header : letters.entry(row).headers())
            m_places.append("header:"_L1 + (header.name == u"routing_key" ? routingKeyField : header.name));
    }
    m_places.prepend(u"payload"_s);
    m_places.removeDuplicates();
    reflect();
}

void PayloadColumnDialog::setTexts(const QString &title, const QString &button, const QString &hint)
{
    setWindowTitle(title);
    m_add->setText(button);
    m_hint = hint;
    reflect();
}

void PayloadColumnDialog::build()
{
    m_path->setPlaceholderText(m_hasHeaders ? tr("/customer/id, $.items[0].sku or header:tenant")
                                            : tr("/customer/id or $.items[0].sku"));
    m_path->setMaxLength(int(longestColumnPath));
    m_path->setClearButtonEnabled(true);
    m_path->installEventFilter(this);
    m_list->setModel(m_offered);
    m_list->setItemDelegate(new VisibleDelegate(m_list));
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setUniformItemSizes(true);
    auto *buttons = dialogButtons(this, QDialogButtonBox::NoButton, &PayloadColumnDialog::choose);
    m_add = buttons->addButton(tr("&Add column"), QDialogButtonBox::AcceptRole);
    m_add->setObjectName(u"payloadColumnAdd"_s);
    m_add->setDefault(true);
    buttons->addButton(QDialogButtonBox::Cancel);
    auto *column = new QVBoxLayout(this);
    column->addWidget(labelFor(m_path, tr("&Path:")));
    column->addWidget(m_path);
    column->addWidget(m_list, 1);
    column->addWidget(m_note);
    column->addWidget(buttons);
    resize(420, 380);
}

void PayloadColumnDialog::offer(const SearchVocabulary &vocabulary)
{
    const QStringList others = std::exchange(m_places, {});
    for (const auto &place : vocabulary.places)
        m_places.append(place.pointer.isEmpty() ? place.path : place.pointer);
    m_places += others;
    reflect();
}

void PayloadColumnDialog::reflect()
{
    const QString typed = m_path->text().trimmed();
    const bool fine = FieldPath::parse(typed).has_value();
    const QStringList fitting = m_places.contains(typed) ? m_places : m_places.filter(typed, Qt::CaseInsensitive);
    if (m_offered->stringList() != fitting)
        m_offered->setStringList(fitting);
    // A word that only narrows the list is not a field yet.
    const bool isSearch = !fitting.isEmpty() && !m_places.contains(typed) && !m_places.contains(u'/' + typed)
        && std::ranges::all_of(typed, [](QChar c) { return c.isLetterOrNumber(); });
    m_add->setEnabled(fine && !isSearch);
    const QString invalid = m_hasHeaders ? tr("Invalid path. Enter a JSON Pointer, a JSONPath or header:NAME.")
                                         : tr("Invalid path. Enter a JSON Pointer or a JSONPath.");
    m_note->setText(fine || typed.isEmpty() ? m_hint : invalid);
}

void PayloadColumnDialog::choose()
{
    const auto path = FieldPath::parse(m_path->text());
    if (!path || !isVisible()) // Enter in the list reaches the default button as well
        return;
    Q_EMIT chosen(*path);
    accept();
}

//! From the line down into the list.
bool PayloadColumnDialog::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_path && event->type() == QEvent::KeyPress && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Down
        && m_offered->rowCount() > 0) {
        m_list->setFocus(Qt::OtherFocusReason);
        if (!m_list->currentIndex().isValid())
            m_list->setCurrentIndex(m_offered->index(0));
        return true;
    }
    return QDialog::eventFilter(watched, event);
}

} // namespace dlo
