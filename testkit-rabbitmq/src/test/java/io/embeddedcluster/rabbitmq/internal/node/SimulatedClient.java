package io.embeddedcluster.rabbitmq.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.rabbitmq.internal.channel.Channel;
import io.embeddedcluster.rabbitmq.internal.channel.ChannelOwner;
import io.embeddedcluster.rabbitmq.internal.channel.Login;
import io.embeddedcluster.rabbitmq.internal.channel.Request;
import io.embeddedcluster.rabbitmq.internal.wire.AmqpException;
import io.embeddedcluster.rabbitmq.internal.wire.ClientMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Content;
import io.embeddedcluster.rabbitmq.internal.wire.FieldValue;
import io.embeddedcluster.rabbitmq.internal.wire.MessageProperties;
import io.embeddedcluster.rabbitmq.internal.wire.MethodId;
import io.embeddedcluster.rabbitmq.internal.wire.Property;
import io.embeddedcluster.rabbitmq.internal.wire.ServerMethod;
import io.embeddedcluster.rabbitmq.internal.wire.Table;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A publisher and a consumer inside one run of a simulated node. After an error, or now and then, it opens a new channel. */
final class SimulatedClient implements ChannelOwner {

    static final List<String> QUEUES = List.of("quorum", "classic");
    static final String DEAD_LETTERS = "dead";

    private static final Duration PAUSE = Duration.ofMillis(40);

    private final RabbitNode node;
    private final Host host;
    private final RabbitSimulation simulation;
    private final RandomGenerator random;
    private final Login login;
    private final Channel channel;
    private final NavigableMap<Long, String> unconfirmed = new TreeMap<>();
    private long publishedCount;
    private boolean isOpen = true;

    SimulatedClient(RabbitNode node, RabbitSimulation simulation) {
        this.node = node;
        this.host = node.broker().node().host();
        this.simulation = simulation;
        this.random = host.random("client");
        this.login = new Login(
                node.broker().node().ids().next(), "guest", "/", host.name().value(), false);
        this.channel = new Channel(node.broker(), this, 1);
    }

    void start() {
        send(new ClientMethod.Plain(MethodId.CHANNEL_OPEN));
        send(new ClientMethod.SelectConfirms(false));
        send(new ClientMethod.Qos(0, 3, false));
        declare(DEAD_LETTERS, Table.EMPTY.with("x-queue-type", "quorum"));
        declare(
                "quorum",
                Table.EMPTY
                        .with("x-queue-type", "quorum")
                        .with("x-delivery-limit", FieldValue.of(2))
                        .with("x-overflow", "reject-publish")
                        .with("x-dead-letter-strategy", "at-least-once")
                        .with("x-dead-letter-exchange", "")
                        .with("x-dead-letter-routing-key", DEAD_LETTERS));
        declare("classic", Table.EMPTY);
        List.of("quorum", "classic", DEAD_LETTERS)
                .forEach(queue -> send(new ClientMethod.Consume(queue, queue, false, false, false, Table.EMPTY)));
        work();
    }

    private void declare(String queue, Table arguments) {
        send(new ClientMethod.DeclareQueue(queue, false, true, false, false, true, arguments));
    }

    private void send(ClientMethod method) {
        if (isOpen) {
            channel.accept(new Request(method));
        }
    }

    private void work() {
        if (isOpen && simulation.isStormy()) {
            if (random.nextInt(60) == 0) {
                reopen();
                return;
            }
            String body = login.connectionId() + "/" + ++publishedCount;
            unconfirmed.put(publishedCount, body);
            Content content = new Content(
                    MessageProperties.NONE
                            .with(Property.DELIVERY_MODE, new FieldValue.Whole('B', 2))
                            .toBytes(),
                    UTF_8.encode(body));
            channel.accept(new Request(
                    new ClientMethod.Publish("", QUEUES.get(random.nextInt(QUEUES.size())), false, false), content));
            later(this::work);
        }
    }

    private void later(Runnable step) {
        host.timers().schedule(Duration.ofNanos(random.nextLong(2 * PAUSE.toNanos())), step);
    }

    private void reopen() {
        if (isOpen) {
            isOpen = false;
            channel.abort();
            later(() -> new SimulatedClient(node, simulation).start());
        }
    }

    @Override
    public void write(int number, ServerMethod method) {
        if (method instanceof ServerMethod.Confirm confirm) {
            Map<Long, String> ended =
                    unconfirmed.subMap(confirm.isMultiple() ? 0 : confirm.number(), true, confirm.number(), true);
            assertThat(ended).as("open messages of %s", confirm).containsKey(confirm.number());
            if (confirm.isPositive()) {
                simulation.confirmed.addAll(ended.values());
            }
            ended.clear();
        } else if (method instanceof ServerMethod.Deliver deliver) {
            later(() -> settle(deliver));
        } else if (method instanceof ServerMethod.Close || method instanceof ServerMethod.Cancel) {
            host.execute(this::reopen);
        }
    }

    private void settle(ServerMethod.Deliver deliver) {
        boolean fails = simulation.isStormy() && !deliver.consumerTag().equals(DEAD_LETTERS) && random.nextInt(4) == 0;
        if (isOpen && !fails) {
            simulation.processed.add(
                    UTF_8.decode(deliver.content().body().duplicate()).toString());
        }
        send(new ClientMethod.Settle(fails ? MethodId.NACK : MethodId.ACK, deliver.tag(), false, fails));
    }

    @Override
    public Login login() {
        return login;
    }

    @Override
    public boolean wantsCancellations() {
        return true;
    }

    @Override
    public boolean isWritable() {
        return true;
    }

    @Override
    public void inOrder(Runnable step) {
        step.run();
    }

    @Override
    public void answer(Request request, Runnable step) {
        step.run();
    }

    @Override
    public void push(String queue, Runnable step) {
        step.run();
    }

    @Override
    public void finished(Request request) {}

    @Override
    public void willOwnQueue() {}

    @Override
    public void fail(AmqpException error, int methodCode) {
        reopen();
    }

    @Override
    public void ended(int number) {}
}
