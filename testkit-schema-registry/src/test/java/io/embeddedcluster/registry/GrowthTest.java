package io.embeddedcluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.embeddedcluster.registry.internal.api.Level;
import io.embeddedcluster.registry.internal.api.Outcome;
import io.embeddedcluster.registry.internal.api.Request;
import io.embeddedcluster.registry.internal.api.Routes;
import io.embeddedcluster.registry.internal.store.Subjects;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The memory that a request allocates stands for its work, because it does not depend on the load of the machine. */
class GrowthTest {

    @Test
    void tenTimesAsManySubjectsCostAboutTenTimesAsMuch() {
        long unusedWithClassLoading = bytesFor(200);

        assertThat((double) bytesFor(2_000) / bytesFor(200)).isBetween(7.0, 12.0);
    }

    private static long bytesFor(int subjectCount) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Subjects subjects = new Subjects();
        Routes routes = new Routes(subjects, Level.BACKWARD);
        for (int number = 1; number <= subjectCount; number++) {
            String body = Rest.body(Rest.record("R" + number)).replace('\'', '"');
            for (String route : List.of(
                    "POST/subjects/s#/versions",
                    "POST/subjects/s#",
                    "GET/schemas/ids/#",
                    "GET/schemas/ids/#/versions",
                    "DELETE/subjects/s#")) {
                List<String> words =
                        List.of(route.replace("#", Integer.toString(number)).split("/", -1));
                Outcome outcome = routes.match(
                                new Request(words.get(0), words.subList(1, words.size()), Map.of(), body))
                        .serve();
                assertThat(outcome.response().isOk()).isTrue();
                outcome.changes().forEach(change -> change.applyTo(subjects));
            }
        }
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
