package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.world.Instance;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults that move the work of an application between its instances. */
final class Deployments {

    private static final int SCALING_ROUNDS = 2;

    private Deployments() {}

    static Stream<FaultType> all(Moments moments) {
        Predicate<String> effects = FaultType.anyOf(FaultType.EFFECT);
        return Stream.of(
                        FaultType.after(
                                        "restart-instances",
                                        5,
                                        "one instance after the other was shut down, and started again when the others had taken over",
                                        effects)
                                .does(Deployments::roll),
                        FaultType.after(
                                        "add-instances",
                                        5,
                                        "another instance started, worked and was shut down, twice in a row",
                                        effects)
                                .does(context -> scale(context, moments)))
                .map(faultType -> faultType.with(FaultType.Trait.NEEDS_INSTANCE, FaultType.Trait.NEEDS_NO_RECONNECT));
    }

    private static void roll(FaultContext context) {
        context.release();
        for (Instance instance : context.instance().application().instances()) {
            if (instance.isRunning()) {
                instance.shutdown();
                context.awaitOthers();
                instance.start();
                context.awaitOthers();
            }
        }
    }

    private static void scale(FaultContext context, Moments moments) {
        for (int round = 0; round < SCALING_ROUNDS; round++) {
            Instance added = round == 0
                    ? addInstance(context, moments)
                    : context.instance().application().addInstance();
            context.awaitOthers();
            added.shutdown();
            context.awaitOthers();
        }
    }

    /** Starts another instance. The effect waits until its consumer has learned of this instance. Another thread ends this wait, because the factory can need a lock of the effect. */
    static Instance addInstance(FaultContext context, Moments moments) {
        Optional<Consumer<FaultContext>> wait = moments.lastReceipt()
                .filter(receipt -> receipt.application()
                        .equals(Optional.of(context.instance().application().name())))
                .flatMap(receipt -> receipt.member().systemFaults().waitForNewcomer());
        CompletableFuture<?> release = CompletableFuture.runAsync(
                        () -> wait.ifPresent(known -> known.accept(context)),
                        wait.isPresent() ? Deployments::startThread : Runnable::run)
                .whenComplete((nothing, problem) -> context.release());
        try {
            return context.instance().application().addInstance();
        } finally {
            release.join();
        }
    }

    private static void startThread(Runnable task) {
        Thread thread = new Thread(task, "embedded-cluster-fault-release");
        thread.setDaemon(true);
        thread.start();
    }
}
