package io.embeddedcluster.toy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.junit.Shelf;
import io.embeddedcluster.internal.junit.Shelf.ShelfCluster;
import io.embeddedcluster.world.Lifetime;
import io.embeddedcluster.world.Storm;
import io.embeddedcluster.world.World;
import io.embeddedcluster.world.junit.ChaosTest;
import io.embeddedcluster.world.junit.WorldResource;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A new system gets the whole behaviour of the JUnit extension from a short description of itself. */
class ToyClusterTest {

    private static final String PICTURE = "Picture of the run: ";

    @ToyCluster(seed = 4711)
    static class BaseTestCase {

        @WorldResource
        Toy field;
    }

    @Nested
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    class ClusterOfTheClass extends BaseTestCase {

        @Test
        @Order(1)
        void isInjectedAndInherited(Toy toy) {
            assertThat(toy).isSameAs(field);
            assertThat(toy.seed()).isEqualTo(4711);
            toy.faults().isolate(toy.leader());
            assertThat(toy.faults().active()).hasSize(1);
        }

        @Test
        @Order(2)
        void hasNoFaultOfAnEarlierTest(Toy toy) {
            assertThat(toy.journal().entries()).anyMatch(entry -> entry.isByTest());
            assertThat(toy.faults().active()).isEmpty();
        }

        @Test
        @ToyCluster(seed = 42)
        void isNotThatOfAnAnnotatedMethod(Toy toy) {
            assertThat(toy.seed()).isEqualTo(42);
        }

        @Nested
        class InNestedClass {

            @Test
            void isTheSame(Toy toy) {
                assertThat(toy.seed()).isEqualTo(4711);
            }
        }
    }

    @Nested
    @ToyCluster(lifetime = Lifetime.METHOD)
    class ClusterOfEachMethod {

        private static final Set<Toy> TOYS = new HashSet<>();

        @Test
        void isNewForOne(Toy toy) {
            assertThat(TOYS.add(toy)).isTrue();
        }

        @Test
        void isNewForTheOther(Toy toy) {
            assertThat(TOYS.add(toy)).isTrue();
        }
    }

    @Test
    void failureShowsTheClustersOfBothSystems() throws IOException {
        Throwable failure = failureOf(TwoSystemsTestCase.class);

        assertThat(failure)
                .hasMessage("no")
                .satisfies(any -> assertThat(any.getSuppressed()).hasSize(1));
        String report = failure.getSuppressed()[0].getMessage();
        assertThat(report.replace("\"", "")) // the quotes of Windows
                .contains("-Dshelfcluster.seed=99 -Dtoycluster.seed=4711\n")
                .containsPattern("toy-2 +kill ")
                .contains("books=[]");
        Path file = Path.of(report.substring(report.lastIndexOf("File with the whole journal: ") + 29));
        assertThat(file).content().contains("toy-2 ", "shelf      built");
        String page = report.lines()
                .filter(line -> line.startsWith(PICTURE))
                .findFirst()
                .orElseThrow();
        assertThat(Path.of(URI.create(page.substring(PICTURE.length()))))
                .hasParent(file.getParent())
                .content()
                .startsWith("<!doctype html>")
                .satisfies(html -> assertThat(html.split("class=\"run\">", -1))
                        .as("a page and one run")
                        .hasSize(2));
    }

    @Nested
    @ToyCluster
    @ShelfCluster(seed = 77)
    class OneWorld {

        @WorldResource
        private World field;

        @Test
        void hasOneSeed(World world, Toy toy, Shelf shelf) {
            assertThat(world).isSameAs(field);
            assertThat(world.clusters()).containsExactly(shelf, toy);
            assertThat(List.of(world.seed(), toy.seed())).containsOnly(77L);
        }
    }

    @Nested
    @ToyCluster
    class Chaos {

        @ChaosTest(runs = 2, everyMillis = 20)
        void disturbsTheToy(Toy toy, Storm storm) {
            toy.await().until("the storm is over", () -> !storm.lastsFor(3));

            assertThat(storm.faultCount()).isGreaterThanOrEqualTo(3);
            assertThat(toy.faults().active()).isEmpty();
        }
    }

    @Test
    void pageThatCannotBeWrittenDoesNotHideTheFailure() throws IOException {
        Path page = Files.createDirectories(
                Path.of("target", "surefire-reports", BlockedPageTestCase.class.getName() + ".fails.html"));

        Throwable failure = failureOf(BlockedPageTestCase.class);

        Files.delete(page);
        assertThat(failure).hasMessage("no");
        assertThat(failure.getSuppressed()[0].getMessage())
                .contains(PICTURE + "could not be written: ", "books=[]", ".fails.journal.txt");
    }

    @ShelfCluster
    static class BlockedPageTestCase {

        @Test
        void fails() {
            throw new AssertionError("no");
        }
    }

    private static Throwable failureOf(Class<?> testCase) {
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testCase))
                .execute();
        return results.testEvents().failed().stream()
                .findFirst()
                .flatMap(event -> event.getPayload(TestExecutionResult.class))
                .flatMap(TestExecutionResult::getThrowable)
                .orElseThrow();
    }

    @ToyCluster(seed = 4711)
    @ShelfCluster(seed = 99)
    static class TwoSystemsTestCase {

        @WorldResource
        private Toy toyField;

        @WorldResource
        private Shelf shelfField;

        @Test
        void fails(Shelf shelf, Toy toy) {
            assertThat(toy).isSameAs(toyField);
            assertThat(shelf).isSameAs(shelfField);
            toy.nodes().get(1).kill();
            throw new AssertionError("no");
        }
    }
}
