package org.bolabaden.outrider.endtoend.writes;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.EchoApplication;
import org.bolabaden.outrider.endtoend.rig.Sites;

/** A Compose file. Its number makes its name and its ports unique in a fleet. */
record Project(Kind kind, int number) {
    /** A site's container listens here, at its own address. */
    static final int SITE_PORT = 9080;

    String name() {
        return kind.name().toLowerCase(Locale.ROOT).replace("_", "") + number;
    }

    /** Returns the labels of the container that clients reach. */
    Map<String, String> labels() {
        if (kind == Kind.TCP) {
            return Map.of("outrider.tcp", fleetPort() + ":" + EchoApplication.PORT);
        }
        Map<String, String> labels = new HashMap<>();
        labels.put("traefik.enable", "true");
        labels.put("traefik.http.routers." + name() + ".rule", "Host(`" + name() + ".example.org`)");
        labels.put("traefik.http.services." + name() + ".loadbalancer.server.port", String.valueOf(SITE_PORT));
        if (kind == Kind.DATABASE) {
            labels.put("com.docker.compose.depends_on", "db:service_started:false");
        }
        if (kind == Kind.CACHE) {
            labels.put("outrider.copies", "pool");
        }
        return labels;
    }

    /** A write to a database has a connection of its own, since HAProxy chooses a copy for each connection. */
    ClientRequest write() {
        return kind == Kind.TCP
                ? ClientRequest.of("http://example.org:" + fleetPort() + "/")
                        .by("POST")
                        .with("Connection", "close")
                : ClientRequest.of(Sites.url(name())).by("POST");
    }

    private int fleetPort() {
        return 7000 + number;
    }

    @Override
    public String toString() {
        return name();
    }
}
