/**
 * Takes one order through the CA. In come its names and the responses to its challenges; out goes the
 * certificate, or the failure with its remedy. It also tests a name as the CA will, and asks the CA when
 * to renew. It does not decide when to order.
 */
@NullMarked
package org.bolabaden.outrider.features.certificates.order.acme;

import org.jspecify.annotations.NullMarked;
