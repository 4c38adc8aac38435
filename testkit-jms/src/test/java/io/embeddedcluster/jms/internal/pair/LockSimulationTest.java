package io.embeddedcluster.jms.internal.pair;

import static org.assertj.core.api.Assertions.assertThat;

import io.embeddedcluster.internal.host.NodeName;
import io.embeddedcluster.internal.host.simulated.NetworkConditions;
import io.embeddedcluster.internal.host.simulated.SeedRange;
import io.embeddedcluster.internal.host.simulated.SimulatedMachine;
import io.embeddedcluster.internal.host.simulated.SimulatedWorld;
import io.embeddedcluster.internal.host.simulated.Split;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/**
 * Two members compete for the lock and raise its sequence, while messages are lost, doubled or late, and nodes stand still or lose their
 * power. After each event, at most one member holds the lock. A confirmed sequence never goes back, and a member fails a question only
 * after it has cut off its clients. {@code -Dlock.seeds=1-1000} runs more seeds.
 */
class LockSimulationTest {

    private static final NetworkConditions BAD =
            new NetworkConditions(0.2, 0.1, Duration.ofMillis(1), Duration.ofMillis(200), 0.1, Duration.ofSeconds(5));

    private static final int FAULT_COUNT = 20;

    @Test
    void atMostOneBrokerHoldsTheLock() {
        SeedRange.of("lock.seeds", 1, 10).forEach(seed -> new Run(seed).simulate());
    }

    private static final class Run {

        private final SimulatedWorld world;
        private final SimulatedMachine lock;
        private final List<Broker> brokers;
        private final RandomGenerator random;
        private long confirmedSequence;

        Run(long seed) {
            world = new SimulatedWorld(seed);
            lock = world.add(LockNode.NAME);
            brokers = List.of(new Broker(1), new Broker(2));
            random = world.randoms().stream("faults");
        }

        void simulate() {
            bootLock();
            brokers.forEach(Broker::boot);
            world.network(BAD);
            for (int fault = 0; fault < FAULT_COUNT; fault++) {
                disturb(brokers.get(random.nextInt(2)));
                run(random.nextInt(2_000));
            }
            world.network(NetworkConditions.GOOD);
            long sequence = confirmedSequence;
            world.runUntil(() -> checkAfterEvent() || confirmedSequence > sequence, Duration.ofSeconds(10));
            assertThat(confirmedSequence).as("the sequence after the faults").isGreaterThan(sequence);
        }

        private void bootLock() {
            lock.boot(host -> new LockNode(host).start());
        }

        private void disturb(Broker broker) {
            SimulatedMachine one = random.nextBoolean() ? lock : broker.machine;
            SimulatedMachine other = one == lock ? broker.machine : lock;
            Runnable end;
            switch (random.nextInt(3)) {
                case 0 -> end = Split.oneWay(world.fabric(), Set.of(one.name()), Set.of(other.name()))::heal;
                case 1 -> {
                    one.pause();
                    end = one::resume;
                }
                default -> {
                    one.powerLoss();
                    end = one == lock ? this::bootLock : broker::boot;
                }
            }
            run(random.nextInt(5_000));
            end.run();
        }

        private void run(long millis) {
            world.runUntil(this::checkAfterEvent, Duration.ofMillis(millis));
        }

        private boolean checkAfterEvent() {
            brokers.forEach(Broker::step);
            assertThat(brokers.get(0).holdsLock() && brokers.get(1).holdsLock())
                    .as("both hold the lock")
                    .isFalse();
            return false;
        }

        /** Takes the lock, and then reads and raises the sequence until it loses the lock. */
        private final class Broker {

            private final SimulatedMachine machine;
            private PairMember member;
            private Future<?> question;
            private Runnable next;
            private boolean hasClients;

            Broker(int number) {
                machine = world.add(NodeName.of("broker", number));
            }

            void boot() {
                machine.boot(host -> {
                    member = new PairMember(host, () -> hasClients = false);
                    member.start();
                    hasClients = false;
                    compete();
                });
                member = null;
            }

            boolean holdsLock() {
                return machine.isRunning() && member != null && member.isHeld();
            }

            void step() {
                if (machine.isRunning() && member != null && question.isDone()) {
                    next.run();
                }
            }

            private void compete() {
                ask(member.tryLock(), isHeld -> {
                    hasClients = isHeld;
                    goOn(isHeld);
                });
            }

            private void goOn(boolean isHeld) {
                if (!isHeld) {
                    assertThat(hasClients)
                            .as("a broker without the lock has clients")
                            .isFalse();
                    compete();
                    return;
                }
                ask(member.sequence(), sequence -> {
                    assertThat(sequence).isGreaterThanOrEqualTo(hasClients ? confirmedSequence : 0);
                    ask(member.setSequence(sequence + 1), isSet -> {
                        if (isSet) {
                            assertThat(sequence)
                                    .as("the sequence that the holder has raised")
                                    .isGreaterThanOrEqualTo(confirmedSequence);
                            confirmedSequence = sequence + 1;
                        }
                        goOn(isSet);
                    });
                });
            }

            private <T> void ask(Future<T> asked, Consumer<T> then) {
                CompletableFuture<T> answer = (CompletableFuture<T>) asked;
                question = asked;
                next = () -> {
                    if (answer.isCompletedExceptionally()) {
                        goOn(false);
                    } else {
                        then.accept(answer.join());
                    }
                };
            }
        }
    }
}
