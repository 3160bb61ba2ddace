/**
 * Outrider beside proxies that already work. Ordinary set-ups of HAProxy and Traefik, with their files in {@code
 * src/test/resources/beside}, get load before, while and after Outrider runs beside them. Every client must get the
 * same answers as before.
 */
package org.bolabaden.outrider.cli.checktraefik;
