<?php
// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// Symfony Messenger with the transports "orders" and "orders.dlq", and two retries.
// Usage: symfony_worker.php php|json consume|ORDER URL. A consumer prints each order that it tries.

use Symfony\Component\DependencyInjection\ServiceLocator;
use Symfony\Component\EventDispatcher\EventDispatcher;
use Symfony\Component\Messenger\Bridge\Amqp\Transport\AmqpTransportFactory;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\EventListener;
use Symfony\Component\Messenger\Handler\HandlersLocator;
use Symfony\Component\Messenger\MessageBus;
use Symfony\Component\Messenger\Middleware\HandleMessageMiddleware;
use Symfony\Component\Messenger\Retry\MultiplierRetryStrategy;
use Symfony\Component\Messenger\Transport\Serialization;
use Symfony\Component\Messenger\Transport\Serialization\Normalizer\FlattenExceptionNormalizer;
use Symfony\Component\Messenger\Worker;
use Symfony\Component\Serializer;

foreach (['Messenger', 'Messenger/Bridge/Amqp', 'Serializer', 'PropertyAccess', 'EventDispatcher', 'DependencyInjection', 'ErrorHandler'] as $part) {
    require_once "Symfony/Component/$part/autoload.php";
}

class Order
{
    public object $customer;
    public object $payer;

    public function __construct(public int $n, public int $version)
    {
        $this->customer = $this->payer = new stdClass(); // PHP serializes the second as a numbered reference
    }
}

[, $format, $task, $url] = $argv;
$normalizers = [new Serializer\Normalizer\DateTimeNormalizer(), new FlattenExceptionNormalizer(),
    new Serializer\Normalizer\ArrayDenormalizer(), new Serializer\Normalizer\ObjectNormalizer()];
$json = new Serializer\Serializer($normalizers, [new Serializer\Encoder\JsonEncoder()]);
$serializer = $format === 'php' ? new Serialization\PhpSerializer()
    : new Serialization\Serializer($json, 'json', ['ignored_attributes' => ['customer', 'payer']]);
$transport = fn (string $name) => (new AmqpTransportFactory())->createTransport("$url/$name", [], $serializer);
[$orders, $failed] = [$transport('orders'), $transport('orders.dlq')];

if ($task !== 'consume') {
    $failed->setup();
    $orders->send(new Envelope(new Order(...json_decode($task, true))));
    exit;
}

$handle = function (Order $order) {
    if ($order->customer !== $order->payer) {
        throw new LogicException('The message is damaged');
    }
    // A serialized object cannot be patched, so a file stands for the repaired handler.
    $version = (int) (@file_get_contents(getenv('SYMFONY_VERSION_FILE')) ?: $order->version);
    echo json_encode(['n' => $order->n, 'version' => $version]), "\n";
    if ($version !== 3) {
        throw new RuntimeException('Unknown payload version');
    }
};
$only = fn (object $service) => new ServiceLocator(['orders' => fn () => $service]);
$events = new EventDispatcher();
$events->addSubscriber(new EventListener\AddErrorDetailsStampListener());
$events->addSubscriber(new EventListener\SendFailedMessageForRetryListener($only($orders), $only(new MultiplierRetryStrategy(2, 10))));
$events->addSubscriber(new EventListener\SendFailedMessageToFailureTransportListener($only($failed)));
$bus = new MessageBus([new HandleMessageMiddleware(new HandlersLocator([Order::class => [$handle]]))]);
(new Worker(['orders' => $orders], $bus, $events))->run(['sleep' => 20000]);
