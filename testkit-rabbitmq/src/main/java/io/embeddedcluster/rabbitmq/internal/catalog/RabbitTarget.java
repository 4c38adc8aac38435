package io.embeddedcluster.rabbitmq.internal.catalog;

import io.embeddedcluster.fault.ApplicationFault;
import io.embeddedcluster.internal.fault.ChaosTarget;
import io.embeddedcluster.internal.fault.ScheduledFault;
import io.embeddedcluster.internal.fault.ScheduledFault.Begun;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Aims the faults for applications at the consumers and publishers of RabbitMQ. */
final class RabbitTarget extends ChaosTarget {

    private final Operator operator;

    RabbitTarget(Operator operator, NodeFaults faults) {
        super(operator.engine(), operator.active(), faults, operator.nodes());
        this.operator = operator;
    }

    @Override
    protected Map<ApplicationFault, ScheduledFault> ownScheduledFaults() {
        Map<ApplicationFault, ScheduledFault> all = new EnumMap<>(ApplicationFault.class);
        if (operator.seesInside()) {
            all.put(ApplicationFault.BLOCK_PUBLISHERS, new ScheduledFault("a running node", List.of(), this::block));
            all.put(
                    ApplicationFault.TIME_OUT_CONSUMER,
                    new ScheduledFault("a consumer with an unacknowledged message", List.of(), this::timeOut));
            if (operator.nodes().get().size() > 1) {
                all.put(
                        ApplicationFault.CANCEL_CONSUMER,
                        new ScheduledFault(
                                "a consumer of a classic queue that is not exclusive", List.of(), this::cancel));
            }
        }
        return all;
    }

    private Optional<Begun> block(RandomGenerator random) {
        return ScheduledFault.oneOf(
                        operator.nodes().get().stream()
                                .filter(node -> node.isRunning() && !node.isPaused())
                                .toList(),
                        random)
                .map(node -> new Begun(node.name(), () -> false, operator.raiseMemoryAlarm(node)::close));
    }

    private Optional<Begun> timeOut(RandomGenerator random) {
        return ScheduledFault.oneOf(operator.workers(), random)
                .filter(operator::timeOut)
                .map(client -> Begun.once("queue " + client.queue()));
    }

    private Optional<Begun> cancel(RandomGenerator random) {
        List<Map.Entry<Integer, String>> consumed = operator.ask(node -> node.topology().queues().stream()
                .filter(queue -> Operator.canLoseConsumers(queue)
                        && node.broker().links().to(queue).hasConsumers())
                .map(queue ->
                        Map.entry(node.broker().node().self(), queue.name().name())));
        return ScheduledFault.oneOf(consumed, random)
                .filter(place -> operator.cancelConsumers(place.getKey(), place.getValue()))
                .map(place -> Begun.once("queue " + place.getValue()));
    }
}
