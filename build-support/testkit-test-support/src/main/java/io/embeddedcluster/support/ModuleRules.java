package io.embeddedcluster.support;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasModifiers.Predicates.modifier;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.conditions.ArchConditions.callMethod;
import static com.tngtech.archunit.lang.conditions.ArchConditions.dependOnClassesThat;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.members;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.embeddedcluster.fault.Event;
import io.embeddedcluster.internal.catalog.SystemTraffic;
import io.embeddedcluster.internal.host.RandomStreams;
import io.embeddedcluster.internal.journal.Log;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The design rules that a program can check, for the main code of one module. The {@code ArchitectureTest} of each module extends this class. The
 * message of a failure names the class, the line and the rule.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class ModuleRules {

    private static final String ROOT = "io.embeddedcluster";
    private static final int LONGEST_FILE_LINES = 500;
    private static final int MOST_FILES_OF_A_PACKAGE = 50;
    private static final DescribedPredicate<JavaClass> PRIVATE_LIBRARIES =
            resideInAnyPackage("..io.netty..", "..com.google.gson..", "..com.google.re2j..", "..org.objectweb.asm..");
    private static final DescribedPredicate<JavaClass> INTERNAL = resideInAPackage("io.embeddedcluster..internal..");
    private static final DescribedPredicate<JavaClass> API =
            DescribedPredicate.not(INTERNAL).and(modifier(JavaModifier.PUBLIC));
    private static final Pattern RECORDED_KIND =
            Pattern.compile("record(?:ByTest)?\\(\\s*(?:[\\w.()\"]+,\\s*)?\"(?!cluster\")([a-z-]+)\",");

    private final Path module;
    private final JavaClasses code;

    /** Reads the module in which the test runs. */
    protected ModuleRules() {
        this(Path.of(""));
    }

    /** Reads the module in this folder. */
    protected ModuleRules(Path module) {
        this.module = module;
        this.code = new ClassFileImporter().importPath(module.resolve("target/classes"));
    }

    /** {@return the main classes of the module} */
    protected final JavaClasses code() {
        return code;
    }

    /** {@return the code of nodes, which must give the same result for the same seed} */
    protected abstract DescribedPredicate<JavaClass> nodeCode();

    /** {@return the classes that may use clocks, threads, sockets and files without a host} */
    protected DescribedPredicate<JavaClass> mayUseTheSystem() {
        return DescribedPredicate.alwaysFalse();
    }

    /** {@return the classes of nodes whose hash tables have no order that a client or a seed can see} */
    protected DescribedPredicate<JavaClass> mayHash() {
        return DescribedPredicate.alwaysFalse();
    }

    /** {@return the classes that run in the class loader of a foreign server, which has its own Netty and SLF4J} */
    protected DescribedPredicate<JavaClass> runInAForeignServer() {
        return DescribedPredicate.alwaysFalse();
    }

    /** {@return the packages below {@code io.embeddedcluster}, top first; a package may use only those below it. Empty for any order without circles} */
    protected List<String> layers() {
        return List.of();
    }

    /** {@return the package to whose layer a package belongs} */
    protected String layerOf(String packageName) {
        return packageName;
    }

    /** {@return whether a class may use a class above it} */
    protected boolean isExempt(Dependency dependency) {
        return false;
    }

    @Test
    final void theRulesHaveFoundTheCode() {
        assertThat(code).isNotEmpty();
    }

    /** No module of a system has Spring, so {@code SpringHooksTest} tries the hooks in it. */
    @Test
    final void eachHookFitsTheClientsOfTheTests() throws ReflectiveOperationException {
        for (JavaClass type : code) {
            if (type.isAssignableTo(SystemTraffic.class)
                    && type.tryGetMethod("clientCalls").isPresent()) {
                HookFits.assertAllFit(HookFits.ofClients(type.getName()).stream()
                        .filter(hook -> !HookFits.isInSpring(hook))
                        .toList());
            }
        }
    }

    /** The build gives a module the other modules before or after the relocation, so the names of these types differ between two builds. */
    @Test
    final void noTypeOfAPrivateLibraryPassesBetweenModules() {
        assertThat(code.stream()
                        .flatMap(each -> each.getCodeUnitAccessesFromSelf().stream())
                        .filter(call -> call.getTargetOwner().getName().startsWith(ROOT)
                                && !code.contain(call.getTargetOwner().getName()))
                        .filter(call -> Stream.concat(
                                        call.getTarget().getRawParameterTypes().stream(),
                                        Stream.of(call.getTarget().getRawReturnType()))
                                .anyMatch(PRIVATE_LIBRARIES))
                        .map(JavaAccess::getDescription))
                .isEmpty();
    }

    @Test
    final void noOtherModuleKnowsTheExploration() {
        noClasses()
                .should(dependOnClassesThat(resideInAPackage("io.embeddedcluster.internal.explore..")
                        .and(DescribedPredicate.describe(
                                "are in another module",
                                (JavaClass each) -> !code.contain(
                                        each.getBaseComponentType().getName())))))
                .because("a module tells an exploration its facts through its SystemAdapter and the Bridge")
                .check(code);
    }

    @Test
    final void noClassNeedsSlf4j() {
        noClasses()
                .that(areNot(Log.class).and(DescribedPredicate.not(runInAForeignServer())))
                .should(dependOnClassesThat(resideInAPackage("org.slf4j..")))
                .because("the user's class path may lack it, which Log knows")
                .check(code);
    }

    /** A node asks its rules, and a planted bug replaces the rules. */
    @Test
    final void nodesKnowNoPlantedBug() {
        noClasses()
                .that(nodeCode())
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.embeddedcluster\\..*\\.(\\w*Bugs?|Planted\\w*)")
                .allowEmptyShould(true)
                .check(code);
    }

    @Test
    final void noPackagesUseOneAnotherInACircle() {
        slices().assignedFrom(byName(
                        "packages",
                        each -> code.contain(each.getName())
                                ? Optional.of(layerOf(each.getPackageName()))
                                : Optional.empty()))
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        DescribedPredicate.describe(
                                "has an exempt dependency",
                                (JavaClass each) -> each.getDirectDependenciesFromSelf().stream()
                                        .anyMatch(this::isExempt)),
                        DescribedPredicate.alwaysTrue())
                .check(code);
    }

    @Test
    final void aPackageUsesOnlyThoseBelowIt() {
        assertThat(code.stream()
                        .flatMap(each -> each.getDirectDependenciesFromSelf().stream())
                        .filter(dependency -> !layers().isEmpty()
                                && code.contain(dependency
                                        .getTargetClass()
                                        .getBaseComponentType()
                                        .getName())
                                && !isExempt(dependency))
                        .filter(dependency -> place(dependency.getOriginClass())
                                > place(dependency.getTargetClass().getBaseComponentType()))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    private int place(JavaClass each) {
        int place = layers().indexOf(layerOf(each.getPackageName()).substring(ROOT.length()));
        if (place < 0) {
            throw new AssertionError("package " + each.getPackageName() + " has no place in layers()");
        }
        return place;
    }

    @Test
    final void onlyNamedStreamsOfTheSeedAreRandom() {
        noClasses()
                .that(areNotTheWorld())
                .should(dependOnClassesThat(type(Random.class)))
                .orShould(dependOnClassesThat(type(ThreadLocalRandom.class)))
                .orShould(callMethod(Math.class, "random"))
                .orShould(callMethod(UUID.class, "randomUUID"))
                .orShould(callMethodNamed("java.util.random", "of"))
                .orShould(callMethodNamed("java.util.random", "getDefault"))
                .because("randomness comes from the host's RandomStreams")
                .allowEmptyShould(true)
                .check(code);
        noClasses()
                .that(areNot(RandomStreams.class))
                .should(dependOnClassesThat(type(SplittableRandom.class)))
                .check(code);
        noClasses()
                .that(DescribedPredicate.not(resideInAPackage("io.embeddedcluster.internal.engine.live")))
                .should(callMethod(RandomStreams.class, "freshSeed"))
                .because("only the engine draws a seed where the user gives none")
                .check(code);
        noClasses()
                .should(dependOnClassesThat(type(SecureRandom.class)))
                .because("nothing here is secret, and loading it costs each test time")
                .check(code);
    }

    @Test
    final void nodesStandOnAnyHostWithoutLocksAndHashOrder() {
        noClasses()
                .that(nodeCode())
                .should(dependOnClassesThat(resideInAnyPackage(
                                "java.util.concurrent.locks..", "java.net", "io.embeddedcluster.internal.host.live..")
                        .and(areNot(URLEncoder.class))
                        .and(areNot(URLDecoder.class))))
                .orShould(callMethodNamed("java.lang.Object", "wait"))
                .because("a node is touched by one thread, and uses the network of its host")
                .allowEmptyShould(true)
                .check(code);
        noClasses()
                .that(nodeCode())
                .and(DescribedPredicate.not(mayHash()))
                .should(construct(HashMap.class, HashSet.class, IdentityHashMap.class, ConcurrentHashMap.class))
                .because("two runs of a seed must not differ")
                .allowEmptyShould(true)
                .check(code);
        members()
                .that()
                .areDeclaredInClassesThat(nodeCode())
                .and()
                .doNotHaveModifier(
                        JavaModifier.SYNTHETIC) // The compiler of Eclipse adds a volatile field for each switch.
                .should()
                .notHaveModifier(JavaModifier.SYNCHRONIZED)
                .andShould()
                .notHaveModifier(JavaModifier.VOLATILE)
                .allowEmptyShould(true)
                .check(code);
    }

    @Test
    final void userSeesNeitherPrivateLibrariesNorInternals() {
        members()
                .that()
                .areDeclaredInClassesThat(API)
                .should(showOnlyWhatIsPublic())
                .allowEmptyShould(true)
                .check(code);
    }

    /** An IDE offers each inherited method. If a type of the API or of a library declares the method too, it has Javadoc and names no internal type. */
    @Test
    final void userInheritsNoInternalMethod() {
        assertThat(code.that(API).stream()
                        .flatMap(type -> type.getAllMethods().stream()
                                .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                                .filter(method -> type.getAllClassesSelfIsAssignableTo().stream()
                                        .filter(API)
                                        .noneMatch(above -> declares(above, method)))
                                .map(method -> type.getName() + " inherits " + method.getFullName())))
                .isEmpty();
    }

    private static boolean declares(JavaClass type, JavaMethod method) {
        return type.getMethods().stream()
                .anyMatch(own -> own.getName().equals(method.getName())
                        && own.getRawParameterTypes().equals(method.getRawParameterTypes())
                        && (own.equals(method) || !INTERNAL.test(method.getRawReturnType())));
    }

    /** Otherwise its Javadoc has no link to the methods that it inherits. */
    @Test
    final void publicClassRepeatsTheInterfacesOfItsInternalSuperclass() {
        code.that(API)
                .forEach(type -> type.getRawSuperclass()
                        .filter(INTERNAL)
                        .ifPresent(above -> assertThat(above.getRawInterfaces())
                                .as("interfaces that %s must repeat", type.getName())
                                .allMatch(type.getRawInterfaces()::contains)));
    }

    @Test
    final void noFileAndNoPackageIsTooLarge() throws IOException {
        for (Path source : sources()) {
            assertThat(Files.readAllLines(source).size())
                    .as("lines of %s", source)
                    .isLessThanOrEqualTo(LONGEST_FILE_LINES);
        }
        sources().stream()
                .collect(Collectors.groupingBy(source -> String.valueOf(source.getParent()), Collectors.counting()))
                .forEach((folder, count) ->
                        assertThat(count).as("files in %s", folder).isLessThanOrEqualTo(MOST_FILES_OF_A_PACKAGE));
    }

    @Test
    final void eachKindThatTheCodeRecordsCanBeAwaited() throws IOException {
        for (Path source : sources()) {
            RECORDED_KIND
                    .matcher(Files.readString(source))
                    .results()
                    .forEach(kind -> assertThatCode(() -> Event.ofKind(kind.group(1)))
                            .as("%s in %s", kind.group(1), source)
                            .doesNotThrowAnyException());
        }
    }

    private List<Path> sources() throws IOException {
        try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    private DescribedPredicate<JavaClass> areNotTheWorld() {
        return DescribedPredicate.not(mayUseTheSystem()).as("may use the system only through a host");
    }

    @Test
    final void onlyTheLiveHostReadsAClock() {
        noClasses()
                .that(areNotTheWorld())
                .should(callMethod(System.class, "nanoTime"))
                .orShould(callMethod(System.class, "currentTimeMillis"))
                .orShould(callMethodNamed("java.time", "now"))
                .orShould(dependOnClassesThat(type(Clock.class)))
                .because("time comes from the node's Clock")
                .allowEmptyShould(true)
                .check(code());
    }

    @Test
    final void onlyTheLiveHostHasThreadsAndSockets() {
        noClasses()
                .that(areNotTheWorld())
                .should(construct(Thread.class, java.util.Timer.class))
                .orShould(callMethod(Thread.class, "sleep", long.class))
                .orShould(callMethod(Thread.class, "sleep", Duration.class))
                .orShould(callMethod(TimeUnit.class, "sleep", long.class))
                .orShould(dependOnClassesThat(type(Executors.class)))
                .orShould(dependOnClassesThat(type(ForkJoinPool.class)))
                .orShould(dependOnClassesThat(type(LockSupport.class)))
                .orShould(callMethodNamed("java.util.concurrent", "supplyAsync"))
                .orShould(callMethodNamed("java.util.concurrent", "runAsync"))
                .orShould(callMethodNamed("java.util", "parallelStream"))
                .orShould(dependOnClassesThat(resideInAPackage("java.nio.channels..")))
                .orShould(dependOnClassesThat(areIn("java.net")
                        .and(areNot(InetSocketAddress.class))
                        .and(areNot(URLEncoder.class))
                        .and(areNot(URLDecoder.class))))
                .allowEmptyShould(true)
                .check(code());
    }

    @Test
    final void onlyTheLiveHostHasFiles() {
        noClasses()
                .that(areNotTheWorld())
                .should(dependOnClassesThat(resideInAPackage("java.nio.file..")))
                .orShould(dependOnClassesThat(areIn("java.io").and(haveNameStartingWith("File", "RandomAccessFile"))))
                .allowEmptyShould(true)
                .check(code());
    }

    @Test
    final void nettyStaysInTheLiveHost() {
        noClasses()
                .that(DescribedPredicate.not(resideInAPackage("io.embeddedcluster.internal.host.live..")
                        .or(runInAForeignServer())))
                .should(dependOnClassesThat(resideInAPackage("io.netty..")))
                .allowEmptyShould(true)
                .check(code());
    }

    private static ArchCondition<JavaMember> showOnlyWhatIsPublic() {
        return new ArchCondition<>("show neither private libraries nor internal types") {
            @Override
            public void check(JavaMember member, ConditionEvents events) {
                boolean seen = member.getModifiers().contains(JavaModifier.PUBLIC)
                        || member.getModifiers().contains(JavaModifier.PROTECTED);
                if (seen) {
                    typesOf(member)
                            .filter(PRIVATE_LIBRARIES.or(INTERNAL))
                            .forEach(shown -> events.add(SimpleConditionEvent.violated(
                                    member, member.getFullName() + " shows " + shown.getFullName())));
                }
            }
        };
    }

    private static Stream<JavaClass> typesOf(JavaMember member) {
        Stream<JavaClass> types = member.getAllInvolvedRawTypes().stream();
        return member instanceof JavaCodeUnit unit ? Stream.concat(types, unit.getExceptionTypes().stream()) : types;
    }

    @Test
    final void everyPackageIsNullMarked() {
        List<String> unmarked = new ArrayList<>();
        for (JavaClass each : code()) {
            boolean marked = each.getPackage()
                    .tryGetPackageInfo()
                    .map(info -> info.isAnnotatedWith(NullMarked.class))
                    .orElse(false);
            if (!marked && !unmarked.contains(each.getPackageName())) {
                unmarked.add(each.getPackageName());
            }
        }
        assertThat(unmarked).as("packages without @NullMarked").isEmpty();
    }

    private static DescribedPredicate<JavaClass> areIn(String packageName) {
        return resideInAPackage(packageName);
    }

    private static DescribedPredicate<JavaClass> areNot(Class<?> exception) {
        return DescribedPredicate.not(type(exception));
    }

    private static DescribedPredicate<JavaClass> haveNameStartingWith(String... prefixes) {
        return DescribedPredicate.describe("have a name that starts with " + String.join(" or ", prefixes), each -> {
            for (String prefix : prefixes) {
                if (each.getSimpleName().startsWith(prefix)) {
                    return true;
                }
            }
            return false;
        });
    }

    private static ArchCondition<JavaClass> construct(Class<?>... types) {
        return new ArchCondition<>("construct any of " + List.of(types)) {
            @Override
            public void check(JavaClass origin, ConditionEvents events) {
                for (JavaConstructorCall call : origin.getConstructorCallsFromSelf()) {
                    boolean banned = Stream.of(types)
                            .anyMatch(type -> call.getTargetOwner().isEquivalentTo(type));
                    events.add(new SimpleConditionEvent(call, banned, call.getDescription()));
                }
            }
        };
    }

    /** Finds calls of all overloads, on all classes of the package. */
    private static ArchCondition<JavaClass> callMethodNamed(String packageName, String method) {
        return new ArchCondition<>("call " + packageName + ".*." + method) {
            @Override
            public void check(JavaClass origin, ConditionEvents events) {
                origin.getMethodCallsFromSelf().forEach(call -> {
                    boolean banned = call.getTarget().getName().equals(method)
                            && call.getTargetOwner().getFullName().startsWith(packageName);
                    events.add(new SimpleConditionEvent(call, banned, call.getDescription()));
                });
            }
        };
    }

    /** {@return groups of classes by name; the function returns nothing for a class without a group} */
    protected static SliceAssignment byName(String description, Function<JavaClass, Optional<String>> name) {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass each) {
                return name.apply(each).map(SliceIdentifier::of).orElseGet(SliceIdentifier::ignore);
            }

            @Override
            public String getDescription() {
                return description;
            }
        };
    }
}
