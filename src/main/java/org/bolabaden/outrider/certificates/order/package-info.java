/**
 * Orders the fleet's certificates from an ACME authority. In come the names that registry and discovery serve, the certificates that
 * the fleet holds, and what each node tells of its own orders. Out go new certificates, and what this node tells. It takes no lock and
 * needs no leader, never lets an account's key leave its node, and never asks the authority more often than its limits allow.
 */
@NullMarked
package org.bolabaden.outrider.certificates.order;

import org.jspecify.annotations.NullMarked;
