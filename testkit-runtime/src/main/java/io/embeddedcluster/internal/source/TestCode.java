package io.embeddedcluster.internal.source;

import io.embeddedcluster.internal.application.HostedApplication;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Separates the code of one test class from the code of its application. Threading: any thread. */
public final class TestCode {

    private static final Pattern OUTERMOST_CLASS = Pattern.compile("\\[class:([^]]+)]");
    private static final Pattern WITHOUT_NAME = Pattern.compile("\\$\\d.*");

    /** A test that subscribes to a stream of the application makes the application's calls on its own stack. */
    private static final List<String> REACTIVE = List.of("reactor.core.", "io.reactivex.", "io.smallrye.mutiny.");

    private static final String SEND_ASYNC = "jdk.internal.net.http.HttpClientFacade.sendAsync";

    private static final Pattern LAMBDA = Pattern.compile("^lambda\\$|\\$.*");

    /** A helper of a helper can make the request. */
    private static final int MOST_METHODS = 3;

    private static final ClassValue<TestCode> OF_CLASS = new ClassValue<>() {
        @Override
        protected TestCode computeValue(Class<?> test) {
            return new TestCode(test);
        }
    };

    private final Class<?> test;
    private final Set<String> classesOfTest;
    private final Project project;
    private final Map<String, Origin> origins;
    private final Set<String> beans;

    private final Set<String> namedByTest;
    private final boolean hasMainSources;

    private TestCode(Class<?> test) {
        this.test = test;
        this.classesOfTest = Stream.<Class<?>>iterate(test, Objects::nonNull, Class::getEnclosingClass)
                .flatMap(type -> Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass))
                .map(Class::getName)
                .collect(Collectors.toSet());
        this.project = new Project(test);
        this.origins = new ConcurrentHashMap<>();
        this.beans = Set.of();

        this.namedByTest = ClassFiles.namesIn(test, this);
        this.hasMainSources = namedByTest.stream().anyMatch(this::isOfMainSources);
    }

    private TestCode(TestCode code, Set<String> beans, boolean hasOwnSources) {
        this.test = code.test;
        this.classesOfTest = code.classesOfTest;
        this.project = code.project;
        this.origins = code.origins;

        this.beans = beans;
        this.namedByTest = code.namedByTest;
        this.hasMainSources =
                code.hasMainSources || hasOwnSources || beans.stream().anyMatch(code::isOfMainSources);
    }

    /** {@return the outermost class of the test with this id of JUnit} */
    public static Optional<Class<?>> classOf(String testId) {
        return OUTERMOST_CLASS
                .matcher(testId)
                .results()
                .findFirst()
                .flatMap(name -> ReflectionSupport.tryToLoadClass(name.group(1)).toOptional());
    }

    /** {@return the code of a test class} The first call reads the class files. */
    public static TestCode of(Class<?> test) {
        return OF_CLASS.get(test);
    }

    /** {@return the same code, with what a framework knows of the application} */
    public TestCode with(HostedApplication application) {
        return new TestCode(this, application.classNames(), application.hasOwnSources());
    }

    /** {@return whether the class with this name comes from the main sources of the project} */
    public boolean isOfMainSources(String className) {
        return originOf(className) == Origin.MAIN;
    }

    /** {@return whether the class with this name comes from the sources of the test} */
    public boolean isOfTestSources(String className) {
        return originOf(className) == Origin.TEST;
    }

    /** {@return whether the test uses the main sources} Otherwise its application can be in the test sources, even in its own class. */
    public boolean hasMainSources() {
        return hasMainSources;
    }

    /** {@return sentences that name the modules whose side is not certain, among the modules that the test has used so far} */
    public List<String> remarks() {
        return project.remarks();
    }

    /** {@return the classes of the project that the test can use: itself, its helpers, and the classes that they name} */
    List<Class<?>> namedClasses() {
        return namedByTest.stream()
                .filter(name -> originOf(name) != Origin.LIBRARY)
                .flatMap(name -> load(name).stream())
                .toList();
    }

    /** {@return the full names of the methods with which the test can begin a call to its application, and get a future of the answer} */
    public Set<String> methodsWithFutures() {
        Stream<String> ofApplication = namedClasses().stream()
                .filter(type -> !isOfTest(type.getName()))
                .flatMap(TestCode::methodsOf)
                .filter(method -> method.getReturnType() != Object.class
                        && method.getReturnType().isAssignableFrom(CompletableFuture.class))
                .map(method -> method.getDeclaringClass().getName() + "." + method.getName());
        return Stream.concat(ofApplication, Stream.of(SEND_ASYNC).filter(_ -> names("java.net.http.HttpClient")))
                .collect(Collectors.toSet());
    }

    private static Stream<Method> methodsOf(Class<?> type) {
        try {
            return Stream.of(type.getDeclaredMethods());
        } catch (LinkageError missingLibrary) {
            return Stream.empty();
        }
    }

    /** {@return whether the test or its helpers name a class whose name begins with this text} */
    boolean names(String prefix) {
        return namedByTest.stream().anyMatch(name -> name.startsWith(prefix));
    }

    /**
     * Returns whose call a stack shows. The innermost class of the project decides.
     *
     * @param hasReceived whether the thread has got messages, as the threads of an application do
     */
    public Caller callerOf(List<StackTraceElement> stack, boolean hasReceived) {
        String name = stack.stream()
                .map(StackTraceElement::getClassName)
                .filter(each -> originOf(each) != Origin.LIBRARY)
                .findFirst()
                .orElse("");
        if (isOfMainSources(name) || beans.contains(name)) {
            return Caller.APPLICATION;
        }
        if (callsLibrary(stack, frame -> TestStack.isIn(REACTIVE, frame)) && !name.isEmpty()) {
            return Caller.UNKNOWN;
        }
        boolean isTestClass = isTestClass(name);
        if (!name.isEmpty() && (hasMainSources || TestStack.isOfTest(stack))) {
            return hasMainSources || isTestClass ? Caller.TEST : Caller.MAYBE_TEST;
        }
        return hasReceived && !isTestClass ? Caller.APPLICATION : Caller.UNKNOWN;
    }

    /** {@return the innermost line of the project, as in {@code Shipping.ship(Shipping.java:18)}; empty for a call of the test} */
    public Optional<String> lineOfApplication(List<StackTraceElement> stack) {
        return stack.stream()
                .filter(frame -> originOf(frame.getClassName()) != Origin.LIBRARY)
                .findFirst()
                .filter(frame -> frame.getLineNumber() > 0 && callerOf(stack, false) != Caller.TEST)
                .map(frame -> simpleClassOf(frame) + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")");
    }

    /** {@return the innermost methods of the application, as in {@code Shipping.ship}} A lambda belongs to its method. */
    public List<String> methodsOfApplication(List<StackTraceElement> stack) {
        return stack.stream()
                .filter(frame -> originOf(frame.getClassName()) != Origin.LIBRARY && frame.getLineNumber() > 0)
                .takeWhile(frame -> !isOfTest(frame.getClassName()))
                .map(frame -> simpleClassOf(frame) + "."
                        + LAMBDA.matcher(frame.getMethodName()).replaceAll(""))
                .distinct()
                .limit(MOST_METHODS)
                .toList();
    }

    private static String simpleClassOf(StackTraceElement frame) {
        return frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1);
    }

    /** {@return whether the test itself calls a library with a frame of this kind} */
    public boolean isOwnCall(List<StackTraceElement> stack, Predicate<StackTraceElement> isCalled) {
        return callsLibrary(stack, isCalled) && callerOf(stack, false) == Caller.TEST;
    }

    private boolean callsLibrary(List<StackTraceElement> stack, Predicate<StackTraceElement> isCalled) {
        return stack.stream()
                .takeWhile(frame -> originOf(frame.getClassName()) == Origin.LIBRARY)
                .anyMatch(isCalled);
    }

    /** Without main sources, each class but the test class can be the application. */
    boolean isOfTest(String className) {
        return hasMainSources ? isOfTestSources(className) && !beans.contains(className) : isTestClass(className);
    }

    private boolean isTestClass(String className) {
        return classesOfTest.contains(WITHOUT_NAME.matcher(className).replaceFirst(""));
    }

    Origin originOf(String className) {
        return origins.computeIfAbsent(
                className, name -> load(name).map(project::originOf).orElse(Origin.LIBRARY));
    }

    Optional<Class<?>> load(String name) {
        try {
            return Optional.of(Class.forName(name, false, test.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError missing) {
            return Optional.empty();
        }
    }
}
