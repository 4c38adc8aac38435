package io.embeddedcluster.fault;

import java.time.Duration;

/**
 * The handle of an injected fault, which is in force until it is closed.
 *
 * <p>A fault that never fires has tested nothing, so it fails its test. Closing the fault does not prevent this
 * failure. If the test has already failed for another reason, or was aborted, it keeps this result. The time of the
 * failure depends on the code that has injected the fault:
 *
 * <ul>
 *   <li>A test under JUnit or Spring, also with {@code testkit-drop-in}, fails after its {@code @AfterEach} methods.
 *   <li>For a {@code @BeforeAll} method, or the start of a Spring context, the failure comes after the last test of the
 *       class.
 *   <li>If your code has started the cluster with a builder, or has created its links with {@code World.of}, the call
 *       of {@code close()} throws the failure.
 *   <li>A property of jqwik fails after its last try, and only if each try had a fault that did not fire.
 * </ul>
 *
 * <p>These faults need not fire:
 *
 * <ul>
 *   <li>A fault on which the test has called {@link #timesFired} or {@link #mayNotFire}. The test then decides for
 *       itself whether the fault had to fire.
 *   <li>A network fault between two servers, such as {@link ClusterFaults#isolate}, because your test cannot control
 *       when the servers talk to each other. A fault between the clients and a server must fire.
 *   <li>A fault of a node's clock, {@code slowDown}, and {@code hold()} of a ZooKeeper session. Your test cannot
 *       control when a node reads its clock or does some work, or when a ZooKeeper client sends a ping.
 *   <li>A fault with {@link LinkFaults#onSomeConnections} or {@link Triggered#withProbability}, because chance decides
 *       whether it fires. But a fault with a probability still fails the test if no request at all has matched it.
 *   <li>A fault that a schedule, a chaos test or an exploration has chosen, and a bug that {@code @PlantedBug} has
 *       turned on. The test has not chosen when such a fault comes.
 *   <li>Your own fault, in a run to which an exploration adds a second fault, because the second fault can keep your
 *       fault from firing. In the runs without a second fault, your fault must still fire.
 *   <li>A toxic that the test has added with a Toxiproxy client. Such tests often add a toxic for each direction. If
 *       the first toxic blocks all requests, no answer ever reaches the second toxic.
 * </ul>
 *
 * <p>A test also fails if it begins to describe a fault, but omits the last call of the chain, so that nothing is
 * injected. For example, {@code on(b1).request(PRODUCE).once()} lacks a call such as {@code loseAnswer()}, and
 * {@code schedule(42).splits()} lacks {@code start()}. A test may also select only a target, such as
 * {@code clients().to(b1)}, keep it in a field, and never use it. This does not fail the test, but the testkit prints a
 * line on the standard error stream.
 *
 * <p>Threading: any thread except an event loop.
 */
public interface Fault extends AutoCloseable {

    /** {@return what this fault does, in words} */
    String description();

    /**
     * {@return how often the fault has disturbed something so far; a network fault counts each piece of data that it
     * delays or drops}
     */
    long timesFired();

    /**
     * Allows this fault to hit nothing; by default, a fault that never hits anything fails the test.
     *
     * @return this
     */
    Fault mayNotFire();

    /** {@return whether the fault is still in force} */
    boolean isActive();

    /**
     * Closes the fault when an event happens, unless the test closes it earlier.
     *
     * @return this
     */
    Fault until(Event event);

    /**
     * Closes the fault after some time, unless the test closes it earlier.
     *
     * @param time more than zero
     * @return this
     */
    Fault lastFor(Duration time);

    /** Ends the fault. A second call does nothing. */
    @Override
    void close();
}
