/**
 * The part of a history that every system needs. Entry class: {@link io.embeddedcluster.internal.history.OperationRecording}. Threading: as each
 * class says.
 */
@NullMarked
package io.embeddedcluster.internal.history;

import org.jspecify.annotations.NullMarked;
