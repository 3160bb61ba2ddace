package org.bolabaden.outrider.oracle.exposure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.oracle.Labels;
import org.bolabaden.outrider.oracle.Yaml;

/** Writes sites as their owner would: as labels, and as entries of services.yaml. */
final class SiteFiles {
    private SiteFiles() {}

    /** The file in each Traefik's directory that defines every middleware. */
    static String middlewares() {
        ObjectNode file = Yaml.object();
        for (Middleware middleware : Middleware.values()) {
            file.withObject("/http/middlewares").set(middleware.name(), Yaml.read("%s", middleware.definition()));
        }
        return Yaml.write(file);
    }

    /** In the form that {@link Labels} takes. */
    static JsonNode container(Site site, Copy copy) {
        ObjectNode container = (ObjectNode)
                Yaml.read("services: {%s: {loadBalancer: {servers: [{url: 'container://%1$s'}]}}}", site.id());
        String name = site.id() + (copy.is(Copy.Trait.RENAMED) ? "-on" + copy.node() : "");
        ObjectNode router = addRouter(container, name, site, "");
        addMiddlewares(container, router, name, copy.middlewares(), copy);
        if (copy.is(Copy.Trait.LOW_PRIORITY)) {
            router.put("priority", 1);
        }
        if (!copy.atAdmin().isEmpty()) {
            ObjectNode admin = addRouter(container, name + "-admin", site, " && PathPrefix(`" + Copy.ADMIN + "`)");
            addMiddlewares(container, admin, name + "-admin", copy.atAdmin(), copy);
        }
        if (copy.is(Copy.Trait.PUBLISHED)) {
            container.putObject("outrider").put("public", true);
        }
        return container;
    }

    private static ObjectNode addRouter(ObjectNode container, String name, Site site, String narrower) {
        ObjectNode router = (ObjectNode) Yaml.read(
                "{rule: 'Host(`%s`)%s', entryPoints: [websecure], tls: {}, service: %s}",
                site.host(), narrower, site.id());
        container.withObjectProperty("routers").set(name, router);
        return router;
    }

    /** Copies give different middlewares the same name, so a name tells Outrider nothing. */
    private static void addMiddlewares(
            ObjectNode container, ObjectNode router, String name, List<Middleware> middlewares, Copy copy) {
        if (middlewares.isEmpty()) {
            return;
        }
        ArrayNode names = router.putArray("middlewares");
        if (copy.is(Copy.Trait.CHAINED)) {
            names.add(name + "-chain");
            names = container
                    .withObject("/middlewares/" + name + "-chain/chain")
                    .putArray("middlewares");
        }
        for (Middleware middleware : middlewares) {
            if (copy.is(Copy.Trait.FROM_FILE)) {
                names.add(middleware + "@file");
            } else {
                String own = name + "-m" + names.size();
                container.withObjectProperty("middlewares").set(own, Yaml.read("%s", middleware.definition()));
                names.add(own);
            }
        }
    }

    /** The part of services.yaml below its nodes. */
    static String services(List<Site> sites, Fleet fleet) {
        ObjectNode file = Yaml.object();
        sites.stream()
                .filter(Site::isListed)
                .forEach(site -> file.withObjectProperty("http").set(site.host(), entry(site, fleet)));
        return file.isEmpty() ? "" : Yaml.write(file);
    }

    private static JsonNode entry(Site site, Fleet fleet) {
        ObjectNode entry = (ObjectNode) Yaml.read(
                switch (site.entry()) {
                    case PLAIN -> "{}";
                    case ALIAS -> "aliases: [" + site.alias() + "]";
                    case PUBLIC -> "public: true";
                    case ALLOWS_THE_LAN -> "allow: [10.0.0.0/8]";
                    case PASSWORD -> "middlewares: [" + Middleware.PASSWORD + "@file]";
                });
        site.copies().stream()
                .filter(copy -> copy.is(Copy.Trait.LISTED))
                .forEach(copy -> entry.withArrayProperty("backends")
                        .add(fleet.node(copy.node()).name() + ":" + site.publishedPort()));
        return entry;
    }
}
