/**
 * The certificates of a cluster, and the files in which clients get them.
 *
 * <p>Entry class: {@link io.embeddedcluster.internal.host.live.certificate.CertificateAuthority}.
 */
@NullMarked
package io.embeddedcluster.internal.host.live.certificate;

import org.jspecify.annotations.NullMarked;
