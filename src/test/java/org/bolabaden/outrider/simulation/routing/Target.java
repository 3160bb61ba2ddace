package org.bolabaden.outrider.simulation.routing;

import java.util.List;

/** What a client asks for. */
enum Target {
    FRONT_PAGE,
    ADMIN_PAGE,
    DATABASE;

    /** Returns the containers that a client whom all access control lets in may reach from that node. */
    List<SimulatedRequests.Arrival> ofStaff(SimulatedRequests visits, Machine entry) {
        return this == DATABASE ? visits.ofPort(entry) : visits.of(entry, Request.ofStaff(path()));
    }

    /** Returns the containers that a client whom all access control refuses may reach from that node. */
    List<SimulatedRequests.Arrival> ofStranger(SimulatedRequests visits, Machine entry) {
        return this == DATABASE ? visits.ofPort(entry) : visits.of(entry, Request.ofStranger(path()));
    }

    /** Returns true if that container asks for these clients, whether or not it gets them. */
    boolean isWantedBy(Image image) {
        return switch (this) {
            case FRONT_PAGE -> image.label != Image.Label.OUTRIDER_TCP && image != Image.LOGIN_AT_PATH;
            case ADMIN_PAGE -> image.label != Image.Label.OUTRIDER_TCP;
            case DATABASE -> image.label == Image.Label.OUTRIDER_TCP;
        };
    }

    private String path() {
        return this == ADMIN_PAGE ? "/admin" : "/";
    }
}
