package io.embeddedcluster.internal.source;

import java.io.File;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The project around one test class. Its layout and its build files give the origin of a class; the name of a module says nothing. Threading: any thread. */
final class Project {

    /** The beginning of a package name that stands for one project or company. Some domains have many projects. */
    private static final Pattern OWNER = Pattern.compile(
            "\\w+\\.((github|gitlab|bitbucket|apache|eclipse|springframework|google|co|com|org|gov|ac)\\.)?+\\w+\\.");

    private static final String OF_TESTKIT = "io.embeddedcluster.";
    private static final String RULES = " The rules are in docs/reference/exploration.md#modules.";

    /** The part that a folder or jar of the project plays for the test. */
    private enum Role {
        TESTS(Origin.TEST, ""),
        APPLICATION(Origin.MAIN, ""),
        HELPER_BY_SCOPE(
                Origin.TEST, "count as the test's and get no faults, because only the tests depend on this code."),
        HELPER_BY_LIBRARY(
                Origin.TEST, "count as the test's and get no faults, because this code uses a library for tests."),
        UNKNOWN(
                Origin.MAIN,
                "count as the application's, because the testkit cannot tell from the build whether this code only serves the tests."
                        + " If it does, a bug in these calls is a bug of the tests, not of the application.");

        private final Origin origin;

        /** Empty if the role is certain. */
        private final String remark;

        Role(Origin origin, String remark) {
            this.origin = origin;
            this.remark = remark;
        }
    }

    private final Class<?> test;
    private final Optional<Output> ofTest;
    private final Map<Output, Role> roles = new LinkedHashMap<>();

    /** Only a test that meets another module needs the build files. */
    private @Nullable Scopes scopes;

    Project(Class<?> test) {
        this.test = test;
        this.ofTest = outputOf(test);
    }

    // Reference exploration#modules: The testkit treats a jar from a Maven repository as a module of your project only
    // if its classes have the same root package as the test, such as `com.shop`. Any other jar is a library. A call
    // that a library makes belongs to the code of yours that has called the library.
    Origin originOf(Class<?> type) {
        String location = location(type).map(URL::toString).orElse("");
        if (location.equals(location(test).map(URL::toString).orElse(""))) {
            return Origin.TEST;
        }
        if (location.isEmpty() || type.getName().startsWith(OF_TESTKIT)) {
            return Origin.LIBRARY;
        }
        Optional<Output> output = outputOf(type);
        boolean isOfProject = location.endsWith("/")
                || hasOwnerOfTest(type)
                || output.filter(given -> isCompiledByModule(given, type)).isPresent();
        return isOfProject ? output.map(given -> roleOf(given).origin).orElse(Origin.MAIN) : Origin.LIBRARY;
    }

    /** {@return the folder or jar of a class} For the jar of a module, it is the folder from which the build has packed the class. */
    private static Optional<Output> outputOf(Class<?> type) {
        return location(type).filter(url -> url.getProtocol().equals("file")).map(url -> {
            if (url.toString().endsWith("/")) {
                return Output.ofFolder(pathOf(url));
            }
            Output jar = Output.ofJar(pathOf(url));
            return jar.foldersOfModule().stream()
                    .filter(folder -> folder.has(type))
                    .findFirst()
                    .orElse(jar);
        });
    }

    /** The jar of a module can also contain libraries. Failsafe tests the jar of the test's own module, and a later job may have nothing else. */
    private boolean isCompiledByModule(Output output, Class<?> type) {
        return output.has(type)
                || (isInModuleOfTest(output)
                        && output.foldersOfModule().stream().noneMatch(Output::isMain));
    }

    private static Optional<URL> location(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource()).map(CodeSource::getLocation);
    }

    private static Path pathOf(URL url) {
        try {
            return Path.of(url.toURI()).normalize();
        } catch (URISyntaxException | IllegalArgumentException isNotEncoded) {
            return new File(url.getPath()).toPath().normalize();
        }
    }

    private boolean hasOwnerOfTest(Class<?> type) {
        Matcher owner = OWNER.matcher(test.getName());
        return owner.lookingAt() && type.getName().startsWith(owner.group());
    }

    private boolean isInModuleOfTest(Output output) {
        return output.module().isPresent() && output.module().equals(ofTest.flatMap(Output::module));
    }

    private synchronized Role roleOf(Output output) {
        return roles.computeIfAbsent(output, this::decide);
    }

    // Reference exploration#modules: the test sources of any module, Gradle's test fixtures, or a jar with the
    // classifier `tests` or `test-fixtures` | test code | no
    // Reference exploration#modules: the main sources of the test's module, or a module on which these main sources
    // depend | application code | no
    // Reference exploration#modules: a module on which only the tests depend, with Maven's scope `test` or with
    // `testImplementation` | test code | yes
    // Reference exploration#modules: a module or source set that uses a test library, such as JUnit, AssertJ, Mockito
    // or Testcontainers | test code | yes
    // Reference exploration#modules: a dependency with the scope `compile`, `runtime` or `implementation`, if the
    // test's own module contains only tests | application code | no
    // Reference exploration#modules: any other module or source set | application code | yes, as a guess
    private Role decide(Output output) {
        boolean isOwn = isInModuleOfTest(output);
        if (output.isOfTests() || (isOwn && ofTest.orElseThrow().sourceSet().equals(output.sourceSet()))) {
            return Role.TESTS;
        }
        if (!output.isMain()) {
            return CompiledClasses.useTestLibrary(output) ? Role.HELPER_BY_LIBRARY : Role.UNKNOWN;
        }
        return isOwn ? Role.APPLICATION : ofOtherModule(output);
    }

    // Reference exploration#modules: The scope `test` normally marks a dependency as a test helper. But a module that
    // contains only tests often gives this scope even to the application. There, the scope marks a helper only if the
    // module also depends on another module of your project with a scope such as `compile`.
    /** A module that has only tests often gives the application and its helpers the same scope. */
    private Role ofOtherModule(Output output) {
        if (scopes == null) {
            scopes = ofTest.map(Scopes::of).orElse(Scopes.NONE);
        }
        boolean hasMainClasses = ofTest.stream()
                .flatMap(own -> own.foldersOfModule().stream())
                .anyMatch(folder -> folder.isMain() && CompiledClasses.exist(folder));
        if (hasMainClasses && scopes.isForMain(output)) {
            return Role.APPLICATION;
        }
        if (scopes.isOnlyForTests(output) && (hasMainClasses || scopes.haveMainModule())) {
            return Role.HELPER_BY_SCOPE;
        }
        if (CompiledClasses.useTestLibrary(output)) {
            return Role.HELPER_BY_LIBRARY;
        }
        return scopes.isForMain(output) ? Role.APPLICATION : Role.UNKNOWN;
    }

    // Reference exploration#a-module-on-the-wrong-side: it [treats a module](#modules) of your application as a test
    // helper | The calls of this module get no faults, so a bug there stays hidden. If the module has your
    // `@SpringBootApplication`, its beans still get faults | give the module the scope `compile` or `runtime`, or use
    // `implementation` in Gradle
    // Reference exploration#a-module-on-the-wrong-side: it [treats a module](#modules) of test helpers as a part of
    // your application | A fault can lose the input that the helper sends, and you get a wrong bug report | give the
    // helper the scope `test`, and the application a scope such as `compile`. Or move the helper into test fixtures or
    // a `test-jar`
    /** {@return sentences that name the code whose role the testkit has concluded or guessed so far} */
    synchronized List<String> remarks() {
        return Stream.of(Role.values())
                .filter(role -> !role.remark.isEmpty() && roles.containsValue(role))
                .map(role -> "The calls of " + namesOf(role) + " " + role.remark + RULES)
                .toList();
    }

    private String namesOf(Role role) {
        return roles.keySet().stream()
                .filter(output -> roles.get(output) == role)
                .map(Output::words)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
    }
}
