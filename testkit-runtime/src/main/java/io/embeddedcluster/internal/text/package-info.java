/**
 * Makes text safe before it leaves the testkit. {@link io.embeddedcluster.internal.text.Secrets} decides what a secret is, and
 * {@link io.embeddedcluster.internal.text.Shown} prepares a text for a console, a failure or a file. Threading: any thread.
 */
@NullMarked
package io.embeddedcluster.internal.text;

import org.jspecify.annotations.NullMarked;
