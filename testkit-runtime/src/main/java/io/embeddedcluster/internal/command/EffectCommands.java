package io.embeddedcluster.internal.command;

import io.embeddedcluster.check.CheckResult;
import io.embeddedcluster.internal.application.LinePort;
import io.embeddedcluster.world.Effects;
import io.embeddedcluster.world.EffectsCheck;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.function.Function;

/** Commands with which an application in any language reports its effects, and with which its test checks them. */
final class EffectCommands {

    private static final String LIST = "effects=";
    private static final String CHECK =
            "check-effects <list> once|at-least-once|in-order <topic>... | <queue>... | " + LIST + "<list>";

    private final World world;

    EffectCommands(World world) {
        this.world = world;
    }

    void addTo(CommandTable commands) {
        // Reference programs#checks-and-reports: `effect <list> <name>` | records that your application has done a
        // piece of work (an [effect](../checks.md#effects)). For example, `effect shipped order-7` adds `order-7` to a
        // list named `shipped`, which `check-effects` can check. `<name>` may contain spaces
        commands.askWithText(LinePort.EFFECT_USAGE, 2, words -> {
            world.effects(words.get(0)).add(words.get(1));
            return "";
        });
        // Reference programs#checks-and-reports: `effects <list>` | the number of entries in this list of [work that
        // your application has reported](#effects-of-a-process)
        commands.ask(
                "effects <list>",
                1,
                words -> Long.toString(world.effects(words.get(0)).count()));
        // Reference programs#checks-and-reports: `check-effects <list> once\|at-least-once\|in-order <topic>... \|
        // <queue>... \| effects=<list>` | compares the [work that your application has reported](#effects-of-a-process)
        // with the messages of topics or queues, or with another list. For example, `check-effects shipped once orders`
        // fails unless each record of `orders` is in the list `shipped` exactly once
        commands.askWithMore(
                CHECK,
                3,
                words -> check(words).apply(world.effects(words.get(0)).check()).summary());
    }

    private Function<EffectsCheck<Object>, CheckResult> check(List<String> words) {
        String first = words.get(2);
        String[] more = words.subList(3, words.size()).toArray(String[]::new);
        boolean isList = first.startsWith(LIST);
        Effects<?> causes = world.effects(isList ? first.substring(LIST.length()) : words.get(0));
        return switch (words.get(1) + (!isList ? "" : more.length == 0 ? " of a list" : " of several")) {
            case "once" -> check -> check.happenedOnceFor(first, more);
            case "at-least-once" -> check -> check.atLeastOnce(first, more);
            case "in-order" -> check -> check.inOrderPerKey(first, more);
            case "once of a list" -> check -> check.happenedOnceFor(causes);
            case "at-least-once of a list" -> check -> check.atLeastOnce(causes);
            default ->
                throw new IllegalArgumentException(
                        String.join(" ", words) + " (expected: " + CHECK + "; a list has no order)");
        };
    }
}
