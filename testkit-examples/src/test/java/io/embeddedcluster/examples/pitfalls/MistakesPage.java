package io.embeddedcluster.examples.pitfalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.embeddedcluster.Cluster;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Compares the failure of a test with {@code pitfalls.txt}. After each block of output, the page links to the test. In the output,
 * {@code …} replaces omitted text.
 */
class MistakesPage implements InvocationInterceptor {

    /** With this configuration parameter, the tests fail as they are, for {@link MistakesWithHistoryTest}. */
    static final String HISTORY = "embeddedcluster.history";

    private static final Pattern OUTPUT_AND_TEST =
            Pattern.compile("```text\n(.*?)```.*?/pitfalls/(\\w+)\\.java\\)", Pattern.DOTALL);

    private static final Pattern CAUSE_AND_TEST =
            Pattern.compile("\n> ([^\n]*)\n.*?/pitfalls/(\\w+)\\.java\\)", Pattern.DOTALL);
    private static final int JOURNAL_LINES = 50;

    /** {@return the outputs on the page, by the simple name of the test class} */
    static Map<String, String> outputs() throws IOException {
        return byTest(OUTPUT_AND_TEST);
    }

    /** {@return the beginnings of the failures with a history, by the simple name of the test class} */
    static Map<String, String> causes() throws IOException {
        return byTest(CAUSE_AND_TEST);
    }

    static List<String> parts(String output) {
        return List.of(output.strip().split("\\s*…\\s*"));
    }

    private static Map<String, String> byTest(Pattern textAndTest) throws IOException {
        String page = Files.readString(Path.of("src", "test", "resources", "pitfalls.txt"));
        return textAndTest
                .matcher(page)
                .results()
                .collect(Collectors.toMap(match -> match.group(2), match -> match.group(1)));
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> test, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        if (context.getConfigurationParameter(HISTORY).isPresent()) {
            test.proceed();
            return;
        }
        String name = context.getRequiredTestClass().getSimpleName();
        assertThat(outputs()).containsKey(name);

        Throwable failure = catchThrowable(test::proceed);

        assertThat(failure).as("failure of an application that makes a mistake").isNotNull();
        String printed = printed(failure, call);
        List<String> parts = parts(outputs().get(name));
        // A real Kafka writes nothing into the journal. The application must fail there in the same way.
        assertThat(printed).containsSubsequence(printed.contains(" engine=") ? parts.subList(0, 1) : parts);
    }

    /** Uses the same parts as the report that the testkit adds to a failure. */
    private static String printed(Throwable failure, ReflectiveInvocationContext<Method> call) {
        StringBuilder printed = new StringBuilder(Throwables.getStackTrace(failure));
        for (Object argument : call.getArguments()) {
            if (argument instanceof Cluster cluster) {
                printed.append(cluster.describe()).append(cluster.journal().story(JOURNAL_LINES));
            }
        }
        return printed.toString().replaceAll(" +\n", "\n");
    }
}
