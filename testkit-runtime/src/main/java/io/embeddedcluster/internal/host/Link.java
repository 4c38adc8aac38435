package io.embeddedcluster.internal.host;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One direction of the network between two endpoints, such as {@code broker-1->broker-2} or {@code client->broker-1}.
 *
 * <p>Every packet passes {@link #carry}, which asks the rules of the link one after the other. If a rule stops a message, the message is
 * lost. If a rule stops a packet of a connection, the link holds the packet, as TCP would retransmit it. When no rule stops it any more,
 * the packets of the connection arrive in the order in which they were sent.
 *
 * <p>Threading: the event loop of the receiving node owns the link. If a client receives, the event loop of the sending node owns it. Only
 * the name and the counters can be read on any thread.
 */
public final class Link {

    /** The maximum number of packets that a link holds. If a connection sends more, it is reset. */
    static final int HELD_LIMIT = 100_000;

    private final String name;
    private final LinkLoop owner;
    private final Map<Object, Deque<Delivery>> held = new LinkedHashMap<>();
    private final AtomicLong carriedCount = new AtomicLong();
    private final List<LinkRule> rules = new ArrayList<>();
    private final Consumer<Throwable> defects;
    private int heldCount;

    Link(String name, LinkLoop owner, Consumer<Throwable> defects) {
        this.name = name;
        this.owner = owner;
        this.defects = defects;
    }

    /** {@return the name, {@code from->to}} */
    public String name() {
        return name;
    }

    /** {@return the event loop that owns this link} */
    public LinkLoop owner() {
        return owner;
    }

    /** {@return how many packets have arrived over this link} */
    public long carriedCount() {
        return carriedCount.get();
    }

    /** Delivers, holds or loses one packet. The delays of several rules add up. One rule is enough to stop a packet. */
    public void carry(Packet packet) {
        if (rules.isEmpty()) {
            deliver(packet);
            return;
        }
        List<Delivery> deliveries = List.of(new Delivery(packet));
        for (LinkRule rule : rules) {
            List<Delivery> passed = new ArrayList<>(deliveries.size());
            deliveries.forEach(delivery -> delivery.applyRule(rule, passed));
            deliveries = passed;
        }
        deliveries.forEach(Delivery::start);
    }

    /** Announces a new connection to the rules before it has sent any data, so that their delays begin now. Delivers nothing. */
    public void announce(Packet beginning) {
        rules.forEach(rule -> ask(rule, () -> rule.onPacket(beginning), List.of()));
    }

    private <T> T ask(LinkRule rule, Supplier<T> question, T otherwise) {
        try {
            return question.get();
        } catch (RuntimeException e) {
            defects.accept(new IllegalStateException("rule " + rule + " failed on the link " + name, e));
            return otherwise;
        }
    }

    private void deliver(Packet packet) {
        carriedCount.incrementAndGet();
        packet.deliver();
    }

    /** Installs a rule after the rules that this link has. */
    void install(LinkRule rule) {
        rules.add(rule);
    }

    /** Removes a rule, and delivers in order the packets that no other rule holds. */
    void remove(LinkRule rule) {
        rules.remove(rule);
        rule.removed();
        releaseAll();
    }

    /** Changes the settings of a rule, which keeps its place among the rules. Delivers the packets that only this rule held. */
    void change(LinkRule rule, Runnable change) {
        int place = rules.indexOf(rule);
        if (place >= 0) {
            rules.remove(place);
            releaseAll();
            change.run();
            rules.add(place, rule);
        }
    }

    /** Drops all held data. The beginnings and ends of connections stay, so that no receiver waits for ever. */
    void dropHeldData() {
        for (Deque<Delivery> waiting : held.values()) {
            for (Iterator<Delivery> deliveries = waiting.iterator(); deliveries.hasNext(); ) {
                Packet packet = deliveries.next().packet;
                if (packet.bytes().hasRemaining()) {
                    deliveries.remove();
                    heldCount--;
                    packet.discard();
                }
            }
        }
        releaseAll();
    }

    private void releaseAll() {
        List.copyOf(held.keySet()).forEach(this::release);
    }

    private void release(Object connection) {
        Deque<Delivery> waiting = held.get(connection);
        while (waiting != null && !waiting.isEmpty() && !waiting.getFirst().isHeld()) {
            heldCount--;
            deliver(waiting.removeFirst().packet);
        }
        if (waiting != null && waiting.isEmpty()) {
            held.remove(connection);
        }
    }

    /** One packet that passes the rules of this link. */
    private final class Delivery {

        private final Packet packet;
        private final Duration delay;
        private final List<LinkRule> delaying;
        private boolean isStopped;
        private boolean isDue;

        Delivery(Packet packet) {
            this(packet, Duration.ZERO, List.of());
        }

        private Delivery(Packet packet, Duration delay, List<LinkRule> delaying) {
            this.packet = packet;
            this.delay = delay;
            this.delaying = delaying;
        }

        /** Asks a rule, and adds the packets that it passes on. */
        void applyRule(LinkRule rule, List<Delivery> passed) {
            if (ask(rule, () -> rule.stops(packet), false)) {
                rule.fired();
                isStopped = true;
                passed.add(this);
                return;
            }
            for (DelayedPacket delayed : ask(rule, () -> rule.onPacket(packet), List.of(new DelayedPacket(packet)))) {
                passed.add(behind(rule, delayed));
            }
        }

        private Delivery behind(LinkRule rule, DelayedPacket delayed) {
            List<LinkRule> all = delaying;
            if (!delayed.delay().isZero()) {
                all = new ArrayList<>(delaying);
                all.add(rule);
            }
            Delivery next = new Delivery(delayed.packet(), delay.plus(delayed.delay()), all);
            next.isStopped = isStopped;
            return next;
        }

        void start() {
            isDue = delay.isZero();
            boolean isFree = isDue && !isStopped;
            if (packet.isMessage()) {
                startMessage(isFree);
                return;
            }
            Object connection = packet.connection();
            if (isFree && !held.containsKey(connection)) {
                deliver(packet);
            } else if (heldCount >= HELD_LIMIT) {
                packet.breakOff(true, "the link " + name + " holds too many packets");
            } else {
                heldCount++;
                held.computeIfAbsent(connection, any -> new ArrayDeque<>()).addLast(this);
                afterDelay(() -> release(connection));
            }
        }

        /** Messages can overtake one another. A message is lost if a rule stops it when it is due. */
        private void startMessage(boolean isFree) {
            if (isFree) {
                deliver(packet);
            } else if (!isStopped) {
                afterDelay(() -> {
                    if (!isHeld()) {
                        deliver(packet);
                    }
                });
            }
        }

        private void afterDelay(Runnable arrival) {
            if (!isDue) {
                owner.executeAfter(delay, () -> {
                    isDue = true;
                    arrival.run();
                });
            }
        }

        /** Asks all rules again, because the test may have changed them. */
        boolean isHeld() {
            return (!isDue && delaying.stream().anyMatch(rules::contains))
                    || rules.stream().anyMatch(rule -> ask(rule, () -> rule.stops(packet), false));
        }
    }
}
