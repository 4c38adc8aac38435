package io.embeddedcluster.internal.kafka.acl;

/**
 * Allows or denies one operation on some resources.
 *
 * @param principal for example {@code User:orders}, or {@code User:*} for all users
 * @param host the addresses from which the client connects; see {@link AclHost}
 * @param isAllowed false if the ACL denies the operation
 */
public record Acl(ResourcePattern pattern, String principal, String host, Operation operation, boolean isAllowed) {

    /** The code of the permission type that denies. */
    public static final byte DENY = 2;

    /** The code of the permission type that allows. */
    public static final byte ALLOW = 3;

    private static final String ANY_USER = "User:*";

    /** Returns the principal of a user. */
    public static String principalOf(String user) {
        return "User:" + user;
    }

    /** {@return the code of the permission type} */
    public byte permissionCode() {
        return isAllowed ? ALLOW : DENY;
    }

    /** @param hasRanges whether the broker knows ranges of addresses */
    boolean isFor(Caller caller, boolean hasRanges) {
        return (principal.equals(caller.principal()) || principal.equals(ANY_USER))
                && (hasRanges || !host.contains("/"))
                && AclHost.matches(host, caller.address());
    }

    boolean decides(Operation asked) {
        return operation == asked || operation == Operation.ALL || (isAllowed && operation.implies(asked));
    }
}
