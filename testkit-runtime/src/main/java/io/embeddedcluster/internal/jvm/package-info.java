/**
 * The surroundings of this JVM: the agent with its clock, and the console of the build. Start with {@code SkippedTime}.
 * No class here keeps a state. Threading: any thread.
 */
@NullMarked
package io.embeddedcluster.internal.jvm;

import org.jspecify.annotations.NullMarked;
