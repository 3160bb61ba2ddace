package org.bolabaden.outrider.cli.demo;

import java.util.List;
import java.util.Set;

/**
 * A service of the demo with HAProxy.
 *
 * @param name in the registry
 * @param port where its backends listen
 * @param nodes the numbers of the nodes that have a backend
 */
record DemoService(String name, int port, Set<Integer> nodes) {
    static final DemoService SITE = new DemoService("demo.local", 8081, Set.of(1, 2));
    static final DemoService DOZZLE = new DemoService("dozzle.local", 8082, Set.of(3));
    static final DemoService ECHO = new DemoService("echo", 8083, Set.of(1, 2));
    static final String SITE_CHECK = "check: {path: /_healthz}";

    static List<DemoService> on(DemoNode node) {
        return List.of(SITE, DOZZLE, ECHO).stream()
                .filter(service -> service.nodes.contains(node.number()))
                .toList();
    }
}
