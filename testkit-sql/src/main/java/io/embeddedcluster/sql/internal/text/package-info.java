/** Finds the verb and the table of a statement, and keeps none of its values. {@link SqlScanner} is the entry. Threading: any thread. */
@NullMarked
package io.embeddedcluster.sql.internal.text;

import org.jspecify.annotations.NullMarked;
