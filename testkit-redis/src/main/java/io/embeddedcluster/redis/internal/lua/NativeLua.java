package io.embeddedcluster.redis.internal.lua;

import io.embeddedcluster.internal.library.CacheFolder;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import party.iroiro.luajava.lua51.Lua51;
import party.iroiro.luajava.lua51.Lua51Natives;

/**
 * Loads the native library of Lua from the cache folder. LuaJava itself would leave a copy in the temporary folder, and has no setting for
 * another place. Threading: any thread.
 */
public final class NativeLua {

    private NativeLua() {}

    /**
     * Loads the library before a script needs it. This can take seconds on Windows, and would stop all nodes that share the event loop.
     *
     * @throws LinkageError if the project has no such library; the first script gets a clear error then
     */
    public static void load() {
        newInterpreter().close();
    }

    /** {@return an interpreter without libraries} With its interface as the type, the JVM could not verify this class without LuaJava. */
    public static Lua51 newInterpreter() {
        try {
            loadFromCache();
        } catch (IOException | ReflectiveOperationException | ClassCastException | UnsatisfiedLinkError misfit) {
            // LuaJava has changed, or another class loader holds the file. LuaJava then loads its own copy.
        }
        return new Lua51();
    }

    // Reference operating-systems#warnings-of-the-jvm: a call of a restricted method | Lua, which runs the scripts of
    // Redis | `--enable-native-access=ALL-UNNAMED`
    /** Takes the steps of the constructor of {@link Lua51Natives}, which does nothing if its field has a path. */
    @SuppressWarnings("restricted") // Lua is native code
    private static void loadFromCache() throws IOException, ReflectiveOperationException {
        Field field = Lua51Natives.class.getDeclaredField("loaded");
        Method bind = Lua51Natives.class.getDeclaredMethod("initBindings");
        field.setAccessible(true);
        bind.setAccessible(true);
        @SuppressWarnings("unchecked") // LuaJava declares this type
        AtomicReference<String> loadedPath = (AtomicReference<String>) field.get(null);
        synchronized (loadedPath) {
            Optional<String> library = loadedPath.get() == null ? cachedLibrary() : Optional.empty();
            if (library.isPresent()) {
                System.load(library.get());
                if (bind.invoke(null).equals(0)) {
                    loadedPath.set(library.get());
                }
            }
        }
    }

    private static Optional<String> cachedLibrary() throws IOException {
        String name = System.mapLibraryName(System.getProperty("os.arch").equals("aarch64") ? "lua51arm64" : "lua5164");
        URL packed = Lua51Natives.class.getResource("/" + name);
        Optional<Path> cache = CacheFolder.find();
        if (packed == null || cache.isEmpty()) {
            return Optional.empty();
        }
        Path folder = CacheFolder.unpacked(cache.get(), "lua", packed, (resource, empty) -> {
            try (InputStream in = resource.openStream()) {
                Files.copy(in, empty.resolve(name));
            }
        });
        return Optional.of(folder.resolve(name).toString());
    }
}
