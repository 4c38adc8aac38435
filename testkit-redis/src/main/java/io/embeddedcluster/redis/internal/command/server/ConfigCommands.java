package io.embeddedcluster.redis.internal.command.server;

import io.embeddedcluster.redis.internal.command.AnnouncedAddress;
import io.embeddedcluster.redis.internal.command.Call;
import io.embeddedcluster.redis.internal.command.CommandSpec;
import io.embeddedcluster.redis.internal.command.CommandTable;
import io.embeddedcluster.redis.internal.command.Parameter;
import io.embeddedcluster.redis.internal.command.Settings;
import io.embeddedcluster.redis.internal.command.insight.Statistics;
import io.embeddedcluster.redis.internal.data.Glob;
import io.embeddedcluster.redis.internal.wire.Bytes;
import io.embeddedcluster.redis.internal.wire.CommandException;
import io.embeddedcluster.redis.internal.wire.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The commands that read and change the configuration. */
public final class ConfigCommands {

    private final Settings settings;

    private final Statistics statistics;
    private final Runnable rewrite;
    private final BooleanSupplier knowsOtherNodes;

    /** @param rewrite writes the config file, or throws a {@link CommandException} */
    public ConfigCommands(Settings settings, Statistics statistics, Runnable rewrite, BooleanSupplier knowsOtherNodes) {
        this.knowsOtherNodes = knowsOtherNodes;
        this.statistics = statistics;
        this.rewrite = rewrite;
        this.settings = settings;
    }

    /** Adds the commands. */
    public void addTo(CommandTable table) {
        String[] flags = {"admin", "noscript", "loading", "stale"};
        table.add(CommandSpec.keyless("config|get", -3, flags), this::get);
        table.add(CommandSpec.keyless("config|set", -4, flags), this::set);
        table.add(CommandSpec.keyless("config|resetstat", 2, flags), call -> {
            statistics.reset();
            return Reply.OK;
        });
        table.add(CommandSpec.keyless("config|rewrite", 2, flags), call -> {
            rewrite.run();
            return Reply.OK;
        });
    }

    private Reply get(Call call) {
        Map<String, String> found = new LinkedHashMap<>();
        for (Bytes wanted : call.argumentsFrom(2)) {
            String name = wanted.text();
            settings.find(name)
                    .ifPresentOrElse(
                            parameter -> found.put(name, settings.text(parameter.name())),
                            () -> settings.all().stream()
                                    .filter(parameter -> matches(name, parameter.name()))
                                    .forEach(
                                            parameter -> found.put(parameter.name(), settings.text(parameter.name()))));
        }
        List<Reply> reply = new ArrayList<>();
        found.forEach((name, value) -> reply.addAll(List.of(Reply.of(name), Reply.of(value))));
        return Reply.map(reply);
    }

    private static boolean matches(String pattern, String name) {
        return new Glob(Bytes.of(pattern.toLowerCase(Locale.ROOT))).matches(Bytes.of(name));
    }

    private Reply set(Call call) {
        if (call.count() % 2 == 1) {
            throw CommandException.syntax();
        }
        Map<Parameter, String> wanted = new LinkedHashMap<>();
        for (int i = 2; i < call.count(); i += 2) {
            String name = call.argument(i).text();
            Parameter parameter = settings.find(name)
                    .filter(known -> !settings.release().lacksConfig(name))
                    .orElseThrow(() -> new CommandException(
                            "ERR Unknown option or number of arguments for CONFIG SET - '" + name + "'"));
            if (parameter.isImmutable()) {
                throw failure(name, "can't set immutable config");
            }
            if (AnnouncedAddress.CONFIGS.contains(parameter.name()) && knowsOtherNodes.getAsBoolean()) {
                throw failure(name, "the testkit has this config only for a cluster of one node");
            }
            if (wanted.put(parameter, call.argument(i + 1).text()) != null) {
                throw failure(name, "duplicate parameter");
            }
        }
        wanted.forEach((parameter, value) -> {
            String problem = parameter.problemOf(value);
            if (!problem.isEmpty()) {
                throw failure(parameter.name(), problem);
            }
        });
        wanted.forEach(settings::set);
        settings.tellListeners();
        return Reply.OK;
    }

    private static CommandException failure(String name, String problem) {
        return new CommandException("ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + problem);
    }
}
