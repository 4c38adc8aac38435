/**
 * Reads SQL. {@link SqlScanner} finds the verb and the table of a statement, and keeps none of its values. {@link PsqlScript} cuts scripts, and {@link
 * FileGuard} refuses SQL for the files of this machine. Threading: any thread.
 */
@NullMarked
package io.embeddedcluster.sql.internal.text;

import org.jspecify.annotations.NullMarked;
