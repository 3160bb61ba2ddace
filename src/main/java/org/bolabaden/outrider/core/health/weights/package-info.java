/**
 * The controller of weights. In come the times and errors of clients' requests at each server of a pool. Out goes the
 * share of its weight that each server keeps. It is pure. It must never take a server's whole weight, nor move one
 * without evidence from clients.
 */
@NullMarked
package org.bolabaden.outrider.core.health.weights;

import org.jspecify.annotations.NullMarked;
