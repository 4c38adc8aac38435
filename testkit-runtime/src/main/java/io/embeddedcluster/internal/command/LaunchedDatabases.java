package io.embeddedcluster.internal.command;

import io.embeddedcluster.internal.world.JoinedWorld;
import java.util.Map;

/** Opens the links of the option {@code --sql}. The JDK's {@code ServiceLoader} finds the implementation in testkit-sql. Threading: the main thread. */
public interface LaunchedDatabases {
    /**
     * Opens a link that ends with its world.
     *
     * @return the addresses of the link, by their keys
     * @throws IllegalArgumentException if the name or the URL is wrong
     */
    Map<String, String> link(JoinedWorld world, String name, String url);
}
