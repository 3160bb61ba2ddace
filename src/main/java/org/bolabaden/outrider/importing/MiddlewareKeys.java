package org.bolabaden.outrider.importing;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.registry.yaml.DurationText;
import org.bolabaden.outrider.traefik.model.ChainResolver;
import org.bolabaden.outrider.traefik.model.Element;
import org.bolabaden.outrider.traefik.model.KeyTree;
import org.bolabaden.outrider.traefik.model.Middleware;
import org.bolabaden.outrider.traefik.model.Protocol;

/**
 * Says Traefik's middlewares by keys of services.yaml: each whole, or not at all.
 *
 * @param defined the middlewares, by full name
 * @param provider whose they are
 * @param draft that gets the keys
 */
record MiddlewareKeys(Map<String, Middleware> defined, String provider, ServiceDraft draft) {

    private static final Map<String, String> FIXED_HEADERS = Map.of(
            "framedeny",
            "X-Frame-Options: DENY",
            "contenttypenosniff",
            "X-Content-Type-Options: nosniff",
            "browserxssfilter",
            "X-XSS-Protection: 1; mode=block");
    private static final Map<String, String> NAMED_HEADERS = Map.of(
            "customframeoptionsvalue",
            "X-Frame-Options",
            "contentsecuritypolicy",
            "Content-Security-Policy",
            "referrerpolicy",
            "Referrer-Policy",
            "permissionspolicy",
            "Permissions-Policy");
    private static final Pattern MOVED_HOST =
            Pattern.compile("\\^?https\\??://([a-z0-9.-]+)/\\(\\.\\*\\)\\$? (https?://[^$ ]+)/\\$\\{?1}?");

    /** Says these, and returns those that have no words of ours. */
    List<String> say(List<String> names) {
        List<String> unsaid = new ArrayList<>();
        List<String> qualified =
                names.stream().map(name -> Element.qualified(name, provider)).toList();
        for (Middleware one : ChainResolver.flatten(Protocol.HTTP, defined, qualified)) {
            if (!say(one.name().replaceFirst("@.*", ""), one.type(), one.settings())) {
                unsaid.add(one.name().replaceFirst("@" + provider + "$", ""));
            }
        }
        return unsaid;
    }

    private boolean say(String name, String type, KeyTree own) {
        return switch (type) {
            // Both edges do that for each service.
            case "retry" -> true;
            case "redirectscheme" -> own.at("scheme").text().equals("https");
            case "compress" -> once("compress", own, "", () -> draft.keys.put("compress", true));
            case "ipallowlist", "ipwhitelist" ->
                once(
                                "allow",
                                own,
                                "sourceRange",
                                () -> draft.list("allow", own.at("sourceRange").texts()))
                        && draft.keys.has("allow");
            case "basicauth" -> once("basic_auth", own, "users usersFile realm", () -> login(name, own));
            case "forwardauth" ->
                once("forward_auth", own, "address authResponseHeaders trustForwardHeader", () -> ask(own));
            case "ratelimit" -> once("rate_limit", own, "average period burst", () -> limit(own));
            case "buffering" ->
                own.at("maxRequestBodyBytes").node().asLong() > 0
                        && once(
                                "max_body",
                                own,
                                "maxRequestBodyBytes memRequestBodyBytes",
                                () -> bound(own.at("maxRequestBodyBytes").node().asLong()));
            case "stripprefix" ->
                !draft.reach.paths().isEmpty()
                        && own.at("prefixes").texts().stream()
                                .map(path -> path.replaceFirst("/$", ""))
                                .toList()
                                .containsAll(draft.reach.paths())
                        && once("strip_path", own, "prefixes", () -> draft.keys.put("strip_path", true));
            case "headers" -> headers(own);
            case "redirectregex" -> redirect(own);
            default -> false;
        };
    }

    /** The middleware that a router of the provider means by that name; an unknown one if it is defined elsewhere. */
    Middleware named(String name) {
        return defined.getOrDefault(Element.qualified(name, provider), Middleware.unknown(Protocol.HTTP, name));
    }

    private boolean once(String key, KeyTree own, String known, Runnable write) {
        boolean fits = !draft.keys.has(key) && own.beyond(known).isEmpty();
        if (fits) {
            write.run();
        }
        return fits;
    }

    private void login(String name, KeyTree own) {
        if (own.at("users").exists()) {
            draft.login(name);
        } else {
            draft.keys.put("basic_auth", own.at("usersFile").text());
        }
    }

    private void ask(KeyTree own) {
        ObjectNode auth =
                draft.mapping("forward_auth").put("url", own.at("address").text());
        own.at("authResponseHeaders")
                .texts()
                .forEach(header -> auth.withArrayProperty("headers").add(header));
    }

    /** Ours lets all requests of a period come at once: so the period is as long as the burst needs. */
    private void limit(KeyTree own) {
        int average = own.at("average").node().asInt();
        long seconds = DurationText.parse(own.at("period").text())
                .map(Duration::toSeconds)
                .orElse(own.at("period").node().asLong(1));
        if (average > 0) {
            long times = Math.max(1, Math.ceilDiv(own.at("burst").node().asInt(), average));
            draft.keys.put("rate_limit", average * times + "/" + seconds * times + "s");
        }
    }

    private void bound(long bytes) {
        draft.keys.put(
                "max_body",
                bytes < 1_000_000 ? Math.ceilDiv(bytes, 1_000) + "kB" : Math.ceilDiv(bytes, 1_000_000) + "MB");
    }

    private boolean headers(KeyTree own) {
        List<String> named = own
                .beyond(
                        "customRequestHeaders customResponseHeaders stsSeconds stsIncludeSubdomains stsPreload forceSTSHeader sslRedirect")
                .stream()
                .map(key -> key.toLowerCase(Locale.ROOT))
                .sorted(Comparator.comparing(NAMED_HEADERS::containsKey))
                .toList();
        if (!named.stream().allMatch(key -> FIXED_HEADERS.containsKey(key) || NAMED_HEADERS.containsKey(key))
                || setsConnection(own)) {
            return false;
        }
        for (String way : List.of("request", "response")) {
            KeyTree custom = own.at("custom" + way + "Headers");
            custom.keys()
                    .forEach(header -> draft.header(
                            way + "_headers", header, custom.at(header).text()));
        }
        for (String key : named) {
            String[] header = FIXED_HEADERS
                    .getOrDefault(
                            key, NAMED_HEADERS.get(key) + ": " + own.at(key).text())
                    .split(": ", 2);
            draft.header("response_headers", header[0], header[1].replaceAll("\\s+", " "));
        }
        if (own.at("stsSeconds").exists()) {
            draft.header(
                    "response_headers",
                    "Strict-Transport-Security",
                    "max-age=" + own.at("stsSeconds").text()
                            + (own.at("stsIncludeSubdomains").exists() ? "; includeSubDomains" : "")
                            + (own.at("stsPreload").exists() ? "; preload" : ""));
        }
        return true;
    }

    /** Recipes for WebSockets do, and services.yaml refuses that header. */
    private static boolean setsConnection(KeyTree own) {
        return own.at("customRequestHeaders", "Connection").exists()
                || own.at("customResponseHeaders", "Connection").exists();
    }

    private boolean redirect(KeyTree own) {
        Matcher moved = MOVED_HOST.matcher(own.at("regex").text().replace("\\.", ".") + " "
                + own.at("replacement").text());
        boolean fits = moved.matches()
                && own.at("permanent").exists()
                && draft.reach.paths().isEmpty()
                && draft.reach.hosts().indexOf(moved.group(1)) > 0;
        if (fits) {
            draft.mapping("redirects").put(moved.group(1), moved.group(2));
        }
        return fits;
    }
}
