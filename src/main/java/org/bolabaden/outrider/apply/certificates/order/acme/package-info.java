/**
 * Takes one order through the ACME authority. In come its names and the answers to its challenges; out goes the
 * certificate, or the failure with its remedy. It also tests a name as the authority will, and asks the authority when
 * to renew. It does not decide when to order.
 */
@NullMarked
package org.bolabaden.outrider.apply.certificates.order.acme;

import org.jspecify.annotations.NullMarked;
