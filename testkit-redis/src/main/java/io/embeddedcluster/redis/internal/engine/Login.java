package io.embeddedcluster.redis.internal.engine;

import io.embeddedcluster.redis.internal.command.acl.User;
import io.embeddedcluster.redis.internal.wire.CommandException;
import java.util.ArrayList;
import java.util.List;

/**
 * A user with a password.
 *
 * @param rules the rights, as the words of {@code ACL SETUSER}
 */
public record Login(String user, String password, List<String> rules) {

    /** All keys, channels and commands. */
    public static final List<String> ALL_RIGHTS = List.of("~*", "&*", "+@all");

    /** If the servers have users, then replicas, sentinels and the faults of maintenance log in as this user. */
    public static final Login OPERATOR = new Login("testkit", "testkit", ALL_RIGHTS);

    /** {@return the user of a server} A wrong name or rule throws a {@link CommandException}. */
    public User toUser() {
        List<String> all = new ArrayList<>(List.of("on", ">" + password));
        all.addAll(rules);
        return new User(user, all);
    }
}
