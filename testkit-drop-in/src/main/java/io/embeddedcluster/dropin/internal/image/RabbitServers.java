package io.embeddedcluster.dropin.internal.image;

import io.embeddedcluster.dropin.internal.command.Invocation;
import io.embeddedcluster.dropin.internal.command.Output;
import io.embeddedcluster.dropin.internal.command.Program;
import io.embeddedcluster.dropin.internal.command.RabbitAdmin;
import io.embeddedcluster.dropin.internal.command.RabbitCtl;
import io.embeddedcluster.dropin.internal.served.RefusedPartException;
import io.embeddedcluster.dropin.internal.served.Served;
import io.embeddedcluster.dropin.internal.served.Settings;
import io.embeddedcluster.internal.config.WrongInputException;
import io.embeddedcluster.rabbitmq.RabbitCluster;
import io.embeddedcluster.rabbitmq.RabbitClusterBuilder;
import io.embeddedcluster.rabbitmq.internal.cluster.RabbitConfig;
import io.embeddedcluster.rabbitmq.internal.definitions.Accounts;
import io.embeddedcluster.rabbitmq.internal.engine.ConfigFile;
import io.embeddedcluster.world.RunningCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One node instead of a container of RabbitMQ.
 *
 * @param delays whether the node has the plugin for delayed messages
 * @param settings of its config files
 */
record RabbitServers(RabbitCluster rabbit, String release, boolean delays, Map<String, String> settings)
        implements Servers {
    // Reference drop-in#releases: RabbitMQ | [3.13, 4.2 and 4.3](rabbitmq.md#releases) | The plugin for delayed
    // messages works only with 3.13 and 4.2
    private static final Releases RELEASES = new Releases("RabbitMQ", List.of("3.13", "4.2", "4.3"));
    private static final Releases WITH_DELAYS = new Releases("RabbitMQ", List.of("3.13", "4.2"));
    private static final int AMQP_PORT = 5672;
    private static final int HTTP_PORT = 15672;

    private static final String MAIN_FILE = "/etc/rabbitmq/rabbitmq.conf";
    private static final String DELAYED_PLUGIN = "rabbitmq_delayed_message_exchange";

    /** The image has these ports anyway. */
    private static final Map<String, String> OF_IMAGE = Map.of(
            "listeners.tcp.default", "5672", "management.tcp.port", "15672", "management.listener.port", "15672");

    static Servers start(Recipe recipe) {
        boolean hasPlugin = recipe.image().is(".*delayed.*");
        String release = (hasPlugin ? WITH_DELAYS : RELEASES).of(recipe.image());
        recipe.requireCommand("rabbitmq-server");
        recipe.dropVariables("RABBITMQ_(ERLANG_COOKIE|NODENAME|LOGS?)");
        recipe.tolerateVariables("RABBITMQ_(USE_LONGNAME|MNESIA_\\w+|LOG_BASE|IO_THREAD_POOL_SIZE)=.*");
        boolean delays = recipe.dropFiles(".*/" + DELAYED_PLUGIN + "[^/]*\\.ez") || hasPlugin;
        recipe.paths(EnabledPlugins.PATH)
                .forEach(path -> recipe.tolerate(missingPlugins(EnabledPlugins.parse(recipe.takeFile(path)), delays)));
        Map<String, String> configs = new LinkedHashMap<>();
        recipe.takeVariables("RABBITMQ_DEFAULT_")
                .forEach((name, value) -> configs.put("default_" + name.toLowerCase(Locale.ROOT), value));
        ConfigFile file = configFile(recipe);
        RabbitClusterBuilder builder =
                RabbitCluster.builder().nodes(1).rabbitVersion(release).seed(Settings.seed());
        if (delays) {
            builder.plugin(DELAYED_PLUGIN);
        }
        file.with(configs).forEach(builder::config);
        file.pathOfDefinitions().ifPresent(path -> define(builder, recipe.takeFile(path)));
        recipe.requireAllTaken();
        return new RabbitServers(builder.start(), release, delays, file.settings());
    }

    /** The files in {@code conf.d} follow the main file, and a later line replaces an earlier line. */
    private static ConfigFile configFile(Recipe recipe) {
        String main =
                recipe.takeVariable("RABBITMQ_CONFIG_FILE").orElse(MAIN_FILE).replaceFirst("\\.conf$", "") + ".conf";
        Map<String, String> settings = new TreeMap<>();
        for (String paths :
                List.of(Pattern.quote(MAIN_FILE), Pattern.quote(main), "/etc/rabbitmq/conf\\.d/.*\\.conf")) {
            recipe.paths(paths)
                    .forEach(path -> settings.putAll(
                            ConfigFile.parse(path, text(recipe, path)).settings()));
        }
        OF_IMAGE.forEach(settings::remove);
        settings.keySet().removeIf(Settings::ignores);
        ConfigFile file = new ConfigFile(settings);
        if (!file.unsupportedNames().isEmpty()) {
            throw new RefusedPartException(
                    "the configs " + file.unsupportedNames() + " (expected: configs that the testkit knows)",
                    file.unsupportedNames());
        }
        return file;
    }

    /** Observed with 4.2.5: a node does not start if its config file has another encoding, even in a comment. */
    private static String text(Recipe recipe, String path) {
        try {
            return recipe.takeFile(path);
        } catch (IllegalArgumentException notUtf8) {
            throw new WrongInputException(String.valueOf(notUtf8.getMessage()), notUtf8);
        }
    }

    /** Observed with 3.13.7 and 4.2.5: a node that starts with definitions has neither its default user nor its default virtual host. */
    private static void define(RabbitClusterBuilder builder, String definitions) {
        List<String> virtualHosts = Accounts.names(definitions, "vhosts");
        builder.config("default_user", RabbitConfig.OWN_USER)
                .config("default_pass", RabbitConfig.OWN_USER)
                .config(
                        "default_vhost",
                        virtualHosts.contains("/")
                                ? "/"
                                : virtualHosts.stream().findFirst().orElse(RabbitConfig.OWN_USER));
        try {
            Path file = Files.writeString(Files.createTempFile("embedded-cluster-", ".json"), definitions);
            file.toFile().deleteOnExit();
            builder.definitions(file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> missingPlugins(List<String> plugins, boolean delays) {
        return plugins.stream()
                .filter(name -> !name.matches("(rabbitmq_(management(_agent)?|prometheus))?|-.*")
                        && !(delays && name.equals(DELAYED_PLUGIN)))
                .toList();
    }

    @Override
    public Map<String, Program> programs() {
        return Map.of(
                "rabbitmqctl",
                RabbitCtl.of(rabbit),
                "rabbitmq-diagnostics",
                RabbitCtl.of(rabbit),
                "rabbitmq-plugins",
                this::enablePlugins,
                "rabbitmqadmin",
                call -> RabbitAdmin.declare(rabbit, call.arguments()));
    }

    /** The node refuses the exchange types and the parameters of a missing plugin, and its ports lead nowhere. */
    private Output enablePlugins(Invocation call) {
        List<String> words = new ArrayList<>(call.arguments());
        if (!words.remove("enable")) {
            throw new IllegalArgumentException("this action (expected: enable)");
        }
        missingPlugins(words, delays)
                .forEach(name ->
                        Served.announce(description() + " lacks the plugin " + name + ", and refuses its use."));
        return Output.NONE;
    }

    @Override
    public String description() {
        return "RabbitMQ " + release;
    }

    @Override
    public Optional<RunningCluster> cluster() {
        return Optional.of(rabbit);
    }

    @Override
    public Map<Integer, String> addresses() {
        return Map.of(
                AMQP_PORT,
                rabbit.addresses(),
                HTTP_PORT,
                URI.create(rabbit.managementUrl()).getAuthority());
    }

    @Override
    public List<String> log() {
        Stream<String> start = Stream.of(
                "[info] <0.1.0> Management plugin: HTTP (non-TLS) listener started on port 15672",
                "[info] <0.1.0> started TCP listener on [::]:5672",
                "  Starting broker... completed with 1 plugins.",
                "[info] <0.1.0> Server startup complete; 1 plugins started.",
                "[info] <0.1.0> Time to start RabbitMQ: 1 ms");
        return Stream.concat(debugLog(), start).toList();
    }

    // Reference drop-in#all-served-containers: RabbitMQ's `log.console.level = debug` | The testkit's RabbitMQ then
    // logs the name of each setting in its config files. It writes no other debug lines
    /** At this level, the log of a start shows whether the node has read a config file. */
    private Stream<String> debugLog() {
        return settings.keySet().stream()
                .filter(any -> "debug".equals(settings.get("log.console.level")))
                .map(name -> "[debug] <0.1.0> A config file sets " + name);
    }
}
