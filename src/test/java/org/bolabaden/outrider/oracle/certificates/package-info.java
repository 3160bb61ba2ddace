/**
 * The oracle of certificates: one Traefik with its own resolvers decides which names a fleet must get a certificate
 * for.
 */
package org.bolabaden.outrider.oracle.certificates;
