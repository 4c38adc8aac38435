/**
 * Checks what the cluster has promised to its clients. Ledgers record the promises while the cluster runs. Checkers compare them with the
 * state of the nodes, which the classes named {@code …Truth} contain.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.judge.check.ClusterCheck}. Threading: any thread can use a ledger. A checker runs on the
 * thread that calls it.
 */
@NullMarked
package io.embeddedcluster.internal.judge.check;

import org.jspecify.annotations.NullMarked;
