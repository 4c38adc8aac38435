package io.embeddedcluster.parity.client;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs the main class of one of Kafka's command-line tools. Such a class exits its process at the end, and may leave some work to a
 * shutdown hook. Here, the call returns after this work instead. The arguments are the name of the class and the arguments of the tool, and
 * the result is the exit status.
 */
public final class KafkaTool implements BiFunction<String, String[], Integer> {

    @Override
    public Integer apply(String mainClass, String[] arguments) {
        List<Runnable> atTheEnd = new ArrayList<>();
        Exit.setShutdownHookAdder((name, task) -> atTheEnd.add(task));
        int status = run(mainClass, arguments);
        atTheEnd.forEach(Runnable::run);
        return status;
    }

    private static int run(String mainClass, String[] arguments) {
        List<Integer> statuses = new ArrayList<>();
        Exit.setExitProcedure((status, message) -> {
            statuses.add(status);
            throw new ProcessEnd();
        });
        try {
            Class.forName(mainClass).getMethod("main", String[].class).invoke(null, (Object) arguments);
            return 0;
        } catch (InvocationTargetException e) {
            if (statuses.isEmpty()) {
                throw new AssertionError(mainClass, e.getCause());
            }
            // A tool may catch the error that replaces its exit, and exit again with a different status. The first
            // status
            // counts.
            return statuses.get(0);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(mainClass, e);
        }
    }

    /** The error that replaces the exit of the process. */
    private static final class ProcessEnd extends Error {

        private static final long serialVersionUID = 1;

        ProcessEnd() {
            super("the process ends", null, false, false);
        }
    }
}
