package io.embeddedcluster.internal.kafka.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each accepted config is either read by the code that obeys it, or has a reason in {@link ConfigsWithoutEffect}. */
class ObeyedConfigsTest {

    private static final Path SOURCES = Path.of("src/main/java");

    /** The files that define configs, but do not obey them. */
    private static final Set<String> DEFINING = Set.of(
            "BrokerConfigDefinitions.java",
            "BrokerSynonym.java",
            "ConfigsWithoutEffect.java",
            "GroupConfigDefinitions.java",
            "OlderTopicConfigs.java",
            "TopicAutoCreator.java",
            "TopicConfigDefinitions.java");

    private final String sources = sources();

    @Test
    void aTopicConfigIsObeyedOrHasAReason() {
        assertThat(TopicConfigDefinitions.BY_NAME.keySet())
                .allSatisfy(name -> assertThat(isRead(name))
                        .as("whether " + name + " is read")
                        .isNotEqualTo(ConfigsWithoutEffect.REASONS.containsKey(name)));
    }

    @Test
    void aGroupConfigIsObeyed() {
        assertThat(GroupConfigDefinitions.BY_NAME.keySet()).allMatch(this::isRead, "is read");
    }

    /** Some broker configs are defaults of topic configs or group configs. */
    @Test
    void aBrokerConfigIsObeyedOrHasAReason() {
        Set<String> ofTopics = synonyms(Set.copyOf(TopicConfigDefinitions.BY_NAME.keySet()));
        Set<String> ownOnes = new TreeSet<>(BrokerConfigDefinitions.BY_NAME.keySet());
        ownOnes.removeAll(ofTopics);
        ownOnes.removeIf(ObeyedConfigsTest::isDefaultOrBoundOfGroups);

        assertThat(BrokerConfigDefinitions.BY_NAME.keySet()).containsAll(ofTopics);
        assertThat(ownOnes)
                .allSatisfy(name -> assertThat(isRead(name) || isReadForInternalTopics(name))
                        .as("whether " + name + " is read")
                        .isNotEqualTo(ConfigsWithoutEffect.REASONS.containsKey(name)));
    }

    @Test
    void reasonsAreForConfigsThatThereAre() {
        Set<String> known = new TreeSet<>(TopicConfigDefinitions.BY_NAME.keySet());
        known.addAll(BrokerConfigDefinitions.BY_NAME.keySet());

        assertThat(known).containsAll(ConfigsWithoutEffect.REASONS.keySet());
    }

    @Test
    void eachConfigIsDocumented() {
        Set<String> names = new TreeSet<>(TopicConfigDefinitions.BY_NAME.keySet());
        names.addAll(BrokerConfigDefinitions.BY_NAME.keySet());
        names.addAll(GroupConfigDefinitions.BY_NAME.keySet());

        assertThat(names)
                .allSatisfy(name -> assertThat(ConfigDocumentation.of(name)).endsWith("."));
        assertThat(ConfigDocumentation.of("log.segment.bytes"))
                .isEqualTo("The default of segment.bytes for topics. " + ConfigDocumentation.of("segment.bytes"));
        assertThat(ConfigDocumentation.of("log.index.size.max.bytes"))
                .contains("It has no effect here: there are no index files");
    }

    private static Set<String> synonyms(Set<String> topicConfigs) {
        return topicConfigs.stream()
                .flatMap(name -> BrokerSynonym.of(name).stream())
                .map(BrokerSynonym::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isRead(String name) {
        return sources.contains('"' + name + '"');
    }

    private static boolean isReadForInternalTopics(String name) {
        return name.startsWith("offsets.topic.")
                || name.startsWith("transaction.state.log.")
                || name.startsWith("share.coordinator.state.topic.");
    }

    private static boolean isDefaultOrBoundOfGroups(String name) {
        return GroupConfig.definition(name.replaceFirst("group\\.(\\w+)(\\.min|\\.max)?", "$1"))
                .isPresent();
    }

    private static String sources() {
        try (Stream<Path> files = Files.walk(SOURCES)) {
            List<Path> reading = files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !DEFINING.contains(file.getFileName().toString()))
                    .toList();
            StringBuilder all = new StringBuilder();
            for (Path file : reading) {
                all.append(Files.readString(file));
            }
            return all.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
