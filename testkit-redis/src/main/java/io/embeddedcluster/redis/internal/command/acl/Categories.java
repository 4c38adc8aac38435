package io.embeddedcluster.redis.internal.command.acl;

import io.embeddedcluster.redis.internal.command.CommandSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The categories of commands, such as {@code @read} and {@code @dangerous}. */
public final class Categories {

    static final List<String> ALL = List.of(
            ("keyspace read write set sortedset list hash string bitmap hyperloglog geo stream pubsub admin fast slow"
                            + " blocking dangerous connection transaction scripting")
                    .split(" ", -1));

    /** The commands that belong to a category although their flags do not say so. */
    private static final Map<String, Pattern> NAMES = Map.ofEntries(
            names(
                    "keyspace",
                    "copy|dbsize|del|dump|exists|p?expire.*|flush.*|keys|migrate|move|object.*|persist|p?ttl|randomkey|rename.*|restore.*|scan|swapdb|touch|type|unlink"),
            names("set", "s(add|card|diff|inter|m?ismember|members|move|ort|pop|randmember|rem|scan|union).*"),
            names("sortedset", "b?z.*|sort.*"),
            names("list", "b?[lr]m?(pop|push).*|b?lmove|l(index|insert|len|pos|range|rem|set|trim)|sort.*"),
            names("hash", "h(?!ello).*"),
            names("string", "append|decr.*|incr.*|[mp]?[gs]et(?!bit).*|lcs|strlen|substr"),
            names("bitmap", "bit.*|[gs]etbit"),
            names("hyperloglog", "pf.*"),
            names("geo", "geo.*"),
            names("stream", "x.*"),
            names("admin", "lastsave|role"),
            names("dangerous", "flush.*|info|keys|lastsave|migrate|restore.*|role|sort.*|swapdb"),
            names(
                    "connection",
                    "asking|auth|client.+|command.*|echo|hello|ping|quit|readonly|readwrite|reset|select|wait.*"),
            names("transaction", "discard|exec|multi|unwatch|watch"),
            names("scripting", "eval.*|fcall.*|function.+|script.+"));

    private Categories() {}

    private static Map.Entry<String, Pattern> names(String category, String pattern) {
        return Map.entry(category, Pattern.compile(pattern));
    }

    /** {@return the categories of a command, in the order of Redis} */
    public static List<String> of(CommandSpec command) {
        return ALL.stream().filter(category -> contains(category, command)).toList();
    }

    static boolean contains(String category, CommandSpec command) {
        Set<String> flags = command.flags();
        Pattern names = NAMES.get(category);
        return (names != null && names.matcher(command.name()).matches())
                || switch (category) {
                    case "all" -> true;
                    case "read" -> flags.contains("readonly") && !contains("scripting", command);
                    case "slow" -> !flags.contains("fast");
                    case "dangerous" -> flags.contains("admin");
                    default -> flags.contains(category);
                };
    }
}
