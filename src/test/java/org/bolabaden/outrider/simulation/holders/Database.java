package org.bolabaden.outrider.simulation.holders;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;

/** A container with data of its own, which asks for two ports unless its label says otherwise. */
final class Database {
    static final List<Integer> PORTS = List.of(5432, 9187);
    /** Stands for the container's site in a list of ports. */
    static final int SITE = 443;

    static final String UNLABELLED = "";

    final DatabaseHost host;
    final String project;
    final int published;
    String service = "db";
    String copies;
    int replica = 1;

    String ports = "5432,9187";
    boolean runs = true;
    /** Whether {@code docker compose create} has made the container, which has not run yet. */
    boolean onlyCreated;

    boolean oneOff;
    boolean hasSite;
    /** The ports at which the running container does not answer. */
    Set<Integer> closed = Set.of();

    Database(DatabaseHost host, String project, String copies, int published) {
        this.host = host;
        this.project = project;
        this.copies = copies;

        this.published = published;
    }

    boolean answersAt(int port) {
        return runs
                && host.on
                && host.containers.contains(this)
                && (port == published || port == published + 1)
                && !closed.contains(PORTS.get(port - published));
    }

    void start() {
        runs = true;
        onlyCreated = false;
    }

    /** Adds the container's entry to Docker's list. */
    void listIn(ArrayNode list) {
        ObjectNode entry = list.addObject()
                .put("State", runs ? "running" : "exited")
                .put("Status", runs ? "Up 1 hour" : "Exited (1) 1 second ago");
        if (onlyCreated) {
            entry.put("State", "created").put("Status", "Created");
        }
        entry.putArray("Names").add("/" + project + (oneOff ? "-db-run" : "-db-" + replica));
        ObjectNode labels = entry.putObject("Labels")
                .put("com.docker.compose.project", project)
                .put("com.docker.compose.service", service)
                .put("com.docker.compose.oneoff", oneOff ? "True" : "False");
        if (!ports.isEmpty()) {
            labels.put("outrider.tcp", ports);
        }
        if (!copies.equals(UNLABELLED)) {
            labels.put("outrider.copies", copies);
        }

        if (hasSite) {
            labels.put("outrider.http", "shop.example.org:9187");
        }
        for (int at = 0; runs && at < PORTS.size(); at++) {
            entry.withArrayProperty("Ports")
                    .addObject()
                    .put("PrivatePort", PORTS.get(at))
                    .put("PublicPort", published + at);
        }
    }

    @Override
    public String toString() {
        return project + "@" + host.name;
    }
}
