/**
 * The bundle on real Docker hosts, as {@code .ci/docker-hosts} makes them: from the manual's commands to a site that
 * answers over TLS, and what befalls three such hosts while clients come. {@code ./verify --docker} runs it.
 */
package org.bolabaden.outrider.endtoend.docker;
