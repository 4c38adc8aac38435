package io.embeddedcluster.internal.kafka.acl;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The host of an ACL: an IP address, a range of addresses such as {@code 10.0.0.0/8}, or an asterisk. Clients have IPv4 addresses. */
public final class AclHost {

    static final String ANY = "*";

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])";
    private static final String V4 = OCTET + "(\\." + OCTET + "){3}";
    private static final Pattern V4_ADDRESS = Pattern.compile(V4);
    private static final Pattern V4_RANGE = Pattern.compile("(?<address>" + V4 + ")/(?<bits>3[0-2]|[12]?[0-9])");

    private static final String GROUP = "\\p{XDigit}{1,4}";
    private static final String GROUPS = "(" + GROUP + "(:" + GROUP + "){0,6})?";
    private static final Pattern V6_RANGE = Pattern.compile(
            "(" + GROUP + "(:" + GROUP + "){7}|" + GROUPS + "::" + GROUPS + ")/(12[0-8]|1[01][0-9]|[1-9]?[0-9])");

    private AclHost() {}

    /** Returns whether Kafka accepts this host. It checks only ranges, so it accepts a host name, which never matches a client. */
    public static boolean isAccepted(String host) {
        return host.contains("/")
                ? V4_RANGE.matcher(host).matches() || V6_RANGE.matcher(host).matches()
                : !host.isEmpty();
    }

    /** Returns whether this host can match a client. */
    static boolean canMatch(String host) {
        return host.equals(ANY)
                || V4_ADDRESS.matcher(host).matches()
                || V4_RANGE.matcher(host).matches();
    }

    static boolean matches(String host, String address) {
        if (host.equals(ANY) || host.equals(address)) {
            return true;
        }
        Matcher range = V4_RANGE.matcher(host);
        if (!range.matches() || !V4_ADDRESS.matcher(address).matches()) {
            return false;
        }
        int freeBits = Integer.SIZE - Integer.parseInt(range.group("bits"));
        return (number(range.group("address")) >> freeBits) == (number(address) >> freeBits);
    }

    private static long number(String address) {
        long number = 0;
        for (String octet : address.split("\\.", -1)) {
            number = (number << Byte.SIZE) + Integer.parseInt(octet);
        }
        return number;
    }
}
