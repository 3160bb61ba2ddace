package org.bolabaden.outrider.cli.everyday;

import org.bolabaden.outrider.cli.client.SidecarClient;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The target argument that {@code drain} and {@code undrain} share. */
final class DrainTargetOption {
    @Parameters(
            arity = "1",
            paramLabel = "NODE|SERVICE|SERVICE/HOST:PORT",
            description = "A node, a service, or one backend")
    private String name = "";

    @Option(names = "--kind", paramLabel = "KIND", description = "node, service or backend, if the name is ambiguous")
    private String kind = "";

    String name() {
        return name;
    }

    /** Returns the API path of the target's drain. */
    String path() {
        return "/api/v1/drains/" + SidecarClient.encode(name) + "?render=true"
                + (kind.isEmpty() ? "" : "&kind=" + SidecarClient.encode(kind));
    }
}
