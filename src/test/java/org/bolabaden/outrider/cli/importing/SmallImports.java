package org.bolabaden.outrider.cli.importing;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Imports a few lines of haproxy.cfg or of Traefik's files, and finds one service in the result. */
public final class SmallImports {
    public static final String CLOSED = "allow: [\"0.0.0.0/32\"]";
    /** The beginning of a comment under a service's name. */
    public static final String COMMENT = "\n    #";

    public static final String HTTPS = "websecure: {address: ':443', http: {tls: {}}}";
    public static final String PLAIN = "web: {address: ':80'}";

    private SmallImports() {}

    /** Imports these lines after the backends shop and api. The first one is line 7. */
    public static String haproxy(String... lines) throws Exception {
        String text = "defaults\n mode http\nbackend shop\n server one shop:80\nbackend api\n server one api:80\n"
                + String.join("\n", lines);
        return ClassifiedImportFilesTest.imported(Path.of("haproxy.cfg"), text.getBytes(StandardCharsets.UTF_8));
    }

    /** Imports a listen section at port 80 with a server of its own and these lines. The first one is line 10. */
    public static String site(String... lines) throws Exception {
        return haproxy("listen site\n bind :80\n server one site:80", String.join("\n", lines));
    }

    /** Returns a dynamic file of Traefik with these routers and middlewares, and the services shop and api. */
    public static String dynamic(String routers, String middlewares) {
        return """
                http:
                  routers: {%s}
                  middlewares: {%s}
                  services:
                    shop: {loadBalancer: {servers: [{url: "http://10.8.0.1:80"}]}}
                    api: {loadBalancer: {servers: [{url: "http://10.8.0.2:80"}]}}
                """.formatted(routers, middlewares);
    }

    /** Imports a static file with these entry points, and the other files. */
    public static String traefik(String entryPoints, String... others) throws Exception {
        Map<String, String> files = new TreeMap<>(Map.of("traefik.yml", "entryPoints: {" + entryPoints + "}"));
        for (String text : others) {
            files.put("file" + files.size() + ".yml", text);
        }
        return new TraefikOriginal("", files).imported();
    }

    /** Returns the comments and keys of the service with that name, and fails if the text has no such service. */
    public static String service(String text, String name) {
        return Stream.of(text.split("\n(?!    )"))
                .filter(entry -> entry.startsWith("  " + name + ":") || entry.startsWith("  \"" + name + "\":"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no service " + name + " in\n" + text));
    }
}
