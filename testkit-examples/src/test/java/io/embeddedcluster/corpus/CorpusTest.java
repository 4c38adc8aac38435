package io.embeddedcluster.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/**
 * Explores each application of the corpus and its twin, with the defaults. {@code -Dcorpus=Commit} selects the entries whose full names match this
 * pattern, and {@code -Dembeddedcluster.explore.seconds} sets the time for each of them.
 */
@Tag("soak")
class CorpusTest {

    static Stream<Class<?>> entries() {
        Pattern wanted = Pattern.compile(System.getProperty("corpus", ""));
        return ReflectionSupport.findAllClassesInPackage(
                        Entry.class.getPackageName(),
                        type -> Entry.class.isAssignableFrom(type) && !Modifier.isAbstract(type.getModifiers()),
                        name -> wanted.matcher(name).find())
                .stream()
                .sorted(Comparator.comparing(Class::getName));
    }

    private static List<String> failures(Class<?> entry, Variant variant) {
        return EngineTestKit.engine("junit-jupiter")
                .configurationParameter(Entry.VARIANT, variant.name())
                .selectors(selectClass(entry))
                .execute()
                .allEvents()
                .failed()
                .stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .map(failure -> String.valueOf(failure.getMessage()))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("entries")
    void wrongApplicationIsFound(Class<?> entry) {
        List<String> failures = failures(entry, Variant.WRONG);

        failures.forEach(failure -> System.out.println(entry.getSimpleName() + ": " + failure));
        assertThat(failures)
                .as(entry.getSimpleName())
                .singleElement()
                .asString()
                .contains("\nFault: ");
    }

    @ParameterizedTest
    @MethodSource("entries")
    void twinPasses(Class<?> entry) {
        assertThat(failures(entry, Variant.CORRECT)).as(entry.getSimpleName()).isEmpty();
    }
}
