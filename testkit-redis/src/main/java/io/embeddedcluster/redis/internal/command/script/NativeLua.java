package io.embeddedcluster.redis.internal.command.script;

import party.iroiro.luajava.lua51.Lua51;

/**
 * Loads the native library of Lua before a script needs it. This can take seconds on Windows, and would stop all nodes that share the event
 * loop. Threading: any thread but an event loop.
 */
public final class NativeLua {

    private NativeLua() {}

    /**
     * Loads the library.
     *
     * @throws LinkageError if the project has no such library; the first script gets a clear error then
     */
    public static void load() {
        new Lua51().close();
    }
}
