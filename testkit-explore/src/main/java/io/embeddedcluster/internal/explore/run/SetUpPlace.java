package io.embeddedcluster.internal.explore.run;

import io.embeddedcluster.internal.application.HostedApplication;
import io.embeddedcluster.internal.bridge.Trial;
import io.embeddedcluster.internal.moment.ArmedFault;
import io.embeddedcluster.world.World;
import java.util.List;

/** The place, before the test method, in which the first cluster of a run has appeared. */
public enum SetUpPlace {
    CONTEXT,
    BEFORE_EACH,
    /** A builder or a container has started the cluster. */
    UNDECLARED;

    /** {@return the lines that show a user how to repeat a find whose fault has come here} */
    String repetition(Trial trial, List<ArmedFault.Aim> aims, boolean needsCheck) {
        return switch (this) {
            case CONTEXT ->
                "To repeat it, use @Test, and add this line to the class:\n\n@TestPropertySource(properties = \""
                        + HostedApplication.FAULT_AT_START + "=" + aims.get(0) + "\")\n"
                        + Trial.code(List.of(), needsCheck);
            case BEFORE_EACH ->
                "To repeat it, use @Test, import " + World.class.getName()
                        + ", give the first @BeforeEach method a parameter World world, and begin this method with:\n\n"
                        + Trial.code(aims, needsCheck);
            case UNDECLARED -> trial.repetition(aims, needsCheck);
        };
    }
}
