package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.redis.internal.command.acl.User;
import io.embeddedcluster.redis.internal.command.acl.Users;
import io.embeddedcluster.redis.internal.sentinel.SentinelSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The nodes that a test asks for.
 *
 * @param masterCount 0 for a cluster in which no server knows another server
 * @param serverCount the masters come first; the other servers are replicas, one for each master in turn
 * @param config of all servers, by the names in {@code redis.conf}
 * @param seed 0 for a random seed
 */
public record ServerPlan(
        boolean isCluster,
        int masterCount,
        int serverCount,
        Map<String, String> config,
        long seed,
        SentinelSpec sentinels,
        boolean hasTls,
        List<Login> logins) {

    /** Makes the plan of servers without sentinels, TLS and users. */
    public ServerPlan(boolean isCluster, int masterCount, int serverCount, Map<String, String> config, long seed) {
        this(isCluster, masterCount, serverCount, config, seed, SentinelSpec.of(0, Map.of()), false, List.of());
    }

    /** {@return the number of servers and sentinels} */
    public int nodeCount() {
        return serverCount + sentinels.count();
    }

    public boolean hasReplicas() {
        return serverCount > masterCount;
    }

    public boolean hasSentinels() {
        return sentinels.count() > 0;
    }

    /** {@return the user for the clients that the testkit configures} */
    public Optional<String> user() {
        return logins.stream().findFirst().map(Login::user);
    }

    /** {@return the password of {@link #user}, or else {@code requirepass}} */
    public Optional<String> password() {
        return logins.stream().findFirst().map(Login::password).or(this::defaultPassword);
    }

    private Optional<String> defaultPassword() {
        return Optional.ofNullable(config.get("requirepass")).filter(password -> !password.isEmpty());
    }

    /** {@return the user and the password with which nodes log in to servers; empty if the servers need no login} */
    public List<String> operatorLogin() {
        return logins.isEmpty()
                ? defaultPassword()
                        .map(password -> List.of(Users.DEFAULT, password))
                        .orElse(List.of())
                : List.of(Login.OPERATOR.user(), Login.OPERATOR.password());
    }

    /** {@return the users in the configuration of each server} Beside other users, the user {@code default} is off unless it has a password. */
    public List<User> users() {
        if (logins.isEmpty()) {
            return List.of();
        }
        List<User> users = new ArrayList<>(Stream.concat(logins.stream(), Stream.of(Login.OPERATOR))
                .map(Login::toUser)
                .toList());
        if (defaultPassword().isEmpty()
                && users.stream().noneMatch(user -> user.name().equals(Users.DEFAULT))) {
            users.add(new User(Users.DEFAULT, List.of("off")));
        }
        return List.copyOf(users);
    }
}
