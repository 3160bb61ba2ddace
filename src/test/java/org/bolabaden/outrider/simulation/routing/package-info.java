/**
 * The routing decision of three or four nodes in a simulated world. The product decides, plans, renders Traefik's
 * files, and writes and reads reports and state. The simulation stands in for Docker, the proxies, the checks, the
 * network and the threads: each thing that a thread does is a step, and a seed chooses the order of the steps.
 */
package org.bolabaden.outrider.simulation.routing;
