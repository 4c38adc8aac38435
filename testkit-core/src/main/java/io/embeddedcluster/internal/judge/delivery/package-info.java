/**
 * Compares the operations of a history with the logs of the leaders. Entry classes: {@link io.embeddedcluster.internal.judge.delivery.DeliveryCheck} and {@link io.embeddedcluster.internal.judge.delivery.EffectCheck}. Threading: one thread for each check.
 */
@NullMarked
package io.embeddedcluster.internal.judge.delivery;

import org.jspecify.annotations.NullMarked;
