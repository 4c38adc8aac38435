package io.embeddedcluster.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;

/** The layout and the files of a build say whether a class belongs to the test or to the application. The test is in the module {@code shop}. */
class ProjectTest {
    private static final String TEST = "com.shop.ShopTest";
    private static final String OTHER = "com.shop.Other";
    private static final String MAVEN_TESTS = "shop/target/test-classes";
    private static final String GRADLE_TESTS = "shop/build/classes/java/test";
    private static final String GUESSED = "cannot tell from the build";

    @TempDir
    Path root;

    private final List<URL> classPath = new ArrayList<>();
    private List<String> remarks = List.of();

    @ParameterizedTest
    @ValueSource(strings = {"attestation", "contest", "latest-prices", "mock-exam", "ab-test", "light-fixtures"})
    void nameOfAModuleSaysNothing(String module) throws IOException {
        assertThat(originIn(module + "/target/classes", MAVEN_TESTS)).isEqualTo(Origin.MAIN);
    }

    @ParameterizedTest
    @CsvSource({
        "contest/target/test-classes, contest/target/classes, MAIN",
        "contest/target/test-classes, contest/target/contest.jar, MAIN",
        "contest/target/test-classes, contest/target/contest-tests.jar, TEST",
        "shop/target/test-classes, billing/target/test-classes, TEST",
        "shop/target/test-classes, contest/target/contest-1.0.jar, MAIN",
        "shop/target/test-classes, repository/contest/1.0/contest-1.0.jar, MAIN",
        "shop/target/test-classes, repository/billing/1.0/billing-1.0-tests.jar, TEST",
        "shop/made/test-classes, contest/made/classes, MAIN",
        "shop/made/test-classes, billing/made/test-classes, TEST",
        "shop/target/scala-2.13/test-classes, contest/target/scala-2.13/classes, MAIN",
        "shop/build/classes/java/test, contest/build/classes/kotlin/main, MAIN",
        "shop/build/classes/java/test, contest/build/classes/kotlin/jvm/main, MAIN",
        "shop/build/classes/java/test, shop/build/classes/kotlin/test, TEST",
        "shop/build/classes/java/test, shop/build/classes/java/latest, MAIN",
        "shop/build/classes/java/e2e, shop/build/classes/kotlin/e2e, TEST",
        "shop/build/classes/java/e2e, shop/build/classes/java/test, TEST",
        "shop/build/classes/java/test, billing/build/classes/java/testFixtures, TEST",
        "shop/build/classes/java/test, shop/build/libs/shop-test-fixtures.jar, TEST",
        "shop/build/classes/java/test, blood-tests/build/libs/blood-tests.jar, MAIN",
        "shop/out/test/classes, contest/out/production/classes, MAIN",
        "shop/out/test/classes, billing/out/testFixtures/classes, TEST",
        "out/test/shop, out/production/contest, MAIN",
        "out/test/shop, out/test/billing, TEST",
        "shop/bin/test, contest/bin/main, MAIN",
        "shop/bin/test, billing/bin/test, TEST",
        "checks, latest build, MAIN"
    })
    void layoutDecides(String ofTest, String ofClass, Origin origin) throws IOException {
        assertThat(originIn(ofClass, ofTest)).isEqualTo(origin);
    }

    @Test
    void jarOfAModuleHasTheOriginOfTheFolderThatItPacks() throws IOException {
        write("billing/target/classes/org/bills/Bill.class", classFile("org.bills.Bill", ""));
        write("billing/target/test-classes/org/bills/Fake.class", classFile("org.bills.Fake", ""));
        add("billing/target/billing.jar", "org.bills.Bill", "");
        add("billing/target/billing-fakes.jar", "org.bills.Fake", "");
        add("billing/target/billing-shaded.jar", "org.library.Client", "");

        assertThat(origins(MAVEN_TESTS, "org.bills.Bill", "org.bills.Fake", "org.library.Client"))
                .containsExactly(Origin.MAIN, Origin.TEST, Origin.LIBRARY);
    }

    @ParameterizedTest
    @CsvSource({
        "helpers/target/classes, test, TEST, the module helpers count as the test's and get no faults",
        "repository/helpers/1.0/helpers-1.0.jar, test, TEST, the jar helpers-1.0.jar count as the test's",
        "helpers/target/classes, compile, MAIN, ",
        "helpers/target/classes, runtime, MAIN, ",
        "helpers/target/classes, ${scope}, MAIN, " + GUESSED
    })
    void scopeOfMavenDecides(String place, String scope, Origin origin, String remark) throws IOException {
        mavenProject(dependencies(dependency("helpers", scope)), "");

        assertThat(originIn(place, MAVEN_TESTS)).isEqualTo(origin);
        requireRemark(remark);
    }

    @Test
    void moduleInheritsDependenciesAndScopes() throws IOException {
        mavenProject(
                "<parent><artifactId>all</artifactId></parent>",
                dependencies("<dependency><artifactId>helpers</artifactId></dependency>") + "<dependencyManagement>"
                        + dependencies(dependency("helpers", "test")) + "</dependencyManagement>");

        assertThat(originIn("helpers/target/classes", MAVEN_TESTS)).isEqualTo(Origin.TEST);
    }

    @ParameterizedTest
    @CsvSource({"compile, MAIN", "test, TEST"})
    void moduleGetsTheScopeOfTheModuleThatNeedsIt(String scope, Origin origin) throws IOException {
        mavenProject(dependencies(dependency("billing", scope)), "");
        pom("billing", dependencies(dependency("helpers", "compile")));

        assertThat(originIn("helpers/target/classes", MAVEN_TESTS)).isEqualTo(origin);
        assertThat(remarks).noneMatch(remark -> remark.contains(GUESSED));
    }

    @Test
    void moduleThatBothSidesNeedIsTheApplication() throws IOException {
        mavenProject(dependencies(dependency("billing", "compile") + dependency("helpers", "test")), "");
        pom("billing", dependencies(dependency("helpers", "compile")));

        assertThat(originIn("helpers/target/classes", MAVEN_TESTS)).isEqualTo(Origin.MAIN);
    }

    @ParameterizedTest
    @CsvSource({"test, " + GUESSED, "compile, uses a library for tests"})
    void moduleOfOnlyTestsCanGiveOneScopeToApplicationAndHelpers(String scope, String remark) throws IOException {
        mavenProject(dependencies(dependency("billing", scope) + dependency("helpers", scope)), "");
        Files.delete(root.resolve("shop/target/classes/com/shop/Shop.class"));
        add("billing/target/classes", "com.shop.Billing", "");
        add("helpers/target/helpers.jar", OTHER, "Lorg/junit/jupiter/api/Test;");

        assertThat(origins(MAVEN_TESTS, "com.shop.Billing", OTHER)).containsExactly(Origin.MAIN, Origin.TEST);
        assertThat(remarks).anyMatch(each -> each.contains(remark));
    }

    @Test
    void unreadablePomLeavesAGuess() throws IOException {
        mavenProject("<dependencies>", "");

        assertThat(originIn("helpers/target/classes", MAVEN_TESTS)).isEqualTo(Origin.MAIN);
        requireRemark("the module helpers count as the application's, because the testkit " + GUESSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            testImplementation(project(":libs:shop-data"))                                  | TEST | only the tests
            testImplementation project(path: ':libs:shop-data')                             | TEST | only the tests
            "testRuntimeOnly"(projects.libs.shopData)                                       | TEST | only the tests
            testing { suites { e2e { dependencies { implementation project(':libs:shop-data') } } } } | TEST | only the tests
            testing { suites { } }; dependencies { api project(':libs:shop-data') }         | MAIN |
            exclude '/*'; implementation(project(":libs:shop-data")) /* a comment */        | MAIN |
            // testImplementation project(':libs:shop-data')                                | MAIN | cannot tell
            helpers.each { testImplementation project(it) }                                 | MAIN | cannot tell
            """)
    void configurationOfGradleDecides(String script, Origin origin, String remark) throws IOException {
        write("settings.gradle", new byte[0]);
        add("shop/build/classes/java/main", "com.shop.Shop", "");
        Files.writeString(root.resolve("shop/build.gradle"), script);

        assertThat(originIn("libs/shop-data/build/libs/shop-data.jar", GRADLE_TESTS))
                .isEqualTo(origin);
        requireRemark(remark);
    }

    private void requireRemark(String part) {
        if (part == null) {
            assertThat(remarks).isEmpty();
        } else {
            assertThat(remarks).singleElement().asString().contains(part);
        }
    }

    private void mavenProject(String ofShop, String ofParent) throws IOException {
        Files.writeString(
                root.resolve("pom.xml"),
                "<project><artifactId>all</artifactId><modules><module>shop</module><module>billing</module><module>helpers/pom.xml</module></modules>"
                        + ofParent + "</project>");
        pom("shop", ofShop);
        pom("billing", "");
        pom("helpers", "");
        add("shop/target/classes", "com.shop.Shop", "");
    }

    private void pom(String module, String content) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve(module)).resolve("pom.xml"),
                "<project><artifactId>" + module + "</artifactId>" + content + "</project>");
    }

    private static String dependencies(String all) {
        return "<dependencies>" + all + "</dependencies>";
    }

    private static String dependency(String name, String scope) {
        return "<dependency><artifactId>" + name + "</artifactId><scope>" + scope + "</scope></dependency>";
    }

    private Origin originIn(String place, String ofTest) throws IOException {
        add(place, OTHER, "");
        return origins(ofTest, OTHER).get(0);
    }

    private List<Origin> origins(String ofTest, String... classes) throws IOException {
        add(ofTest, TEST, "");
        try (URLClassLoader loader = new URLClassLoader(classPath.toArray(URL[]::new), null)) {
            TestCode code = TestCode.of(loader.loadClass(TEST));
            List<Origin> origins = List.of(classes).stream().map(code::originOf).toList();
            remarks = code.remarks();
            return origins;
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }

    private void add(String place, String className, String annotation) throws IOException {
        String file = className.replace('.', '/') + ".class";
        if (place.endsWith(".jar")) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
                jar.putNextEntry(new ZipEntry(file));
                jar.write(classFile(className, annotation));
            }
            write(place, bytes.toByteArray());
        } else {
            write(place + "/" + file, classFile(className, annotation));
        }
        classPath.add(root.resolve(place).toUri().toURL());
    }

    private void write(String path, byte[] content) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.write(root.resolve(path), content);
    }

    /**
     * {@return a class without code} A compiler would need a second for it.
     *
     * @param annotation a descriptor, or empty
     */
    private static byte[] classFile(String name, String annotation) {
        ClassWriter file = new ClassWriter(0);
        file.visit(Opcodes.V25, Opcodes.ACC_PUBLIC, name.replace('.', '/'), null, "java/lang/Object", null);
        if (!annotation.isEmpty()) {
            file.visitAnnotation(annotation, true).visitEnd();
        }
        return file.toByteArray();
    }
}
