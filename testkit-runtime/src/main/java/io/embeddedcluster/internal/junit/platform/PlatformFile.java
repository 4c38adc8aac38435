package io.embeddedcluster.internal.junit.platform;

import io.embeddedcluster.internal.config.JvmSettings;
import io.embeddedcluster.internal.config.PropertiesFile;
import io.embeddedcluster.internal.config.SettingNames;
import io.embeddedcluster.internal.journal.Log;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The file {@code junit-platform.properties}. The testkit reads this file itself, because JUnit does not list its names, reads it as
 * Latin-1, and takes a byte order mark for a part of the first name.
 *
 * @param values the values as the user has written them
 * @param ofJunit the values as JUnit reads them
 */
public record PlatformFile(Map<String, String> values, Properties ofJunit) {

    /** The parameters of which the user has been warned. */
    private static final Set<String> LOST = ConcurrentHashMap.newKeySet();

    /** The values that {@link #setting} has read from the file of each class path. */
    private static final Map<ClassLoader, Map<String, Optional<String>>> SETTINGS =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** {@return a setting of the JVM or of this file} It also works in a project without JUnit Jupiter. */
    public static Optional<String> setting(String name) {
        return JvmSettings.value(name)
                .or(() -> SETTINGS.computeIfAbsent(loader(), first -> new ConcurrentHashMap<>())
                        .computeIfAbsent(
                                name,
                                first -> Optional.ofNullable(read(name).values().get(name))));
    }

    /**
     * Returns a {@link #setting} that is true by default.
     *
     * @throws IllegalArgumentException if it is neither true nor false
     */
    public static boolean isOn(String name) {
        String value = setting(name).orElse("true");
        if (!value.matches("true|false")) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: true or false)");
        }
        return value.equals("true");
    }

    private static ClassLoader loader() {
        return Objects.requireNonNullElseGet(
                Thread.currentThread().getContextClassLoader(), ClassLoader::getSystemClassLoader);
    }

    /**
     * Reads the file from the class path of this thread. Without a file, there are no values.
     *
     * @param prefix of the names that the caller uses
     * @throws IllegalArgumentException if the file is malformed
     */
    public static PlatformFile read(String prefix) {
        URL file = loader().getResource(SettingNames.FILE);
        if (file == null) {
            return new PlatformFile(Map.of(), new Properties());
        }
        try (InputStream in = file.openStream()) {
            byte[] content = in.readAllBytes();
            PlatformFile read = new PlatformFile(
                    PropertiesFile.parse(file.toString(), content, name -> name.startsWith(prefix)), new Properties());
            read.ofJunit.load(new ByteArrayInputStream(content));
            read.warnOfLostParameters(file);
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private void warnOfLostParameters(URL file) {
        for (String name : values.keySet()) {
            if (name.startsWith("junit.") && !ofJunit.containsKey(name) && LOST.add(name)) {
                Log.of(PlatformFile.class)
                        .warn("JUnit ignores {}, because {} begins with a byte order mark", name, file);
            }
        }
    }

    /** {@return whether JUnit would find this value for the name in this file} */
    public boolean explains(String name, String value) {
        return value.equals(ofJunit.getProperty(name));
    }
}
