package io.embeddedcluster.internal.kafka.config;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

// Reference kafka#configs: The documentation texts that DescribeConfigs returns differ from Kafka's texts.
/** The description of each config, in a sentence or two. Read from a file when an administrator first asks for it. */
public final class ConfigDocumentation {

    private static final String FILE = "documentation.properties";

    private ConfigDocumentation() {}

    /** {@return the description of a config of a topic, a group or a broker; if the config has no effect here, with the reason} */
    public static String of(String name) {
        String topicConfig = BrokerSynonym.topicConfigOf(name);
        String text = Texts.ALL.getProperty(name);
        Optional<String> ofRealBroker = text == null ? OtherBrokerConfigs.reasonForNoEffect(name) : Optional.empty();
        if (ofRealBroker.isPresent()) {
            return "It has no effect here: " + ofRealBroker.get() + ".";
        }
        if (text == null && name.startsWith("group.")) {
            String groupConfig = name.replaceFirst("group\\.(\\w+)(\\.min|\\.max)?", "$1");
            text = name.endsWith(groupConfig)
                    ? "The default of " + groupConfig + " for groups. " + of(groupConfig)
                    : "The " + (name.contains(".min.") ? "lowest" : "highest") + " value that a group may set for "
                            + groupConfig + ".";
        } else if (text == null) {
            text = "The default of " + topicConfig + " for topics. "
                    + Objects.requireNonNull(Texts.ALL.getProperty(topicConfig), () -> "no text for " + name);
        }
        String reason = ConfigsWithoutEffect.REASONS.get(topicConfig);
        return reason == null ? text : text + " It has no effect here: " + reason + ".";
    }

    /** Loaded at the first use. */
    private static final class Texts {

        private static final Properties ALL = read();

        private static Properties read() {
            Properties texts = new Properties();
            try (Reader file = new InputStreamReader(
                    Objects.requireNonNull(ConfigDocumentation.class.getResourceAsStream(FILE)),
                    StandardCharsets.UTF_8)) {
                texts.load(file);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read " + FILE, e);
            }
            return texts;
        }
    }
}
