/**
 * Checks the operations of ZooKeeper clients. Entry class: {@link io.embeddedcluster.internal.judge.consistency.QuorumCheck}. Threading: one thread for
 * each check.
 */
@NullMarked
package io.embeddedcluster.internal.judge.consistency;

import org.jspecify.annotations.NullMarked;
