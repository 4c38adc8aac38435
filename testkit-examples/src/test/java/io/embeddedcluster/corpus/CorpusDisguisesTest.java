package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.explore.setting.ExplorationSpec;
import io.embeddedcluster.support.ExplorationFiles;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineTestKit;

/** No verdict depends on a {@link Disguise}. {@code -Dcorpus.seed=7} gives other disguises, and {@code -Dcorpus.tries=5} gives more of them. */
@Tag("soak")
@Isolated("a disguise is the same for the whole JVM")
class CorpusDisguisesTest {
    private static final Pattern FAMILIES =
            Pattern.compile(".*\\.(redis\\.JobWorker|kafka\\.Shop|kafka\\.Pipeline|rabbitmq\\.Shipper)");
    private static final Pattern FAULT = Pattern.compile("world\\.faults\\(\\).*");

    static List<Class<?>> entries() {
        return Corpus.entries().stream()
                .filter(entry ->
                        FAMILIES.matcher(entry.getSuperclass().getName()).matches())
                .toList();
    }

    /** Each later exploration of an entry begins with the find of the exploration before it. */
    @ParameterizedTest
    @MethodSource("entries")
    void findKeepsItsHarmAndTwinStaysSilent(Class<?> entry) {
        for (int count = 0; count < Corpus.TRIES; count++) {
            long seed = Objects.hash(Long.getLong("corpus.seed", 1), entry.getName(), count);
            Map<String, String> disguise = Map.of(Disguise.SEED, Long.toString(seed), ExplorationSpec.SECONDS, "5");
            List<String> plain = finds(ExplorationFiles.forget(entry), Variant.WRONG, Map.of());

            assertThat(plain).isNotEmpty();
            assertThat(finds(entry, Variant.WRONG, disguise))
                    .as("%s", Disguise.of(seed))
                    .isEqualTo(plain);
            assertThat(finds(entry, Variant.CORRECT, disguise))
                    .as("%s", Disguise.of(seed))
                    .isEmpty();
        }
    }

    /** {@return for the first find, its harm, and its fault with the name of the moment} */
    private static List<String> finds(Class<?> entry, Variant variant, Map<String, String> parameters) {
        String summary = EngineTestKit.engine("junit-jupiter")
                .configurationParameter(Entry.VARIANT, variant.name())
                .configurationParameter(ExplorationSpec.FIRST_FIND, "true")
                .configurationParameter(ExplorationSpec.FAIL, "none")
                .configurationParameters(parameters)
                .selectors(selectClass(entry))
                .execute()
                .containerEvents()
                .reportingEntryPublished()
                .map(event -> event.getRequiredPayload(ReportEntry.class)
                        .getKeyValuePairs()
                        .get("exploration"))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        Stream<String> faults =
                FAULT.matcher(summary).results().map(code -> code.group().replaceAll("\\.onCall\\(\\d+\\)", ""));
        return Stream.concat(Corpus.harms(summary).stream(), faults).distinct().toList();
    }
}
