package io.embeddedcluster.internal.moment;

import io.embeddedcluster.internal.catalog.FaultContext;
import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.world.Instance;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The faults that move the work of an application between its instances several times. */
final class Deployments {

    private static final int SCALING_ROUNDS = 2;

    private Deployments() {}

    static Stream<FaultType> all() {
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
                                .does(Deployments::scale))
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

    private static void scale(FaultContext context) {
        context.release();
        for (int round = 0; round < SCALING_ROUNDS; round++) {
            Instance added = context.instance().application().addInstance();
            context.awaitOthers();
            added.shutdown();
            context.awaitOthers();
        }
    }
}
