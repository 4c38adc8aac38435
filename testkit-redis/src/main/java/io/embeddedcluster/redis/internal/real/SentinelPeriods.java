package io.embeddedcluster.redis.internal.real;

import io.embeddedcluster.internal.host.Stream;
import io.embeddedcluster.internal.host.StreamHandler;
import io.embeddedcluster.internal.host.Timers;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.effect.EffectWriter;
import io.embeddedcluster.redis.internal.sentinel.SentinelSpec;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Function;

/** Gives a real sentinel the periods of the testkit's sentinels. Redis has no config for them, but a command. Threading: the event loop of the node. */
final class SentinelPeriods implements StreamHandler {

    private static final Duration RETRY = Duration.ofMillis(20);

    private final SentinelSpec spec;
    private final Timers timers;
    private final Function<StreamHandler, Stream> connect;
    private Stream stream;

    /** Begins at once, and tries again until the process answers. */
    SentinelPeriods(SentinelSpec spec, Timers timers, Function<StreamHandler, Stream> connect) {
        this.spec = spec;
        this.timers = timers;
        this.connect = connect;
        this.stream = connect.apply(this);
    }

    @Override
    public void onOpen() {
        spec.password().ifPresent(password -> stream.send(EffectWriter.command(Call.command("AUTH", password))));
        stream.send(EffectWriter.command(Call.command(
                "SENTINEL",
                "DEBUG",
                "info-period",
                spec.infoMillis(),
                "ping-period",
                spec.pingMillis(),
                "ask-period",
                spec.pingMillis(),
                "publish-period",
                spec.helloMillis(),
                "tilt-period",
                spec.tiltMillis(),
                "min-link-reconnect-period",
                spec.reconnectMillis())));
    }

    /** The connection stays open. If it has reached the process of the last run, its end leads to another try. */
    @Override
    public void onBytes(ByteBuffer bytes) {}

    @Override
    public void onClosed(String reason) {
        timers.schedule(RETRY, () -> stream = connect.apply(this));
    }
}
