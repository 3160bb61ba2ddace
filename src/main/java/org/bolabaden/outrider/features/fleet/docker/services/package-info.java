/**
 * Makes services of the containers that have {@code outrider.tcp} or {@code outrider.http}. In comes what each node
 * publishes; out go the services with a backend for each copy, and the conflicts over names and ports. It does not ask
 * Docker.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.docker.services;

import org.jspecify.annotations.NullMarked;
