package org.bolabaden.outrider.cli.command;

import java.nio.file.Files;
import java.nio.file.Path;

/** What a command says when it finds no configuration at all. */
public final class GettingStartedHint {
    private GettingStartedHint() {}

    public static String text(Path directory) {
        return """
                there is no %s %s. To begin, write %s, for example:

                  http:
                    shop.example.org:
                      backends: ["127.0.0.1:8080"]

                Then check it with 'outrider lint', and start with 'outrider run'. Or:
                  outrider --haproxy PATH takes the services from the HAProxy at that runtime socket
                  outrider --config DIR   uses the files of another directory, as OUTRIDER_CONFIG does
                  outrider import FILE    prints a services.yaml for a haproxy.cfg or a Compose file
                  outrider demo           shows a failover on this machine, and needs no configuration
                  outrider help           lists all commands""".formatted(
                        Files.isDirectory(directory) ? "configuration in" : "directory",
                        directory,
                        directory.resolve("services.yaml"));
    }
}
