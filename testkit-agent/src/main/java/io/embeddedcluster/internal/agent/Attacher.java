package io.embeddedcluster.internal.agent;

import com.sun.tools.attach.VirtualMachine;

/** The program that loads the agent into a running JVM. Its arguments are the id of this JVM, and a jar that names the {@link Agent}. */
final class Attacher {
    private Attacher() {}

    /** Prints the reason and exits with 1 if the JVM refuses the agent. */
    public static void main(String[] arguments) {
        try {
            VirtualMachine jvm = VirtualMachine.attach(arguments[0]);
            try {
                jvm.loadAgent(arguments[1]);
            } finally {
                jvm.detach();
            }
        } catch (Exception | LinkageError refusal) {
            System.out.println(refusal);
            System.exit(1);
        }
    }
}
