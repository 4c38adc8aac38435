package io.embeddedcluster.internal.kafka.acl;

/**
 * The resources that an ACL is about.
 *
 * @param name the name of one resource, the beginning of names, or {@link #WILDCARD} for all resources of the kind
 * @param isPrefix whether the name is the beginning of names; an asterisk is then a character like any other
 */
public record ResourcePattern(ResourceKind kind, String name, boolean isPrefix) {

    /** The code of the pattern type for a whole name. */
    public static final byte LITERAL = 3;

    /** The code of the pattern type for the beginning of names. */
    public static final byte PREFIXED = 4;

    static final String WILDCARD = "*";

    /** {@return the code of the pattern type} */
    public byte typeCode() {
        return isPrefix ? PREFIXED : LITERAL;
    }

    boolean covers(String resource) {
        return isPrefix ? resource.startsWith(name) : isWildcard() || name.equals(resource);
    }

    /** Returns whether this pattern covers every resource that the other pattern covers. */
    boolean covers(ResourcePattern other) {
        return isWildcard() || (!other.isWildcard() && (isPrefix || !other.isPrefix) && covers(other.name));
    }

    private boolean isWildcard() {
        return !isPrefix && name.equals(WILDCARD);
    }
}
