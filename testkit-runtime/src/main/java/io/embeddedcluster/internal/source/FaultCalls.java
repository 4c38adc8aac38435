package io.embeddedcluster.internal.source;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads from class files whether a test class can inject a fault, itself or through the classes of the test sources that it calls. */
public final class FaultCalls {

    private static final String TESTKIT = "io.embeddedcluster.";

    /** The methods of handles that disturb a node or a session, or that lead to faults. */
    private static final Set<String> METHODS = Set.of(
            "addBroker",
            "disconnect",
            "expire",
            "faults",
            "kill",
            "killLeader",
            "moveTo",
            "pause",
            "powerLoss",
            "restart",
            "rollingRestart",
            "rollingUpgrade",
            "shutdown",
            "toxiproxyUrl",
            "upgrade",
            "vanish",
            "wipe");

    private static final Set<String> TYPES = Set.of(
            "eu.rekawek.toxiproxy.ToxiproxyClient",
            TESTKIT + "dropin.DropIn",
            TESTKIT + "junit5.PlantedBug",
            TESTKIT + "world.junit.ChaosTest",
            TESTKIT + "world.junit.ExploreTest");

    private static final ClassValue<Boolean> OF_CLASS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> test) {
            try {
                return search(test, TestCode.of(test));
            } catch (IOException unreadable) {
                return true;
            }
        }
    };

    private FaultCalls() {}

    /** {@return whether the class can inject a fault} It does not see calls through reflection or through a library. */
    public static boolean existIn(Class<?> test) {
        return OF_CLASS.get(test);
    }

    private static boolean search(Class<?> test, TestCode code) throws IOException {
        List<Class<?>> classes = new ArrayList<>(List.of(test));
        for (int index = 0; index < classes.size(); index++) {
            Class<?> type = classes.get(index);
            ClassFile file = ClassFile.of(type);
            if (file.classNames().stream().anyMatch(TYPES::contains)
                    || file.members().stream().anyMatch(FaultCalls::injects)) {
                return true;
            }
            Stream<String> others = Stream.of(
                            Stream.of(type.getInterfaces()).map(Class::getName),
                            Stream.of(type.getAnnotations())
                                    .map(annotation ->
                                            annotation.annotationType().getName()),
                            file.members().stream().map(ClassFile.Member::owner)) // also the superclass
                    .flatMap(names -> names);
            others.filter(code::isOfTestSources)
                    .flatMap(name -> code.load(name).stream())
                    .filter(other -> !classes.contains(other))
                    .forEach(classes::add);
        }
        return false;
    }

    private static boolean injects(ClassFile.Member member) {
        return member.owner().startsWith(TESTKIT)
                && (METHODS.contains(member.name()) || member.owner().endsWith("Faults"));
    }
}
