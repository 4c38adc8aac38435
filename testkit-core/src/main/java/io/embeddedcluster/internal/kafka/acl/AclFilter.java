package io.embeddedcluster.internal.kafka.acl;

import org.jspecify.annotations.Nullable;

/**
 * Selects ACLs, as DescribeAcls and DeleteAcls do. The numbers are codes of the protocol. Null and {@link #ANY} select everything.
 *
 * @param patternType a pattern type, or {@link #MATCH} for all patterns that cover the name
 */
public record AclFilter(
        byte kind,
        @Nullable String name,
        byte patternType,
        @Nullable String principal,
        @Nullable String host,
        byte operation,
        byte permission) {

    /** The code that selects everything. */
    public static final byte ANY = 1;

    /** The pattern type that selects all patterns that cover a name. */
    public static final byte MATCH = 2;

    private static final byte UNKNOWN = 0;

    /** {@return whether Kafka can read a request with these codes} */
    public boolean isReadable() {
        return kind != UNKNOWN && patternType != UNKNOWN && operation != UNKNOWN && permission != UNKNOWN;
    }

    /** {@return whether all codes have a meaning} */
    public boolean isKnown() {
        return (kind == ANY || ResourceKind.of(kind).isPresent())
                && (operation == ANY || Operation.of(operation).isPresent())
                && patternType >= ANY
                && patternType <= ResourcePattern.PREFIXED
                && permission >= ANY
                && permission <= Acl.ALLOW;
    }

    /** Returns whether this filter selects the ACL. */
    public boolean selects(Acl acl) {
        return selects(kind, acl.pattern().kind().code())
                && selects(acl.pattern())
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || host.equals(acl.host()))
                && selects(operation, acl.operation().code())
                && selects(permission, acl.permissionCode());
    }

    private boolean selects(ResourcePattern pattern) {
        return patternType == MATCH
                ? name == null || pattern.covers(name)
                : selects(patternType, pattern.typeCode()) && (name == null || name.equals(pattern.name()));
    }

    private static boolean selects(byte wanted, byte code) {
        return wanted == ANY || wanted == code;
    }
}
