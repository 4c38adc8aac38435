/**
 * The picture of a run: one HTML file that shows the nodes, faults, clients and findings of a cluster of any system on one time axis. The page of an
 * exploration has many such runs. Entry class: {@link io.embeddedcluster.internal.report.Report}.
 *
 * <p>The classes decide what the page shows. The resources of this package draw it: {@code page.html} names the others.
 *
 * <p>Threading: any thread but an event loop.
 */
@NullMarked
package io.embeddedcluster.internal.report;

import org.jspecify.annotations.NullMarked;
