package io.embeddedcluster.internal.engine.kafka;

import java.util.List;

/** The ACLs of the users, as texts such as {@code read topic orders}. A method returns when the brokers obey the change. */
public interface UserAcls {

    /** Returns the ACLs of a user, sorted, one for each operation. */
    List<String> of(String user);

    /**
     * Adds ACLs.
     *
     * @throws IllegalArgumentException if the text is not an ACL
     */
    void grant(String user, String text);

    /**
     * Deletes ACLs.
     *
     * @throws IllegalArgumentException if the user does not have all of them
     */
    void revoke(String user, String text);

    /** {@return the exception of {@link #revoke}} */
    static IllegalArgumentException missing(String user, String text, List<String> present) {
        return new IllegalArgumentException(
                "user " + user + " has no ACL \"" + text + "\" (expected: one of " + present + ")");
    }
}
