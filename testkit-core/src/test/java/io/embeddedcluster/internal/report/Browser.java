package io.embeddedcluster.internal.report;

import static org.awaitility.Awaitility.await;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Headless Chromium, controlled through ChromeDriver.
 *
 * @spec https://www.w3.org/TR/webdriver2/
 */
final class Browser implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Pattern PORT = Pattern.compile("started successfully on port (\\d+)\\.");
    private static final String ELEMENT = "element-6066-11e4-a52e-4f735466cecf";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private String address = "";

    /** {@return the program with this name on the {@code PATH}} */
    static Optional<Path> find(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** @param log the file for the output of ChromeDriver */
    Browser(Path log) throws IOException {
        driver = new ProcessBuilder("chromedriver", "--port=0")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            String output = await("the port of ChromeDriver")
                    .atMost(TIMEOUT)
                    .until(() -> Files.readString(log), PORT.asPredicate());
            address = "http://127.0.0.1:"
                    + PORT.matcher(output).results().findFirst().orElseThrow().group(1) + "/session";
            address += "/"
                    + post("", Map.of("capabilities", Map.of("alwaysMatch", capabilities())))
                            .getAsJsonObject()
                            .get("sessionId")
                            .getAsString();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private static Map<String, Object> capabilities() {
        List<String> arguments = new ArrayList<>(List.of(
                "--headless",
                "--window-size=1440,900",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync"));
        if (System.getProperty("user.name").equals("root")) {
            arguments.add("--no-sandbox"); // else Chromium does not start for root
        }
        return Map.of(
                "goog:chromeOptions",
                Map.of("binary", find("chromium").orElseThrow().toString(), "args", arguments),
                "goog:loggingPrefs",
                Map.of("browser", "ALL"));
    }

    void open(String url) {
        post("/url", Map.of("url", url));
    }

    /** {@return the value of an expression as text, after the page has drawn the effects of all earlier actions} */
    String ask(String expression) {
        String script = "requestAnimationFrame(() => arguments[0](String(" + expression + ")))";
        return post("/execute/async", Map.of("script", script, "args", List.of()))
                .getAsString();
    }

    /** {@return the visible text of the first element with this selector} */
    String text(String selector) {
        return ask("document.querySelector('" + selector + "').innerText");
    }

    void click(String selector) {
        post("/element/" + element(selector) + "/click", Map.of());
    }

    void type(String selector, String keys) {
        post("/element/" + element(selector) + "/value", Map.of("text", keys));
    }

    /** Drags the mouse to the right, from the middle of an element. */
    void drag(String selector, int pixels) {
        List<Object> steps = List.of(
                Map.of("type", "pointerMove", "origin", Map.of(ELEMENT, element(selector)), "x", 0, "y", 0),
                Map.of("type", "pointerDown", "button", 0),
                Map.of("type", "pointerMove", "origin", "pointer", "x", pixels, "y", 0),
                Map.of("type", "pointerUp", "button", 0));
        post("/actions", Map.of("actions", List.of(Map.of("type", "pointer", "id", "mouse", "actions", steps))));
    }

    void print() {
        post("/print", Map.of("orientation", "landscape"));
    }

    /** {@return the errors and other messages of the console since the last call} */
    List<JsonElement> console() {
        return post("/se/log", Map.of("type", "browser")).getAsJsonArray().asList();
    }

    private String element(String selector) {
        return post("/element", Map.of("using", "css selector", "value", selector))
                .getAsJsonObject()
                .get(ELEMENT)
                .getAsString();
    }

    private JsonElement post(String path, Object body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(body)))
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        if (response.statusCode() != 200) {
            throw new IllegalStateException(path + " " + body + ": " + response.body());
        }
        return JsonParser.parseString(response.body()).getAsJsonObject().get("value");
    }

    /** Ends the session, so that ChromeDriver deletes the profile of the browser. Then ends all processes. */
    @Override
    public void close() {
        List<ProcessHandle> browsers = driver.descendants().toList();
        try {
            if (address.contains("/session/")) {
                HttpRequest end = HttpRequest.newBuilder(URI.create(address))
                        .timeout(TIMEOUT)
                        .DELETE()
                        .build();
                http.sendAsync(end, HttpResponse.BodyHandlers.discarding()).join();
            }
        } finally {
            browsers.forEach(ProcessHandle::destroy);
            driver.destroy();
        }
    }
}
