package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.model.LabelConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.fleet.traefik.model.RuleSyntaxFixer;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.bolabaden.outrider.support.names.ClaimedHost;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.TraefikRuleRedactor;

/**
 * Finds the routers of this node that Traefik refuses, and works out what to write instead. Pure.
 *
 * @param entryPoints the entry points for clients
 * @param labelled gives the names of the running containers that have a label with that beginning
 */
public record RouterErrorRemedies(
        NodeName self,
        TraefikConfig traefik,
        TraefikEntryPointNames entryPoints,
        Function<String, List<String>> labelled) {

    private static final Pattern NO_ENTRY_POINT = Pattern.compile("entryPoint \"([^\"]*)\" doesn't exist");
    private static final Pattern NO_MIDDLEWARE = Pattern.compile("middleware \"([^\"]*)\" does not exist");
    private static final Pattern NO_SERVICE = Pattern.compile("service \"([^\"]*)\" does not exist");
    private static final Pattern NO_FILE = Pattern.compile("open (\\S+): (?:no such file|permission denied)");
    private static final Pattern NO_PLUGIN = Pattern.compile("unknown plugin type: (\\S+)");
    private static final Pattern NO_TRANSPORT = Pattern.compile("transport not found (\\S+)");
    private static final Pattern OLD_PATTERN =
            Pattern.compile("(?i)(?:HostRegexp|Path|PathPrefix)\\(`[^`]*(?<!\\\\[px])\\{[a-z]\\w*+[:}]");
    private static final Pattern OF_THE_RULE = Pattern.compile("\\b(?:rule|matcher)\\b");
    private static final Pattern OTHER_MATCHER = Pattern.compile("(?i)\\b(?!host\\b|hostsni\\b)[a-z]++\\s*+\\(");
    private static final Pattern HOST =
            Pattern.compile("(?i)(?<![a-z0-9./-])[a-z0-9-]{1,63}+(?:\\.[a-z0-9-]{1,63}+){1,20}+");
    private static final Pattern EMPTY_PART = Pattern.compile("(?i)host(?:sni)?\\(`(?:[^`]*\\.)?`\\)");
    private static final Set<String> NAMES_FOR_PLAIN_HTTP = Set.of("http", "web", "insecure", "80");
    private static final int MAX_NAMED = 5;

    /** Returns one fault for each host of each such router. */
    public List<SiteRequestPathFault> all() {
        List<Router> routers = Stream.concat(
                        traefik.http().routers().values().stream(), traefik.tcp().routers().values().stream())
                .filter(router -> !router.provider().equals("internal"))
                .toList();
        List<Router> faulty =
                routers.stream().filter(RouterErrorRemedies::isFaulty).toList();
        if (faulty.isEmpty()) {
            return List.of();
        }
        Set<String> served = routers.stream()
                .filter(Router::enabled)
                .flatMap(router -> names(router).stream())
                .collect(Collectors.toSet());
        return faulty.stream()
                .flatMap(router -> names(router).stream()
                        .map(host -> new SiteRequestPathFault(host, fault(router, !served.contains(host)))))
                .distinct()
                .toList();
    }

    /** Traefik serves a router that has one good entry point, and only warns of the others. */
    private static boolean isFaulty(Router router) {
        return !router.enabled() || NO_ENTRY_POINT.matcher(router.errors()).find() || hasOldPattern(router);
    }

    /** Traefik 3 loads such a rule without a word, and matches no request with that part of it. */
    private static boolean hasOldPattern(Router router) {
        return !router.definition().at("ruleSyntax").text().equals("v2")
                && OLD_PATTERN.matcher(router.ruleText()).find();
    }

    private static List<String> names(Router router) {
        List<String> patterns = HostPatternSharingRules.of(router).stream()
                .map(ClaimedHost::text)
                .toList();
        List<String> hosts =
                Stream.concat(hosts(router).stream(), patterns.stream()).toList();
        return hosts.isEmpty() ? List.of(router.shortName()) : hosts;
    }

    /** The hosts of a rule that cannot be parsed are guessed from its text, unless that may hold a secret. */
    private static List<String> hosts(Router router) {
        Set<String> read = router.rule().map(Rule::hosts).orElse(Set.of());
        if (!read.isEmpty() || router.enabled()) {
            return read.stream().filter(HostName::isValid).toList();
        }
        return HOST.matcher(TraefikRuleRedactor.of(router.ruleText()))
                .results()
                .map(host -> host.group().toLowerCase(Locale.ROOT))
                .filter(host -> !HostName.isAddress(host))
                .distinct()
                .toList();
    }

    private RequestPathStepFault fault(Router router, boolean outage) {
        if (router.enabled() && hasOldPattern(router)) {
            return new RequestPathStepFault(
                    RequestPathStep.OWNER_ROUTER,
                    "old_syntax",
                    "a rule in the syntax of Traefik 2",
                    "Traefik on " + self + " treats the braces in the rule of " + router.shortName() + " as"
                            + " plain text",
                    RuleSyntaxFixer.of(router.ruleText(), router.protocol())
                            .map(rule -> set(router, "rule", rule))
                            .orElseGet(() -> set(router, "ruleSyntax", "v2")),
                    false);
        }
        return new RequestPathStepFault(
                RequestPathStep.OWNER_ROUTER,
                "refused",
                router.enabled() ? "a router with an unknown entry point" : "a router that Traefik refuses",
                "Traefik on " + self + " reports for " + router.shortName() + ": " + router.errors(),
                remedy(router),
                outage);
    }

    private String remedy(Router router) {
        String errors = router.errors();
        return named(NO_ENTRY_POINT, errors)
                .map(_ -> ofEntryPoints(router))
                .or(() -> named(NO_MIDDLEWARE, errors).flatMap(name -> ofDropped(router, "middlewares", name)))
                .or(() -> named(NO_SERVICE, errors).flatMap(name -> ofDropped(router, "services", name)))
                .or(() -> named(NO_MIDDLEWARE, errors).map(name -> ofMiddleware(router, name)))
                .or(() -> named(NO_SERVICE, errors).map(name -> ofService(router, name)))
                .or(() -> named(NO_FILE, errors)
                        .map(file -> "Mount " + file
                                + " into Traefik's container, which reads it. For basic auth you can also write the users into"
                                + " the label, with the key 'users'."))
                .or(() -> named(NO_TRANSPORT, errors)
                        .map(RouterErrorRemedies::withoutProvider)
                        .map(name -> "Define " + name
                                + " under serversTransports in a file of Traefik's dynamic directory, and refer to it as "
                                + name + "@file. Labels cannot define a serversTransport."))
                .or(() -> named(NO_PLUGIN, errors)
                        .map(plugin -> "Add the plugin " + plugin
                                + " to Traefik's static configuration, and restart Traefik."))
                .orElseGet(() -> OF_THE_RULE.matcher(errors).find()
                        ? ofRule(router)
                        : "Fix the error that Traefik reports, in "
                                + (isLabel(router) ? "the container's labels." : "the router's definition."));
    }

    private static Optional<String> named(Pattern error, String errors) {
        return error.matcher(errors).results().findFirst().map(found -> found.group(1));
    }

    private String ofEntryPoints(Router router) {
        Set<String> known = traefik.entryPoints().keySet();
        Set<String> meant = new LinkedHashSet<>();
        router.entryPoints().stream().filter(known::contains).forEach(meant::add);
        NO_ENTRY_POINT.matcher(router.errors()).results().forEach(unknown -> {
            boolean plain = NAMES_FOR_PLAIN_HTTP.contains(unknown.group(1).toLowerCase(Locale.ROOT));
            entryPoints
                    .of(plain ? EntryPointScheme.HTTP : EntryPointScheme.HTTPS)
                    .ifPresent(meant::add);
        });
        String theirs = "This Traefik has the entry points " + String.join(", ", known) + ". ";
        return meant.isEmpty() || router.protocol() == Protocol.TCP
                ? theirs + "Name one of them in " + place(router, "entrypoints") + ", or add an entry point to Traefik."
                : theirs + set(router, "entrypoints", String.join(",", meant));
    }

    /** Traefik drops what two containers define differently, and all that a container defines which it leaves out. */
    private Optional<String> ofDropped(Router router, String kind, String missing) {
        String name = withoutProvider(missing);
        List<String> containers = missing.endsWith("@" + LabelConfigParser.PROVIDER)
                ? labelled.apply("traefik." + router.protocol().key() + "." + kind + "." + name + ".")
                : List.of();
        return switch (containers.size()) {
            case 0 -> Optional.empty();
            case 1 ->
                Optional.of("Give " + containers.getFirst()
                        + " traefik.enable=true, a port, no unknown label and a passing health check. Its labels define "
                        + name + ", and Traefik ignores it.");
            default ->
                Optional.of("The labels of "
                        + String.join(", ", containers.stream().limit(MAX_NAMED).toList()) + " define " + name
                        + ", and Traefik drops it if their definitions differ. Give it another name in each"
                        + " container.");
        };
    }

    private String ofMiddleware(Router router, String missing) {
        Optional<String> meant = traefik.of(router.protocol()).middlewares().keySet().stream()
                .filter(name -> withoutProvider(name).equalsIgnoreCase(withoutProvider(missing)))
                .findFirst();
        if (meant.isPresent() && router.middlewares().contains(missing)) {
            return set(
                            router,
                            "middlewares",
                            router.middlewares().stream()
                                    .map(name -> name.equals(missing) ? meant.get() : name)
                                    .collect(Collectors.joining(",")))
                    + " Traefik's name for that middleware is " + meant.get() + ".";
        }
        String defined = missing.endsWith("@" + LabelConfigParser.PROVIDER)
                ? "by the labels of a running container that has traefik.enable=true"
                : "in a file of Traefik's dynamic directory";
        return "Define " + withoutProvider(missing) + " on " + self + ", " + defined + ", or correct its name in "
                + place(router, "middlewares") + ".";
    }

    private String ofService(Router router, String missing) {
        TraefikConfig.Routing routing = traefik.of(router.protocol());
        Set<String> used = Stream.concat(
                        routing.routers().values().stream().map(Router::service),
                        routing.services().values().stream().flatMap(service -> service.children().stream()))
                .collect(Collectors.toSet());
        List<String> unused = routing.services().values().stream()
                .filter(service -> service.provider().equals(router.provider()) && !used.contains(service.name()))
                .map(service -> withoutProvider(service.name()))
                .limit(MAX_NAMED)
                .toList();
        if (unused.size() == 1) {
            return set(router, "service", unused.getFirst()) + " No router uses that service.";
        }
        return "Define the service " + withoutProvider(missing) + ", or correct its name in " + place(router, "service")
                + (unused.isEmpty() ? "." : ". No router uses " + String.join(", ", unused) + ".");
    }

    private String ofRule(Router router) {
        String rule = router.ruleText();
        if (EMPTY_PART.matcher(rule).find()) {
            return "Write the whole host name into " + place(router, "rule") + ". A variable in it may be unset.";
        }
        List<String> hosts = hosts(router);
        String matcher = router.protocol() == Protocol.HTTP ? "Host" : "HostSNI";
        if (hosts.isEmpty() || OTHER_MATCHER.matcher(rule).find()) {
            Optional<String> repaired = RuleSyntaxFixer.of(rule, router.protocol());
            if (repaired.isPresent()) {
                return set(router, "rule", repaired.get());
            }
            return "Correct " + place(router, "rule") + ". Each matcher takes one value in backticks, as in " + matcher
                    + "(`shop.example.org`), and || or && joins two matchers.";
        }
        return set(
                router,
                "rule",
                hosts.stream().map(host -> matcher + "(`" + host + "`)").collect(Collectors.joining(" || ")));
    }

    private String set(Router router, String key, String value) {
        return isLabel(router)
                ? "Set the label '" + label(router, key) + "=" + value + "'."
                : "Set " + place(router, key) + " to '" + value + "'.";
    }

    private String place(Router router, String key) {
        return isLabel(router) ? "the label " + label(router, key) : "the router's key '" + key + "'";
    }

    private String label(Router router, String key) {
        String routers = "traefik." + router.protocol().key() + ".routers.";
        // Routers that the user has named after their entry points look like Traefik's copies of one router.
        String whole = routers + withoutProvider(router.name()) + ".";
        return (labelled.apply(whole).isEmpty() ? routers + withoutProvider(router.shortName()) + "." : whole) + key;
    }

    private static boolean isLabel(Router router) {
        return router.provider().equals(LabelConfigParser.PROVIDER);
    }

    private static String withoutProvider(String name) {
        return name.replaceFirst("@[^@]*$", "");
    }
}
