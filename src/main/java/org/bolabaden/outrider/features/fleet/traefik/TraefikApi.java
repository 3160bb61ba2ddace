package org.bolabaden.outrider.features.fleet.traefik;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.GZIPInputStream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.Router;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.bolabaden.outrider.support.observe.ValueDeduplicator;
import org.jspecify.annotations.Nullable;

/** Reads a running Traefik's configuration, at an address of its API or through Outrider's own router. */
public final class TraefikApi {
    public static final String INTERNAL = "internal";
    static final String FILE = "file";
    // The most pages to read of one API list. No real Traefik has that many, so this only stops a server that never
    // ends its list.
    private static final int MAX_PAGES = 100;
    private static final int PER_PAGE = 1000;
    // The static settings come second in the support dump, before the routers, so only its beginning is read.
    private static final int SETTINGS_BYTES = 1 << 16;

    private final URI base;
    private final Optional<ApiConnection> own;
    private final Map<String, String> headers;
    private volatile @Nullable Overview overview;

    /**
     * The last response of Traefik's overview API, raw and parsed. It is fetched every second, and parsed only if it
     * has changed.
     */
    private record Overview(TraefikHttpClient.Response response, JsonNode counts) {}

    TraefikApi(URI base, Optional<ApiConnection> own) {
        this(base, own, Map.of());
    }

    private TraefikApi(URI base, Optional<ApiConnection> own, Map<String, String> headers) {
        this.base = base;
        this.own = own;
        this.headers = headers;
    }

    /** Returns a client for the API at that address. It sends no request yet. */
    public static TraefikApi at(URI base) {
        return new TraefikApi(URI.create(base.toString().replaceFirst("/+(api/*)?$", "")), Optional.empty());
    }

    /** Returns a client for the same address that sends these headers with each request. */
    TraefikApi sending(Map<String, String> key) {
        return new TraefikApi(base, own, Map.copyOf(key));
    }

    boolean isOwnRouter() {
        return own.isPresent();
    }

    URI base() {
        return base;
    }

    /** Closes the connection that is kept; the next request opens a new one. */
    void disconnect() {
        own.ifPresent(ApiConnection::close);
    }

    @Override
    public String toString() {
        return base.toString();
    }

    /** The address in {@code traefik.api}, or else that of the metrics; empty if neither is set. */
    public static Optional<URI> address(NodeSettings.Traefik traefik) {
        return traefik.api()
                .map(api -> URI.create(api.toString().replaceFirst("/+(api/*)?$", "")))
                .or(() -> traefik.metrics().map(metrics -> URI.create("http://" + metrics.getRawAuthority())));
    }

    /**
     * Returns Traefik's release; empty for a build that has no number.
     *
     * @throws IOException if Traefik does not answer, or another program does
     */
    public Optional<TraefikVersion> version() throws IOException {
        JsonNode version = get("version");
        if (!version.has("Version")) {
            throw new IOException(base + "/api/version responds, but is not Traefik's API");
        }
        return TraefikVersion.parse(version.path("Version").asText());
    }

    /** Returns true if Outrider wrote this router of the API's list. */
    public static boolean isOurs(JsonNode router) {
        return Router.isOwn(router.path("name").asText(), new TraefikConfigTree(router));
    }

    /**
     * Returns Traefik's providers and its counts of routers, services and middlewares. The request is cheap for
     * Traefik.
     *
     * @throws IOException when Traefik does not answer it; the message says why
     */
    public JsonNode overview() throws IOException {
        Overview last = overview;
        TraefikHttpClient.Response response =
                fetch("overview", last == null ? TraefikHttpClient.Response.NONE : last.response());
        Overview now = last != null && last.response().equals(response)
                ? last
                : new Overview(response, json("overview", response.text()));
        overview = now;
        return now.counts();
    }

    /**
     * Returns the priority that one of Outrider's routers has in Traefik now; empty if Traefik lacks the router or does
     * not answer.
     */
    public OptionalInt priority(String router) {
        try {
            return OptionalInt.of(
                    get("http/routers/" + router + "@" + FILE).path("priority").asInt());
        } catch (IOException unknown) {
            return OptionalInt.empty();
        }
    }

    /** Returns true if one of Traefik's resolvers uses TLS-ALPN-01. Only Traefik 3.3 and later report this. */
    public boolean usesTlsChallenge() {
        return hasSetting("\"tlsChallenge\":");
    }

    /**
     * Returns true if Traefik's access log includes the requests to its API. Only releases that know a router's
     * {@code observability} report this.
     */
    boolean logsInternals() {
        return hasSetting("\"addInternals\":true");
    }

    private boolean hasSetting(String json) {
        try (InputStream archive = new GZIPInputStream(
                new ByteArrayInputStream(fetch("support-dump").bytes()))) {
            return new String(archive.readNBytes(SETTINGS_BYTES), StandardCharsets.ISO_8859_1).contains(json);
        } catch (IOException older) {
            return false;
        }
    }

    /**
     * Returns the entries of all pages of a list, such as {@code http/routers}. Blocks for some seconds at most.
     *
     * @throws IOException when a page cannot be read; the message says why
     */
    public List<JsonNode> list(String path) throws IOException {
        return entries(path, pages(path, ""));
    }

    /** Returns the unparsed pages of a list, with the entries whose name or rule contains the search word. */
    List<TraefikHttpClient.Response> pages(String path, String search) throws IOException {
        return pages(path, search, List.of());
    }

    /** Returns the pages of a list that was read before. An unchanged page takes no new memory. */
    List<TraefikHttpClient.Response> pages(String path, String search, List<TraefikHttpClient.Response> last)
            throws IOException {
        List<TraefikHttpClient.Response> all = new ArrayList<>();
        String filter = search.isEmpty() ? "" : "&search=" + URLEncoder.encode(search, StandardCharsets.UTF_8);
        int page = 1;
        while (all.size() < MAX_PAGES) {
            TraefikHttpClient.Response known =
                    all.size() < last.size() ? last.get(all.size()) : TraefikHttpClient.Response.NONE;
            all.add(fetch(path + "?per_page=" + PER_PAGE + "&page=" + page + filter, known));
            int next = all.getLast()
                    .nextPage()
                    .filter(number -> number.matches("[0-9]{1,6}"))
                    .map(Integer::parseInt)
                    .orElse(0);
            // On the last page Traefik names the first page as the next one.
            if (next <= page) {
                return all;
            }
            page = next;
        }
        throw new IOException(base + "/api/" + path + " has more than " + MAX_PAGES + " pages");
    }

    List<JsonNode> entries(String path, List<TraefikHttpClient.Response> pages) throws IOException {
        List<JsonNode> all = new ArrayList<>();
        for (String entry : entryTexts(path, pages)) {
            all.add(json(path, entry));
        }
        return all;
    }

    /** Returns the unparsed entries of a list's pages. */
    List<String> entryTexts(String path, List<TraefikHttpClient.Response> pages) throws IOException {
        List<String> all = new ArrayList<>();
        for (TraefikHttpClient.Response page : pages) {
            try {
                all.addAll(JsonTrees.elementTexts(page.text())
                        .orElseThrow(() -> new IOException(base + "/api/" + path + " does not return a list")));
            } catch (JsonProcessingException other) {
                throw noJson(path, other);
            }
        }
        return all;
    }

    private JsonNode get(String path) throws IOException {
        return json(path, fetch(path).text());
    }

    private TraefikHttpClient.Response fetch(String path) throws IOException {
        return fetch(path, TraefikHttpClient.Response.NONE);
    }

    private TraefikHttpClient.Response fetch(String path, TraefikHttpClient.Response last) throws IOException {
        return own.isPresent()
                ? own.get().fetch("/api/" + path)
                : TraefikHttpClient.json(URI.create(base + "/api/" + path), headers, last);
    }

    JsonNode json(String path, String text) throws IOException {
        try {
            return JsonTrees.parse(text, new DeduplicatingNodeFactory());
        } catch (JsonProcessingException other) {
            throw noJson(path, other);
        }
    }

    private IOException noJson(String path, JsonProcessingException cause) {
        return new IOException(base + "/api/" + path + " does not return JSON, so it is not Traefik's API", cause);
    }

    /** Returns true if no server answered, and false if the response was of no use. */
    public static boolean isSilence(IOException failure) {
        return failure instanceof SocketException
                || failure instanceof SocketTimeoutException
                || failure instanceof UnknownHostException;
    }

    /** Makes the JSON trees of Traefik's API, whose thousands of entries repeat the same few texts. Thread-safe. */
    static final class DeduplicatingNodeFactory extends JsonNodeFactory {
        private static final long serialVersionUID = 1;
        private static final ValueDeduplicator<TextNode> TEXTS = new ValueDeduplicator<>();

        @Override
        public TextNode textNode(String text) {
            return TEXTS.of(super.textNode(text));
        }
    }
}
