package io.embeddedcluster.internal.config;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Shows the configs of a user in messages, without their secrets. Users copy configs from production, and messages end in the logs of builds. */
public final class ShownConfigs {

    /** The name of a refused config can be misspelled, so a part of a word is enough. */
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)pas[sw]|pwd|secret|jaas|sasl|key|store|token|credential|digest|auth|user_|licen[cs]e");

    /** An option of a JAAS line, a PEM text, or a login in a URL. */
    private static final Pattern SECRET_VALUE = Pattern.compile("(?i)password|secret|-----BEGIN|://[^/]*@");

    private ShownConfigs() {}

    /** {@return the value of a config, or {@code [hidden]} if the value may be a secret} */
    public static String value(String name, String value) {
        return SECRET_NAME.matcher(name).find() || SECRET_VALUE.matcher(value).find() ? "[hidden]" : value;
    }

    /** {@return the names and values, sorted by name} */
    public static String all(Map<String, String> configs) {
        Map<String, String> shown = new TreeMap<>(configs);
        shown.replaceAll((name, value) -> value(name, String.valueOf(value)));
        return shown.toString();
    }
}
