package io.embeddedcluster.redis.internal.node;

import io.embeddedcluster.internal.host.Host;
import io.embeddedcluster.redis.internal.command.acl.User;
import io.embeddedcluster.redis.internal.command.acl.Users;
import io.embeddedcluster.redis.internal.persistence.ConfigFile;
import io.embeddedcluster.redis.internal.replication.Replication;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.List;

/** The config file of a server that has sentinels. They send {@code CONFIG REWRITE}, so that the server keeps its role when it starts again. */
record ServerConfig(Host host, NodeSetup setup) {

    private static final String USER = "user";

    private ConfigFile file() {
        return new ConfigFile(host.disk(), "redis.conf");
    }

    /** Applies the settings of the file, and returns the users with which the server starts. */
    List<User> load() {
        List<User> users = new ArrayList<>();
        for (List<String> line : setup.hasConfigFile() ? file().read(setup.exit()) : List.<List<String>>of()) {
            if (line.get(0).equals(USER)) {
                users.add(new User(line.get(1), line.subList(2, line.size())));
            } else {
                setup.settings()
                        .find(line.get(0))
                        .ifPresent(parameter -> setup.settings().set(parameter, line.get(1)));
            }
        }
        return users.isEmpty() ? setup.users() : users;
    }

    void rewrite(Replication replication, Users users) {
        if (!setup.hasConfigFile()) {
            throw new CommandException("ERR The server is running without a config file");
        }
        List<List<String>> lines = new ArrayList<>();
        setup.settings()
                .all()
                .forEach(parameter ->
                        lines.add(List.of(parameter.name(), setup.settings().text(parameter.name()))));
        lines.add(List.of("replicaof", replication.masterAddress().orElse("").replace(':', ' ')));
        for (User user : users.all()) {
            List<String> line = user.rules();
            line.addAll(0, List.of(USER, user.name()));
            lines.add(line);
        }
        file().write(lines, isDone -> {});
    }
}
