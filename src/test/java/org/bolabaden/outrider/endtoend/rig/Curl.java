package org.bolabaden.outrider.endtoend.rig;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A stranger with curl, for what a {@link FleetClient} cannot do: HTTP/2, uploads and IPv6. */
public final class Curl {
    private Curl() {}

    /** The response to a request for the site at that address. */
    public static ClientResponse ask(Fleet fleet, String address, String site, String... options) {
        List<String> command =
                new ArrayList<>(List.of("curl", "-sS", "-m", "60", "--noproxy", "*", "-w", "\n%{http_code}"));
        command.addAll(List.of("--cacert", fleet.pki().ca().toString(), "--connect-to", "::" + address + ":"));
        command.addAll(List.of(options));
        command.add(Sites.url(site));
        String text = Commands.on(fleet, Fleet.CLIENTS, command).text().strip();
        int end = text.lastIndexOf('\n') + 1;
        return new ClientResponse(Integer.parseInt(text.substring(end)), Map.of(), text.substring(0, end));
    }
}
