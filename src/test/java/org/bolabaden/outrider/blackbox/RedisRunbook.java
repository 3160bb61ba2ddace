package org.bolabaden.outrider.blackbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.bolabaden.outrider.deployment.ManualSection;

/**
 * The commands of docs/troubleshooting.md#redis-takes-no-writes, run by bash as they stand. Only the nodes' addresses
 * lead to the servers of a test.
 */
final class RedisRunbook {
    private static final String TRANSLATION = """
            sudo() { echo %s; }
            redis-cli() {
                local port=${PORTS[$2:$4]} words="${*:5}"
                command redis-cli -p "$port" ${words//10.8.0.2 6380/127.0.0.1 ${PORTS[10.8.0.2:6380]}}
            }
            declare -A PORTS
            """.formatted(RedisSite.PASSWORD);

    private RedisRunbook() {}

    /** Runs the section's first block of commands, and returns what it prints. */
    static String run(ManualSection section, RedisSite site) throws IOException {
        StringBuilder script = new StringBuilder(TRANSLATION);
        for (int node = 1; node <= 3; node++) {
            script.append("PORTS[10.8.0.%1$d:6380]=%2$d\nPORTS[10.8.0.%1$d:26379]=%3$d\n"
                    .formatted(
                            node, site.redis(node).port(), site.sentinel(node).port()));
        }
        Process bash = new ProcessBuilder(
                        "bash",
                        "-c",
                        script + ManualSection.REDIS_FUNCTIONS.steps().getFirst() + "\n"
                                + section.steps().getFirst())
                .redirectErrorStream(true)
                .start();
        // As the manual says, this line is harmless.
        return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .replaceAll("AUTH failed: .* without any password configured .*\n", "");
    }
}
