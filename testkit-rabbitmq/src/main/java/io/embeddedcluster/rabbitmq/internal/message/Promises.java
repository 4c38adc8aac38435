package io.embeddedcluster.rabbitmq.internal.message;

/** Says which promises the nodes keep at present. Threading: any thread. */
@FunctionalInterface
public interface Promises {

    /** {@return whether the node keeps this promise} A node asks only at a moment at which a broken promise would change its work. */
    boolean keeps(Promise promise);
}
