package io.embeddedcluster.internal.junit;

import io.embeddedcluster.internal.config.JvmSettings;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds the command that repeats a test, for the build tool that runs the test. On Windows, the command works in PowerShell and in cmd.
 *
 * @param jvm the system properties of the JVM of the test
 */
record RepeatCommand(Properties jvm) {

    /** Maven's Surefire sets this system property in the JVM of the tests. */
    private static final String OF_SUREFIRE = "surefire.test.class.path";

    private static final String OF_GRADLE = "org.gradle.test.worker";

    /** Gradle sets this system property to {@code build/tmp/TASK/work}. */
    private static final String GRADLE_WORK_FOLDER = "org.gradle.internal.worker.tmpdir";

    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@%+=:,./-]+");

    /** The two shells of Windows have no common way to quote these characters, so a wildcard stands for them. */
    private static final Pattern SPECIAL_IN_NAME = Pattern.compile("[^\\w.#]");

    /**
     * Returns the command. If no known tool runs the test, returns only the settings as options of the JVM.
     *
     * @param test the name of the class, and of the method after {@code #}; empty if it is unknown
     * @param settings the seeds and the other settings of the run, by name
     */
    String of(String test, Map<String, String> settings) {
        String name = isOnWindows() ? SPECIAL_IN_NAME.matcher(test).replaceAll("*") : test;
        if (!test.isEmpty() && jvm.containsKey(OF_GRADLE)) {
            return gradle(name.replace('#', '.'), settings);
        }
        List<String> words = new ArrayList<>();
        boolean isMaven = !test.isEmpty() && jvm.containsKey(OF_SUREFIRE);
        if (isMaven) {
            words.add("mvn test " + (isOnWindows() ? "\"-Dtest=" + name + "\"" : "-Dtest=" + singleQuoted(name)));
        }
        settings.forEach((key, value) -> words.add(
                // PowerShell splits a word that begins with a hyphen at its first dot.
                isOnWindows() ? "\"-D" + key + "=" + value + "\"" : "-D" + key + "=" + word(value)));
        return String.join(" ", words);
    }

    /** Gradle passes environment variables to tests, but it skips a task whose files have not changed. */
    private String gradle(String test, Map<String, String> settings) {
        StringBuilder command = new StringBuilder();
        settings.forEach((key, value) -> command.append(
                isOnWindows()
                        ? "set " + JvmSettings.variable(key) + "=" + value + "&& "
                        : JvmSettings.variable(key) + "=" + word(value) + " "));
        command.append(gradleTask()).append(" --rerun --tests ").append(isOnWindows() ? test : singleQuoted(test));
        return isOnWindows() ? "cmd /c \"" + command + "\"" : command.toString();
    }

    /** {@return the words that run this test task from the top folder of the build} */
    private String gradleTask() {
        Path project = Path.of(jvm.getProperty("user.dir"));
        Path top = Stream.iterate(project, folder -> folder != null, Path::getParent)
                .filter(folder -> Files.exists(folder.resolve("settings.gradle"))
                        || Files.exists(folder.resolve("settings.gradle.kts")))
                .findFirst()
                .orElse(project);
        String wrapper = isOnWindows() ? ".\\gradlew" : "./gradlew";
        String program = Files.exists(top.resolve("gradlew")) ? wrapper : "gradle";
        String task = Optional.ofNullable(jvm.getProperty(GRADLE_WORK_FOLDER))
                .map(folder -> Path.of(folder).getParent())
                .map(folder -> String.valueOf(folder.getFileName()))
                .orElse("test");
        // The other projects of the build would fail, because they do not have the test.
        String folder = top.relativize(project).toString().replace(File.separatorChar, '/');
        return program + (folder.isEmpty() ? " :" : " -p " + word(folder) + " ") + task;
    }

    private boolean isOnWindows() {
        return jvm.getProperty("os.name", "").startsWith("Windows");
    }

    private static String word(String text) {
        return PLAIN_WORD.matcher(text).matches() ? text : singleQuoted(text);
    }

    private static String singleQuoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
