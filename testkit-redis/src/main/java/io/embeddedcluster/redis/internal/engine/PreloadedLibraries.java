package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.internal.host.live.Preloader;
import io.embeddedcluster.redis.internal.command.script.NativeLua;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Loads Lua and Jedis while the first servers of a JVM start, as far as the class path has them. Threading: any thread but an event loop. */
public final class PreloadedLibraries {
    private static final AtomicBoolean IS_DUE = new AtomicBoolean(true);

    private PreloadedLibraries() {}

    /** Runs the start of servers, and returns its result. */
    public static <T> T loadDuring(Supplier<T> start) {
        return IS_DUE.getAndSet(false)
                ? Preloader.during(start, PreloadedLibraries.class.getClassLoader(), steps())
                : start.get();
    }

    /** None of these classes of Jedis logs when it is initialized. */
    private static List<Preloader.Step> steps() {
        return List.of(
                NativeLua::load,
                initialize("BuilderFactory"),
                initialize("CommandObjects"),
                ManagementFactory::getPlatformMBeanServer, // each pool of Jedis registers there
                initialize("Protocol$Command"),
                initialize("Protocol$Keyword"));
    }

    private static Preloader.Step initialize(String name) {
        return () -> Class.forName("redis.clients.jedis." + name);
    }
}
