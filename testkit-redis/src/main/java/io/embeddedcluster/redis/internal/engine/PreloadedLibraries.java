package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.internal.host.live.Preloader;
import io.embeddedcluster.redis.internal.lua.NativeLua;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/** Loads Lua and Jedis while the first servers of a JVM start, as far as the class path has them. Threading: any thread but an event loop. */
public final class PreloadedLibraries {
    /** These classes of Jedis do not log when they are initialized. */
    private static final Preloader PRELOADER = new Preloader(
            PreloadedLibraries.class.getClassLoader(),
            NativeLua::load,
            Preloader.initialize("redis.clients.jedis.BuilderFactory"),
            Preloader.initialize("redis.clients.jedis.CommandObjects"),
            ManagementFactory::getPlatformMBeanServer, // each pool of Jedis registers there
            Preloader.initialize("redis.clients.jedis.Protocol$Command"),
            Preloader.initialize("redis.clients.jedis.Protocol$Keyword"));

    private PreloadedLibraries() {}

    /** Runs the start of servers, and returns its result. */
    public static <T> T loadDuring(Supplier<T> start) {
        return PRELOADER.during(start);
    }
}
