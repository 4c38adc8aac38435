package io.embeddedcluster.internal.source;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The dependencies of the module of a test, also through other modules of its build. A dependency that the testkit cannot read is in neither list.
 *
 * @param ofMain needed by the main sources
 * @param ofTests needed by the tests
 */
record Scopes(List<Dependency> ofMain, List<Dependency> ofTests) {

    static final Scopes NONE = new Scopes(List.of(), List.of());

    /** Reads the build files. */
    static Scopes of(Output test) {
        return test.module().map(module -> read(module, test)).orElse(NONE);
    }

    // Reference exploration#modules: To learn the scopes of your dependencies, the testkit reads your build files as
    // text, and does not run the build. In the POMs of your project, it ignores profiles and properties. With Gradle,
    // it reads plain declarations in each module's own script, such as `testImplementation(project(":support"))`. It
    // does not understand plugins or version catalogs.
    /** A module can have the files of both tools. */
    private static Scopes read(Path module, Output test) {
        boolean isMaven =
                test.path().startsWith(module.resolve("target")) && Files.exists(module.resolve(MavenBuild.FILE));
        Function<Path, List<Dependency>> build = isMaven
                ? new MavenBuild(module)::dependenciesOf
                : new GradleBuild(module, test.sourceSet())::dependenciesOf;
        return new Scopes(reachable(module, false, build), reachable(module, true, build));
    }

    /** The tests of another module pass no dependency on. */
    private static List<Dependency> reachable(Path module, boolean isForTests, Function<Path, List<Dependency>> build) {
        List<Dependency> all = new ArrayList<>(build.apply(module));
        all.removeIf(dependency -> dependency.isForTests() != isForTests);
        for (int index = 0; index < all.size(); index++) {
            all.get(index).module().map(build).orElse(List.of()).stream()
                    .filter(further -> !further.isForTests() && !all.contains(further))
                    .forEach(all::add);
        }
        return List.copyOf(all);
    }

    boolean isForMain(Output output) {
        return ofMain.stream().anyMatch(dependency -> dependency.is(output));
    }

    boolean isOnlyForTests(Output output) {
        return !isForMain(output) && ofTests.stream().anyMatch(dependency -> dependency.is(output));
    }

    /** {@return whether the main sources need another module of the build} */
    boolean haveMainModule() {
        return ofMain.stream().anyMatch(dependency -> dependency.module().isPresent());
    }
}
