/**
 * Orders the fleet's certificates from a CA. Its inputs are the names that the registry and discovery
 * serve, the certificates that the fleet holds, and each node's report on its orders. Its outputs are new certificates
 * and this node's report. It takes no lock and needs no leader, never lets an account's key leave its node, and never
 * asks the CA more often than its limits allow.
 */
@NullMarked
package org.bolabaden.outrider.features.certificates.order;

import org.jspecify.annotations.NullMarked;
