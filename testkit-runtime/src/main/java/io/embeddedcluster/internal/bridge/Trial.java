package io.embeddedcluster.internal.bridge;

import io.embeddedcluster.internal.caller.RequestCallers;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.internal.world.JoinedWorld;
import io.embeddedcluster.world.World;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** One execution of an explored test, whose clusters run already. Threading: the thread of the test. */
public interface Trial {

    /** {@return the world of this execution} */
    JoinedWorld world();

    /** Runs an action on the thread of the test as soon as the world runs. A test can start its first cluster in its method. */
    default void whenWorldRuns(Consumer<RequestCallers> action) {
        action.accept(RequestCallers.begin(world().moments(), Optional.empty(), Set.of()));
    }

    /** Runs the test to its end. An interrupt asks the test to stop. */
    void proceed() throws Throwable;

    /** {@return whether the application is known to live on after the test method} */
    default boolean keepsApplication() {
        return !world().moments().applications().isEmpty();
    }

    /** {@return what the test lacks, if it has no application that a fault can kill} */
    default String withoutKills() {
        return "the test has no world.application";
    }

    /** {@return false if no client can outlive the test} */
    default boolean mayLeaveClients() {
        return true;
    }

    /** {@return whether the test has listeners for messages, and the application has no known listener} */
    default boolean hasOnlyListenersOfTest() {
        return false;
    }

    /** {@return whether a class with this name is the test itself} */
    default boolean isClassOfTest(String name) {
        return false;
    }

    /** {@return the address that the page of this run gets if the run fails} */
    default Optional<String> page() {
        return Optional.empty();
    }

    /** {@return what this failure has in common with all equal failures} */
    String symptom(Throwable failure);

    /**
     * Returns the lines that show a user how to repeat a failure.
     *
     * @param needsCheck whether only the check of the world shows the failure
     */
    default String repetition(List<ArmedFault.Aim> aims, boolean needsCheck) {
        return "To repeat it, use @Test, import " + World.class.getName()
                + ", add a parameter World world, and begin the test with:\n\n" + code(aims, needsCheck);
    }

    /** {@return the statements that inject some faults} */
    static String code(List<ArmedFault.Aim> aims, boolean needsCheck) {
        return aims.stream().map(aim -> aim.code() + ";\n").collect(Collectors.joining())
                + (needsCheck ? "\nEnd the test with world.check();\n" : "");
    }
}
