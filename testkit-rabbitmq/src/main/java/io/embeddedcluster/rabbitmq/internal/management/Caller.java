package io.embeddedcluster.rabbitmq.internal.management;

import io.embeddedcluster.rabbitmq.internal.definitions.Export;
import io.embeddedcluster.rabbitmq.internal.topology.Permission;
import io.embeddedcluster.rabbitmq.internal.topology.Topology;
import io.embeddedcluster.rabbitmq.internal.topology.User;
import io.embeddedcluster.rabbitmq.internal.topology.VirtualHost;
import io.embeddedcluster.rabbitmq.internal.wire.Text;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A user who has logged in, with the rights that the tags give.
 *
 * @spec https://www.rabbitmq.com/docs/management#permissions Access and permissions
 */
record Caller(User user) {

    private static final Pattern BASIC = Pattern.compile("(?i)Basic +(\\S+)");

    /** The right that an endpoint demands. If its path names a virtual host, {@code MEMBER} and {@code POLICYMAKER} need a permission there. */
    enum Right {
        NONE,
        MANAGEMENT,
        MEMBER,
        POLICYMAKER,
        MONITORING,
        ADMINISTRATOR
    }

    /** {@return the user of a header {@code Authorization}} */
    static Caller logIn(Topology topology, String authorization) {
        String[] credentials = credentials(authorization)
                .orElseThrow(() -> new ApiException(ApiResponse.empty(ApiResponse.UNAUTHORIZED)))
                .split(":", 2);
        Caller caller = topology.user(credentials[0])
                .filter(user -> credentials.length == 2 && user.hasPassword(credentials[1]))
                .map(Caller::new)
                .orElseThrow(() -> new ApiException(ApiResponse.UNAUTHORIZED, "not_authorized", "Not_Authorized"));
        require(
                caller.hasTag("management") || caller.hasTag("policymaker") || caller.monitors(),
                "Not management user");
        return caller;
    }

    /** {@return an administrator without a login} A channel needs a user, so it has the name of a user with all rights in the virtual host. */
    static Caller operator(Optional<VirtualHost> host) {
        String name = host.stream()
                .flatMap(known -> known.permissions().stream())
                .filter(rights -> Export.permission(rights)
                        .equals(Export.permission(Permission.all(rights.virtualHost(), rights.user()))))
                .map(Permission::user)
                .findFirst()
                .orElse("");
        return new Caller(new User(name, "", User.DEFAULT_ALGORITHM, List.of("administrator")));
    }

    private static Optional<String> credentials(String authorization) {
        Matcher basic = BASIC.matcher(authorization);
        try {
            return basic.matches()
                    ? Optional.of(Text.of(Base64.getDecoder().decode(basic.group(1))))
                    : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    String name() {
        return user.name();
    }

    void require(Right right, Optional<VirtualHost> host) {
        boolean isMember = host.map(this::hasPermission).orElse(true);
        switch (right) {
            case NONE, MANAGEMENT -> {}
            case MEMBER -> require(administers() || isMember, "User not authorised to access virtual host");
            case POLICYMAKER ->
                require(administers() || (isMember && hasTag("policymaker")), "User not authorised to access object");
            case MONITORING -> require(monitors(), "Not monitor user");
            case ADMINISTRATOR -> require(administers(), "Not administrator user");
        }
    }

    private static void require(boolean isAllowed, String reason) {
        if (!isAllowed) {
            throw ApiException.notAuthorised(reason);
        }
    }

    boolean hasPermission(VirtualHost host) {
        return host.permission(user.name(), Optional.empty()).isPresent();
    }

    boolean administers() {
        return hasTag("administrator");
    }

    /** {@return whether the user sees all virtual hosts, and the connections of other users} */
    boolean monitors() {
        return administers() || hasTag("monitoring");
    }

    private boolean hasTag(String tag) {
        return user.tags().contains(tag);
    }

    /** {@return the virtual hosts whose names and totals the user sees} */
    List<VirtualHost> visibleHosts(Topology topology) {
        return topology.virtualHosts().stream()
                .filter(host -> monitors() || hasPermission(host))
                .toList();
    }
}
