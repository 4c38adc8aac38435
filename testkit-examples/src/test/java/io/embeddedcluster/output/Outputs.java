package io.embeddedcluster.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.embeddedcluster.internal.source.ReportFolder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/**
 * All that the run of a test class has printed, thrown, reported and written.
 *
 * @param texts by the name of their place; of a page, the unpacked facts
 */
record Outputs(Map<String, String> texts) {

    static final String SECRET = "hunter2";

    /** A name that clears the screen, and gives orders to GitHub in both its syntaxes. */
    static final String NAME = "a\n::error::forged\u001b[2J\u009b2J##[error]forged";

    private static final Pattern FACTS = Pattern.compile("<script type=\"text/plain\" class=\"[^\"]+\">([^<]+)<");

    static Outputs of(Class<?> testCase, Map<String, String> settings) throws IOException {
        for (Path old : files(testCase)) {
            Files.delete(old);
        }
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, UTF_8));
        Events events;
        try {
            events = EngineTestKit.engine("junit-jupiter")
                    .selectors(selectClass(testCase))
                    .configurationParameters(settings)
                    .execute()
                    .allEvents();
        } finally {
            System.setOut(console);
        }
        Map<String, String> texts =
                new TreeMap<>(Map.of("console", printed.toString(UTF_8), "failures", failures(events)));
        events.stream()
                .forEach(event -> texts.merge(
                        "report",
                        event.getTestDescriptor().getDisplayName()
                                + event.getPayload(ReportEntry.class)
                                        .map(ReportEntry::getKeyValuePairs)
                                        .orElse(Map.of()),
                        String::concat));
        for (Path file : files(testCase)) {
            String text = Files.readString(file);
            texts.put(file.getFileName().toString(), file.toString().endsWith(".html") ? facts(text) : text);
        }
        return new Outputs(texts);
    }

    /** Surefire prints the causes itself, and other tools let the failure print them. */
    private static String failures(Events events) {
        StringWriter text = new StringWriter();
        events.failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .flatMap(failure -> Stream.iterate(failure, cause -> cause != null, Throwable::getCause))
                .forEach(failure -> failure.printStackTrace(new PrintWriter(text)));
        return text.toString();
    }

    private static List<Path> files(Class<?> testCase) throws IOException {
        try (Stream<Path> all = Files.list(Files.createDirectories(ReportFolder.ofTests()))) {
            return all.filter(file -> file.getFileName().toString().contains(testCase.getSimpleName()))
                    .toList();
        }
    }

    private static String facts(String page) throws IOException {
        StringBuilder facts = new StringBuilder();
        for (Matcher block = FACTS.matcher(page); block.find(); ) {
            try (InputStream in = new GZIPInputStream(
                    new ByteArrayInputStream(Base64.getDecoder().decode(block.group(1))))) {
                facts.append(new String(in.readAllBytes(), UTF_8));
            }
        }
        return facts.toString();
    }

    String endingWith(String name) {
        return String.join(
                "\n",
                texts.keySet().stream()
                        .filter(place -> place.endsWith(name))
                        .map(texts::get)
                        .toList());
    }

    void assertHaveNoSecret() {
        assertThat(texts.keySet())
                .filteredOn(place -> texts.get(place).contains(SECRET))
                .as("places with the secret")
                .isEmpty();
    }

    /** JSON keeps a name as it is, and only a script reads it. */
    void assertHaveNoCommand() {
        Pattern command = Pattern.compile("(?m)^\\s*::|##\\[error|[\\x1b\\x9b]");
        assertThat(texts.keySet())
                .filteredOn(place -> !place.matches(".*\\.(json|html)")
                        && command.matcher(texts.get(place)).find())
                .as("places with a command")
                .isEmpty();
    }
}
