/** Finds the names in the settings of a user that name nothing. JUnit loads the listener as a service. Threading: any thread. */
@NullMarked
package io.embeddedcluster.internal.junit.spelling;

import org.jspecify.annotations.NullMarked;
