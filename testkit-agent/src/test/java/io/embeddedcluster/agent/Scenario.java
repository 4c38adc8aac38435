package io.embeddedcluster.agent;

import io.embeddedcluster.internal.agent.Agent;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Steps that run in a JVM with the agent, while the clock may jump. */
interface Scenario {

    /** After the name of a scenario, this ending asks for a virtual thread. */
    String VIRTUAL = " in a virtual thread";

    void run() throws Exception;

    private boolean call() throws Exception {
        run();
        return true;
    }

    /** Runs each scenario whose name comes on the standard input, and answers with one line. */
    static void main(String[] arguments) throws IOException {
        BufferedReader names = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String name = names.readLine(); name != null; name = names.readLine()) {
            Agent.skip(true);
            try {
                Scenario scenario = find(name.replace(VIRTUAL, ""));
                if (name.endsWith(VIRTUAL)) {
                    inVirtualThread(scenario::call).get();
                } else {
                    scenario.run();
                }
                System.out.println("ok");
            } catch (Exception | AssertionError failure) {
                failure.printStackTrace();
                System.out.println(failure.toString().replaceAll("\\s+", " "));
            } finally {
                Agent.skip(false);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    private static Scenario find(String name) {
        return Stream.of(LongWait.values(), HandOver.values(), Limit.values())
                .flatMap(Stream::<Scenario>of)
                .filter(scenario -> scenario.toString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    static <T> Future<T> inThread(Callable<T> steps) {
        FutureTask<T> task = new FutureTask<>(steps);
        new Thread(task).start();
        return task;
    }

    private static <T> Future<T> inVirtualThread(Callable<T> steps) {
        FutureTask<T> task = new FutureTask<>(steps);
        Thread.startVirtualThread(task);
        return task;
    }
}
