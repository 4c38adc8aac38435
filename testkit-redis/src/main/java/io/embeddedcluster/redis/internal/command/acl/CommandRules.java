package io.embeddedcluster.redis.internal.command.acl;

import io.embeddedcluster.redis.internal.command.CommandNames;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.HelpTexts;
import io.embeddedcluster.redis.internal.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The rules of a selector for commands, such as {@code +@read -keys}. The last rule that names a command decides. */
final class CommandRules {

    /** The users of a production can name these commands of Redis, which the testkit does not serve. */
    private static final String NOT_SERVED =
            "debug|latency.*|lolwut|module.*|pfdebug|pfselftest|p?sync|replconf|shutdown|cluster\\|links"
                    + "|command\\|(docs|getkeysandflags)|memory\\|(doctor|malloc-stats|purge|stats)|script\\|debug";

    private final List<String> rules = new ArrayList<>(List.of("-@all"));

    /** @throws IllegalArgumentException with the reason of Redis, if the rule names no command and no category */
    void add(String rule) {
        String name = rule.substring(1);
        if (name.equals("@all")) {
            rules.clear();
        } else if (name.indexOf('|') != name.lastIndexOf('|')) {
            throw new IllegalArgumentException("Allowing first-arg of a subcommand is not supported");
        } else if (!isKnown(name, rule.startsWith("+"))) {
            throw new IllegalArgumentException("Unknown command or category name in ACL");
        } else {
            rules.removeIf(earlier -> covers(name, earlier.substring(1)));
        }
        rules.add(rule);
    }

    /** A rule can also allow a command without subcommands for one first argument, as in {@code +select|0}. */
    private static boolean isKnown(String name, boolean allows) {
        if (name.startsWith("@")) {
            return Categories.ALL.contains(name.substring(1));
        }
        String command = name.split("\\|", 2)[0];
        List<String> subcommands = HelpTexts.subcommands(command);
        return name.matches(NOT_SERVED)
                || (CommandNames.all().contains(command.toUpperCase(Locale.ROOT))
                        && (name.equals(command)
                                || (subcommands.isEmpty()
                                        ? allows
                                        : subcommands.contains(name) || name.endsWith("|help"))));
    }

    private static boolean covers(String name, String other) {
        return other.equals(name) || other.startsWith(name + "|");
    }

    boolean allowAll() {
        return rules.size() == 1 && rules.get(0).equals("+@all");
    }

    boolean allow(CommandSpec command, List<Bytes> request) {
        for (int index = rules.size() - 1; index > 0; index--) {
            String name = rules.get(index).substring(1);
            boolean isNamed = name.startsWith("@")
                    ? Categories.contains(name.substring(1), command)
                    : covers(name, command.name())
                            || (request.size() > 1 && name.equalsIgnoreCase(command.name() + "|" + request.get(1)));
            if (isNamed) {
                return rules.get(index).startsWith("+");
            }
        }
        return rules.get(0).startsWith("+");
    }

    List<String> rules() {
        return List.copyOf(rules);
    }
}
