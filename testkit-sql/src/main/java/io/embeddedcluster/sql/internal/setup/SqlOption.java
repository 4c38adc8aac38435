package io.embeddedcluster.sql.internal.setup;

import io.embeddedcluster.internal.command.LaunchedDatabases;
import io.embeddedcluster.internal.fault.ClusterParts;
import io.embeddedcluster.internal.fault.EngineHandle;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.sql.internal.engine.DatabaseUrl;
import io.embeddedcluster.sql.internal.engine.SqlEngine;
import java.util.Locale;
import java.util.Map;

/** The option {@code --sql} of a stand-alone program. */
public final class SqlOption implements LaunchedDatabases {
    /** Called by the JDK's {@code ServiceLoader}. */
    public SqlOption() {}

    @Override
    public Map<String, String> link(JoinedWorld world, String name, String url) {
        if (!DatabaseUrl.isOfOneServer(url) || url.toLowerCase(Locale.ROOT).contains("password=")) {
            throw new IllegalArgumentException(
                    "--sql " + name
                            + " has an unknown form (expected: one host after postgresql://, mysql:// or mariadb://, and no password, because the program prints the URL)");
        }
        EngineHandle link =
                world.addLink(name, seed -> new SqlEngine(name, Databases.at(url, "", ""), false, seed).newHandle());
        return ClusterParts.of(link).addresses().directProperties(link);
    }
}
