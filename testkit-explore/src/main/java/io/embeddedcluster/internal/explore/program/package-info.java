/** Explores the command of a stand-alone program. The program enters through {@code ProgramEntry}. */
@NullMarked
package io.embeddedcluster.internal.explore.program;

import org.jspecify.annotations.NullMarked;
