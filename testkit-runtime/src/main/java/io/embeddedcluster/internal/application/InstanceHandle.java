package io.embeddedcluster.internal.application;

import io.embeddedcluster.internal.catalog.FaultType;
import io.embeddedcluster.internal.fault.NodeHandle;
import io.embeddedcluster.world.Application;
import io.embeddedcluster.world.Instance;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An instance, as the test or its factory uses it. The handle for a factory stays with its own start, so a dead start cannot act as the next start. */
final class InstanceHandle extends NodeHandle implements Instance {

    private final ApplicationEngine engine;
    private final InstanceControl instance;
    private final Supplier<Incarnation> incarnation;

    InstanceHandle(ApplicationEngine engine, InstanceControl control, Supplier<Incarnation> incarnation) {
        super(engine, control);
        this.engine = engine;
        this.instance = control;
        this.incarnation = incarnation;
    }

    @Override
    public Application application() {
        return engine.application();
    }

    @Override
    public Properties properties() {
        Properties properties = new Properties();
        properties.putAll(incarnation.get().properties());
        return properties;
    }

    @Override
    public <T> Consumer<T> guard(String name, Consumer<T> stub) {
        Gate gate = incarnation.get().gate();
        return work -> {
            gate.awaitOpen();
            engine.log().announce(name, Optional.of(this), FaultType.Side.BEFORE);
            gate.pass(() -> stub.accept(work));
            engine.log().announce(name, Optional.of(this), FaultType.Side.AFTER);
            gate.awaitOpen();
        };
    }

    CompletableFuture<?> killUnnoticed(Runnable wait) {
        return instance.killUnnoticed(wait);
    }
}
