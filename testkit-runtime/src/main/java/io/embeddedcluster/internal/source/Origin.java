package io.embeddedcluster.internal.source;

import java.net.URL;
import java.security.CodeSource;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sources from which a class comes, as one test sees them. */
enum Origin {
    /** The sources of the test, or a module of the project that serves tests. */
    TEST,
    /** The main sources of a module of the project. */
    MAIN,
    LIBRARY;

    /** The beginning of a package name that stands for one project or company. Some domains have many projects. */
    private static final Pattern OWNER = Pattern.compile(
            "\\w+\\.((github|gitlab|bitbucket|apache|eclipse|springframework|google|co|com|org|gov|ac)\\.)?+\\w+\\.");

    private static final String OF_TESTKIT = "io.embeddedcluster.";
    private static final Pattern FOR_TESTS = Pattern.compile("(?i)test|fixture|mock");

    /** The part of a location that follows the name of the module, with Maven, Gradle and IntelliJ. */
    private static final Pattern OUTPUT =
            Pattern.compile("/(target/[^/]+|build/classes/[^/]+/[^/]+|out/[^/]+/classes)/$");

    static Origin of(Class<?> type, Class<?> test) {
        String location = location(type);
        String ofTest = location(test);
        if (location.equals(ofTest)) {
            return TEST;
        }
        // Failsafe tests the jar of the module, whatever its name is.
        if (location.matches(Pattern.quote(module(ofTest)) + "/target/[^/]+(?<!-tests)\\.jar")
                && !type.getName().startsWith(OF_TESTKIT)) {
            return MAIN;
        }
        boolean isOfProject = location.endsWith("/") || (!location.isEmpty() && haveSameOwner(type, test));
        if (!isOfProject || type.getName().startsWith(OF_TESTKIT)) {
            return LIBRARY;
        }
        String module = module(location);
        String name = location.substring(module.equals(module(ofTest)) ? module.length() : module.lastIndexOf('/') + 1);
        return FOR_TESTS.matcher(name).find() ? TEST : MAIN;
    }

    private static String location(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource())
                .map(CodeSource::getLocation)
                .map(URL::toString)
                .orElse("");
    }

    private static String module(String location) {
        return OUTPUT.matcher(location).replaceFirst("").replaceFirst("/$", "");
    }

    private static boolean haveSameOwner(Class<?> type, Class<?> test) {
        Matcher owner = OWNER.matcher(test.getName());
        return owner.lookingAt() && type.getName().startsWith(owner.group());
    }
}
