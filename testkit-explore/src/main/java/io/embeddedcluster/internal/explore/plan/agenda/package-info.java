/** Chooses the next case, by what earlier runs, earlier builds and other tests have shown. Start with {@code Agenda}. */
@NullMarked
package io.embeddedcluster.internal.explore.plan.agenda;

import org.jspecify.annotations.NullMarked;
