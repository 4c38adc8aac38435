package io.embeddedcluster.internal.source;

import io.embeddedcluster.internal.source.ConstantPool.Call;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Knows what a test class can call, together with all classes of the test sources that it names. A stack cannot show who has sent a message, because
 * many clients return before the message arrives. But if this code has no call that can send, each message comes from the main sources.
 *
 * <p>Threading: any thread.
 */
public final class TestCode {
    static final String OF_TESTKIT = "io.embeddedcluster.";

    private static final int MOST_CLASSES = 500;

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /** These libraries send no message for their caller, except in the {@link #SENDING} methods. Any other library may do so in each method. */
    private static final Pattern KNOWN_LIBRARIES = Pattern.compile(
            "(kotlin|javax|jakarta|reactor\\.(core|test)|io\\.(embeddedcluster|restassured|micrometer)|com\\.(fasterxml|google\\.(common|gson)|github\\.tomakehurst)|tools\\.jackson"
                    + "|org\\.(junit|assertj|hamcrest|awaitility|mockito|slf4j|testcontainers|apache\\.(commons\\.lang3|logging|kafka\\.common)"
                    + "|springframework\\.(aop|beans|boot|context|core|data|http|jdbc|kafka|test|transaction|util|web)))\\..*");

    private static final Pattern SENDING = Pattern.compile("(?i).*(send|push|publish(?!er)|produce(?!r)|execIn).*");

    /** A client can also send through a raw command, or through a collection. */
    private static final Pattern SENDING_OF_CLIENT = Pattern.compile(
            "(?i)(x?add|offer|put|exec|dispatch|request|(try)?transfer).*|.*(get|Redis).*(Queue|Deque|List)");

    /** With these classes of the JDK, a test can run any code, or speak a protocol itself. */
    private static final Pattern OPAQUE = Pattern.compile(
            "java\\.(lang\\.(ProcessBuilder|Runtime|reflect\\.Method|invoke\\.MethodHandle)|net\\.Socket|nio\\.channels\\..*)");

    private static final ClassValue<TestCode> OF_CLASS = new ClassValue<>() {
        @Override
        protected TestCode computeValue(Class<?> test) {
            return new TestCode(test);
        }
    };

    private final Class<?> test;
    private final Map<String, Origin> origins = new ConcurrentHashMap<>();
    private final Set<Call> callsOfLibraries = new HashSet<>();
    private final boolean isComplete;
    private final boolean namesMainSources;

    private TestCode(Class<?> test) {
        this.test = test;
        this.isComplete = readClasses();
        this.namesMainSources = origins.containsValue(Origin.MAIN);
    }

    /** {@return the code of a test class} The first call reads the class files. */
    public static TestCode of(Class<?> test) {
        return OF_CLASS.get(test);
    }

    /** {@return whether the class with this name comes from the main sources of the project} */
    public boolean isOfMainSources(String className) {
        return originOf(className) == Origin.MAIN;
    }

    /** {@return whether the class with this name comes from the sources of the test} */
    public boolean isOfTestSources(String className) {
        return originOf(className) == Origin.TEST;
    }

    /** {@return the code on the stack of the present thread} */
    public Caller caller() {
        List<Class<?>> ofProject = STACK.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> originOf(type.getName()) != Origin.LIBRARY)
                .toList());
        if (ofProject.isEmpty() || ofProject.stream().anyMatch(this::isClassOfTest)) {
            return Caller.MAYBE_THE_TEST;
        }
        return ofProject.stream().allMatch(type -> isOfMainSources(type.getName()))
                ? Caller.MAIN_SOURCES
                : Caller.BESIDE_THE_TEST;
    }

    /** The superclasses and the outer classes of the test count too, with their anonymous and local classes. */
    private boolean isClassOfTest(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        if (outer != null && !type.isMemberClass()) {
            return isClassOfTest(outer);
        }
        return Stream.<Class<?>>iterate(test, Objects::nonNull, Class::getEnclosingClass)
                .anyMatch(type::isAssignableFrom);
    }

    /** {@return whether the test names a class of the main sources} Otherwise its application can be in the test sources too. */
    public boolean namesMainSources() {
        return namesMainSources;
    }

    /**
     * Returns false only if each message must pass through the main sources.
     *
     * @param clientPackages the beginnings of the names of the classes of all clients
     */
    public boolean maySend(List<String> clientPackages) {
        return !isComplete || callsOfLibraries.stream().anyMatch(call -> maySend(call, clientPackages));
    }

    private static boolean maySend(Call call, List<String> clientPackages) {
        if (call.owner().startsWith("java.")) {
            return OPAQUE.matcher(call.owner()).matches();
        }
        boolean isClient = clientPackages.stream().anyMatch(call.owner()::startsWith);
        return SENDING.matcher(call.method()).matches()
                || (isClient
                        ? SENDING_OF_CLIENT.matcher(call.method()).matches()
                        : !KNOWN_LIBRARIES.matcher(call.owner()).matches());
    }

    /** {@return whether all classes could be read} */
    private boolean readClasses() {
        List<Class<?>> classes = new ArrayList<>(List.of(test));
        try {
            for (int index = 0; index < classes.size() && index < MOST_CLASSES; index++) {
                ConstantPool pool = ConstantPool.of(classes.get(index));
                pool.classNames().stream()
                        .filter(name -> originOf(name) == Origin.TEST)
                        .flatMap(name -> load(name).stream())
                        .filter(type -> !classes.contains(type))
                        .forEach(classes::add);
                pool.calls().stream().flatMap(this::inLibraries).forEach(callsOfLibraries::add);
            }
            return classes.size() <= MOST_CLASSES;
        } catch (IOException | LinkageError unreadable) {
            return false;
        }
    }

    /** A class of the project can inherit a method from a library, as a subclass of a template does. */
    private Stream<Call> inLibraries(Call call) {
        if (originOf(call.owner()) == Origin.LIBRARY) {
            return Stream.of(call);
        }
        return load(call.owner()).stream()
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getName().equals(call.method()))
                .map(method -> new Call(method.getDeclaringClass().getName(), call.method()))
                .filter(inherited -> originOf(inherited.owner()) == Origin.LIBRARY);
    }

    private Origin originOf(String className) {
        return origins.computeIfAbsent(
                className, name -> load(name).map(type -> Origin.of(type, test)).orElse(Origin.LIBRARY));
    }

    private Optional<Class<?>> load(String name) {
        try {
            return Optional.of(Class.forName(name, false, test.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError missing) {
            return Optional.empty();
        }
    }
}
