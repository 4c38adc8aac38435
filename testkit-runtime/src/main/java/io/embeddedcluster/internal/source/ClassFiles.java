package io.embeddedcluster.internal.source;

import io.embeddedcluster.internal.source.ConstantPool.Call;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The class files of a test, and of all classes of the test sources that these files name. */
final class ClassFiles {
    private static final int MOST_CLASSES = 500;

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

    private final TestCode code;
    private final List<ConstantPool> pools = new ArrayList<>();
    private final boolean isComplete;

    ClassFiles(Class<?> test, TestCode code) {
        this.code = code;
        this.isComplete = read(test);
    }

    private boolean read(Class<?> test) {
        List<Class<?>> classes = new ArrayList<>(List.of(test));
        try {
            for (int index = 0; index < classes.size() && index < MOST_CLASSES; index++) {
                pools.add(ConstantPool.of(classes.get(index)));
                pools.get(index).classNames().stream()
                        .filter(code::isOfTestSources)
                        .flatMap(name -> code.load(name).stream())
                        .filter(type -> !classes.contains(type))
                        .forEach(classes::add);
            }
            return classes.size() <= MOST_CLASSES;
        } catch (IOException unreadable) {
            return false;
        }
    }

    boolean nameMainSources() {
        return pools.stream().flatMap(pool -> pool.classNames().stream()).anyMatch(code::isOfMainSources);
    }

    boolean maySend(List<String> clientPackages) {
        try {
            return !isComplete
                    || pools.stream()
                            .flatMap(pool -> pool.calls().stream())
                            .flatMap(this::inLibraries)
                            .anyMatch(call -> maySend(call, clientPackages));
        } catch (LinkageError lacksClass) {
            return true;
        }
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

    /** A class of the project can inherit a method from a library, as a subclass of a template does. */
    private Stream<Call> inLibraries(Call call) {
        if (code.originOf(call.owner()) == Origin.LIBRARY) {
            return Stream.of(call);
        }
        return code.load(call.owner()).stream()
                .flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getName().equals(call.method()))
                .map(method -> new Call(method.getDeclaringClass().getName(), call.method()))
                .filter(inherited -> code.originOf(inherited.owner()) == Origin.LIBRARY);
    }
}
