package io.embeddedcluster.internal.kafka.config;

import io.embeddedcluster.internal.config.ConfigDefinition;
import io.embeddedcluster.internal.config.ConfigRule;
import io.embeddedcluster.internal.config.ConfigType;
import io.embeddedcluster.internal.config.ShownConfigs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The broker configs of Kafka that our brokers do not obey. Each has no effect that a client can see, or is refused with a reason. So only a
 * name that Kafka lacks is unknown.
 *
 * <p>The list is read from a file when a test first sets a config that the brokers do not obey.
 */
public final class OtherBrokerConfigs {

    private static final String FILE = "other-broker-configs.txt";
    private static final String NO_EFFECT = "no effect";
    private static final Pattern OF_LISTENER =
            Pattern.compile("listener\\.name\\.[^.]+\\.(?:[\\w-]+\\.(?=sasl\\.|connections\\.))?(.+)");

    private static final SortedMap<String, Entry> BY_NAME = read();
    private static final SortedMap<String, ConfigDefinition> WITH_OBEYED = definitions();

    private OtherBrokerConfigs() {}

    /** One config of the list. */
    public sealed interface Entry {

        /** {@return Kafka's name of the config} */
        String name();

        /** {@return the words that follow "because"} */
        String reason();

        /** {@return whether this value changes nothing that a client can see} */
        boolean isHarmless(String value);
    }

    /** Each valid value is accepted. */
    public record WithoutEffect(ConfigDefinition definition, String reason) implements Entry {
        @Override
        public String name() {
            return definition.name();
        }

        @Override
        public boolean isHarmless(String value) {
            return true;
        }
    }

    /**
     * The config is refused.
     *
     * @param harmless matches the values that are accepted nevertheless, because our brokers behave so anyway
     */
    public record Unsupported(String name, Optional<Pattern> harmless, String reason) implements Entry {
        @Override
        public boolean isHarmless(String value) {
            return harmless.isPresent()
                    && harmless.get().matcher(value.replace(" ", "")).matches();
        }
    }

    /** {@return whether the list has this config, and no client can notice this value} */
    public static boolean hasNoEffect(String name, String value) {
        return find(name).filter(entry -> entry.isHarmless(value)).isPresent();
    }

    /** {@return all configs of the list, sorted by name} */
    public static Collection<Entry> all() {
        return BY_NAME.values();
    }

    /** {@return the definitions of the obeyed configs, and of the configs without an effect} */
    static SortedMap<String, ConfigDefinition> withObeyed() {
        return WITH_OBEYED;
    }

    /** {@return whether the list has this config, or it is a config of Kafka with the prefix of a listener} */
    static boolean has(String name) {
        return find(name).isPresent();
    }

    /** {@return why a config has no effect; empty if it is no such config} */
    static Optional<String> reasonForNoEffect(String name) {
        return BY_NAME.get(name) instanceof WithoutEffect entry ? Optional.of(entry.reason()) : Optional.empty();
    }

    // Reference kafka#configs: Some broker configs have no effect on our brokers. DescribeConfigs lists such a config
    // only if your test has set it to a number or a boolean.
    /**
     * Returns the configs that a broker keeps. Of the list, these are only the numbers and switches without an effect. A text can be a secret,
     * or name a folder, class or listener, which must not reach a real broker of the testkit.
     *
     * @throws IllegalArgumentException if configs are not supported; names all of them, so that a pasted file needs only one correction
     */
    static SortedMap<String, String> kept(Map<String, String> configs) {
        SortedMap<String, String> kept = new TreeMap<>();
        List<String> refusals = new ArrayList<>();
        new TreeMap<>(configs).forEach((name, value) -> {
            switch (find(name).orElse(null)) {
                case null -> kept.put(name, value);
                case WithoutEffect entry -> {
                    if (entry.definition().type() != ConfigType.STRING) {
                        kept.put(name, value);
                    }
                }
                case Unsupported entry -> {
                    if (!entry.isHarmless(value)) {
                        refusals.add("Broker config " + name + "=" + ShownConfigs.value(name, value)
                                + " is not supported, because " + entry.reason() + ".");
                    }
                }
            }
        });
        if (!refusals.isEmpty()) {
            throw new IllegalArgumentException(String.join(" ", refusals));
        }
        return kept;
    }

    private static Optional<Entry> find(String name) {
        Matcher prefixed = OF_LISTENER.matcher(name);
        if (prefixed.matches()
                && (BY_NAME.containsKey(prefixed.group(1)) || WITH_OBEYED.containsKey(prefixed.group(1)))) {
            return Optional.of(new Unsupported(
                    name,
                    Optional.empty(),
                    "all listeners have the same configs, and security chooses their logins and certificates"));
        }
        return Optional.ofNullable(BY_NAME.get(name));
    }

    private static SortedMap<String, ConfigDefinition> definitions() {
        SortedMap<String, ConfigDefinition> all = new TreeMap<>(BrokerConfigDefinitions.BY_NAME);
        for (Entry entry : BY_NAME.values()) {
            if (entry instanceof WithoutEffect accepted) {
                all.put(accepted.name(), accepted.definition());
            }
        }
        return Collections.unmodifiableSortedMap(all);
    }

    private static SortedMap<String, Entry> read() {
        SortedMap<String, Entry> entries = new TreeMap<>();
        String heading = "";
        for (String line : lines()) {
            if (line.startsWith(" ")) {
                Entry entry = entry(heading, List.of(line.strip().split(" ", -1)));
                entries.put(entry.name(), entry);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                heading = line;
            }
        }
        return Collections.unmodifiableSortedMap(entries);
    }

    private static Entry entry(String heading, List<String> words) {
        String reason = heading.substring(heading.indexOf(": ") + 2);
        if (!heading.startsWith(NO_EFFECT)) {
            return new Unsupported(
                    words.getFirst(), words.stream().skip(1).findFirst().map(Pattern::compile), reason);
        }
        ConfigRule rule = words.size() > 2 ? ConfigRule.atLeast(Long.parseLong(words.get(2))) : ConfigRule.NONE;
        return new WithoutEffect(
                new ConfigDefinition(words.getFirst(), ConfigType.valueOf(words.get(1)), null, rule), reason);
    }

    private static List<String> lines() {
        try (InputStream file = Objects.requireNonNull(OtherBrokerConfigs.class.getResourceAsStream(FILE), FILE)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + FILE, e);
        }
    }
}
