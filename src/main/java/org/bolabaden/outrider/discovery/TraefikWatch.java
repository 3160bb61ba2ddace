package org.bolabaden.outrider.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.observe.Event;
import org.bolabaden.outrider.observe.EventSink;
import org.bolabaden.outrider.observe.Heartbeat;
import org.bolabaden.outrider.observe.Worker;
import org.bolabaden.outrider.registry.Configuration;
import org.bolabaden.outrider.registry.DiscoverySettings;
import org.bolabaden.outrider.registry.Node;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.NodeSettings;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.traefik.ApiRouter;
import org.bolabaden.outrider.traefik.QuietWrites;
import org.bolabaden.outrider.traefik.TraefikApi;
import org.bolabaden.outrider.traefik.TraefikLists;

/**
 * Follows what the Traefik beside us has, on a thread of its own. It asks for the counts four times a second and for the routers once;
 * it reads everything when one of these has changed, and every ten seconds.
 */
final class TraefikWatch implements AutoCloseable {
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final Duration BETWEEN_COUNTS = Duration.ofMillis(250);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);
    // Four lists of some pages, each with its own deadline.
    private static final Duration LONGEST_LOOK = Duration.ofMinutes(2);
    private static final int TOLD_AT = 3;
    private static final Duration BETWEEN_SETTINGS = Duration.ofMinutes(10);
    // Where Traefik answers with `api: {insecure: true}` and nothing else.
    private static final URI USUAL_API = URI.create("http://127.0.0.1:8080");

    private final Supplier<Configuration> files;
    private final Runnable changed;
    private final Consumer<TraefikApi> asker;
    private final EventSink events;
    private final InstantSource clock;
    private final Worker worker;
    private volatile Seen seen;
    private volatile Optional<EdgeAdvice> advice = Optional.empty();
    // Of the thread that looks.
    private final ApiRouter router = new ApiRouter();
    private Optional<TraefikApi> answering = Optional.empty();
    private Optional<Judgement> last = Optional.empty();
    private final TraefikLists reader = new TraefikLists();
    private Optional<Read> read = Optional.empty();
    private Optional<JsonNode> counts = Optional.empty();
    private long askedForSettings;
    private long looked = System.nanoTime() - PACE.toNanos();
    private long asked = looked;
    private Optional<Configuration> lookedBy = Optional.empty();
    private OfferHistory history;
    private int failures;
    private volatile Optional<String> fault = Optional.empty();
    private volatile boolean silent;

    /**
     * What came of the last look that succeeded.
     *
     * @param offers what the others are told; empty: nothing was ever seen
     * @param home what stays here
     * @param containers behind a login, by the keys of their routes
     */
    record Seen(Optional<NodeOffers> offers, List<AtHome> home, Map<String, URI> containers) {}

    /** What the API said, and what that means. */
    private record Read(TraefikLists.Lists lists, TraefikContents contents) {}

    /** What came of contents by rules: the same, for as long as both are. */
    private record Judgement(TraefikContents contents, NodeEdge edge, OfferRules rules, OfferRules.Judged judged) {}

    /**
     * Looks at nothing before its start.
     *
     * @param files what the user's files say
     * @param known what an earlier process told the others
     * @param changed is run when there is something else to tell
     * @param asker may ask it more once a second
     */
    TraefikWatch(
            Supplier<Configuration> files,
            Optional<NodeOffers> known,
            Runnable changed,
            Consumer<TraefikApi> asker,
            EventSink events,
            InstantSource clock) {
        this.files = files;
        this.changed = changed;
        this.asker = asker;
        this.events = events;
        this.clock = clock;
        this.seen = new Seen(known, List.of(), Map.of());
        this.history = OfferHistory.of(known.map(NodeOffers::routes).orElse(List.of()));
        this.worker = new Worker(
                "discovery-traefik",
                LONGEST_LOOK,
                PACE,
                Duration.ZERO,
                this::turn,
                bug -> events.emit(Event.error("discovery_fault").reason(bug.toString())));
    }

    void start() {
        worker.start();
    }

    Seen seen() {
        return seen;
    }

    /** What its settings mean beside other nodes; empty: it was not seen yet. */
    Optional<EdgeAdvice> advice() {
        return advice;
    }

    /** Why Traefik cannot be asked; empty: it can. */
    Optional<String> fault() {
        return fault;
    }

    Heartbeat heartbeat() {
        return worker.heartbeat();
    }

    private Duration turn() {
        long began = System.nanoTime();
        Configuration now = files.get();
        Optional<DiscoverySettings> wanted = now.settings().discovery().filter(how -> hasTraefik(how, now.settings()));
        boolean due = began - asked >= PACE.toNanos();
        if (wanted.isPresent() && (hasOtherCounts() || (due && mayHaveChanged(now, began)))) {
            looked = began;
            lookedBy = Optional.of(now);
            look(wanted.get(), now);
        }
        if (due) {
            asked = began;
            answering.filter(api -> failures == 0).ifPresent(asker);
        }
        Duration left = BETWEEN_COUNTS.minusNanos(System.nanoTime() - began);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** A node that has Docker asked may do without. */
    private static boolean hasTraefik(DiscoverySettings wanted, NodeSettings settings) {
        return wanted.docker().isEmpty()
                || wanted.traefik().or(settings.traefik()::api).isPresent()
                || settings.templates().stream()
                        .anyMatch(template -> template.input().startsWith("builtin:traefik"));
    }

    private boolean mayHaveChanged(Configuration now, long at) {
        return failures > 0
                || at - looked >= BETWEEN_LOOKS.toNanos()
                || !lookedBy.equals(Optional.of(now))
                || answering
                        .map(api -> reader.mayHaveChanged(api, now.settings().templates()))
                        .orElse(true);
    }

    private boolean hasOtherCounts() {
        if (answering.isEmpty()) {
            return false;
        }
        try {
            Optional<JsonNode> before = counts;
            counts = Optional.of(answering.get().overview());
            return !counts.equals(before);
        } catch (IOException gone) {
            // The next look says so.
            counts = Optional.empty();
            return false;
        }
    }

    private void look(DiscoverySettings wanted, Configuration now) {
        try {
            Read found = read(wanted, now);
            if (failures >= TOLD_AT) {
                events.emit(Event.info("traefik_api_recovered")
                        .reason(answering.map(TraefikApi::toString).orElse("") + " answers"));
            }
            take(found, edge(wanted, now), now);
            failures = 0;
            fault = Optional.empty();
            QuietWrites.prepare(now.settings().templates());
        } catch (IOException gone) {
            String why = "what containers' labels give to Traefik is not seen: " + gone.getMessage()
                    + "; what it had last is served on; expected discovery.traefik to be its API";
            if (++failures == TOLD_AT) {
                events.emit(Event.warn("traefik_api_failed").reason(why));
            }
            if (failures >= TOLD_AT) {
                fault = Optional.of(why);
            }
        }
    }

    /** Why it is held for dead; empty: something answers there. */
    Optional<String> silence() {
        return fault.filter(any -> silent).map(any -> "nothing answers where its API should");
    }

    /** As it was set; else beside the metrics, which may have an entry point of their own, or where it usually is. */
    private static List<TraefikApi> places(DiscoverySettings wanted, NodeSettings.Traefik traefik) {
        return wanted.traefik()
                .or(traefik::api)
                .map(Stream::of)
                .orElseGet(() -> Stream.concat(TraefikApi.address(traefik).stream(), Stream.of(USUAL_API)))
                .map(TraefikApi::at)
                .distinct()
                .toList();
    }

    /** Asks one after the other, first the one that answered last; where none does, and nobody said where, by a router of our own. */
    private Read read(DiscoverySettings wanted, Configuration now) throws IOException {
        List<TraefikApi> places = new ArrayList<>(places(wanted, now.settings().traefik()));
        boolean set = wanted.traefik().or(now.settings().traefik()::api).isPresent();
        answering
                .filter(known -> places.remove(known) || (!set && known.key().isPresent()))
                .ifPresent(places::addFirst);
        List<String> faults = new ArrayList<>();
        // A place that was guessed, and never answered, says nothing of Traefik.
        boolean nobody = set || answering.isPresent();
        for (TraefikApi place : places) {
            try {
                return read(place, now);
            } catch (IOException gone) {
                faults.add(place + ": " + gone.getMessage());
                nobody &= TraefikApi.isSilence(gone);
            }
        }
        if (!set) {
            try {
                Optional<TraefikApi> own = router.open(now.settings().templates(), edge(wanted, now));
                if (own.isPresent()) {
                    return read(own.get(), now);
                }
            } catch (IOException gone) {
                nobody = TraefikApi.isSilence(gone);
                faults.add("by a router of Outrider's own, which needs 'api: {}' in Traefik's settings: "
                        + gone.getMessage());
            }
        }
        silent = nobody;
        throw new IOException(String.join(", ", faults));
    }

    private Read read(TraefikApi place, Configuration now) throws IOException {
        JsonNode overview =
                counts.isPresent() && answering.equals(Optional.of(place)) ? counts.get() : place.overview();
        Read found = understood(reader.read(place, overview, now.settings().templates()));
        if (!found.contents().isWhole()) {
            found = understood(reader.read(place, overview, now.settings().templates()));
        }
        answering = Optional.of(place);
        read = Optional.of(found);
        return found;
    }

    private Read understood(TraefikLists.Lists lists) {
        return read.filter(known -> known.lists().equals(lists))
                .orElseGet(() -> new Read(lists, ContentsReader.read(lists)));
    }

    /** Its resolvers are dear to ask for, and change with a restart alone. */
    private boolean usesTlsChallenge(EdgeSettings settings) {
        Optional<EdgeAdvice> known = advice.filter(before -> before.edge().equals(settings)
                && failures == 0
                && looked - askedForSettings < BETWEEN_SETTINGS.toNanos());
        if (known.isPresent()) {
            return known.get().tlsChallenge();
        }
        askedForSettings = looked;
        return !settings.resolvers().isEmpty()
                && answering.filter(TraefikApi::usesTlsChallenge).isPresent();
    }

    private void take(Read found, URI url, Configuration now) {
        TraefikContents contents = found.contents();
        Registry registry = now.registry();
        NodeEdge edge = NodeEdge.find(url, now.settings().traefik(), contents.entryPoints());
        OfferRules.Judged judged = judge(
                contents,
                edge,
                new OfferRules(registry.nameOf(now.settings().node()), registry.discovery(), NodeAddresses.of(now)));
        Set<String> providers = contents.routers().stream()
                .map(TraefikContents.Router::provider)
                .collect(Collectors.toSet());
        history = history.seen(judged.offered(), providers, clock.instant()).without(judged.kept());
        EdgeSettings settings = EdgeSettings.read(found.lists(), edge.names());
        Seen next = new Seen(
                Optional.of(new NodeOffers(
                        edge.url(),
                        edge.plainUrl(),
                        edge.names(),
                        history.routes(),
                        List.copyOf(judged.closed()),
                        judged.home().stream()
                                .flatMap(one -> one.hosts().stream()
                                        .map(host -> new NodeOffers.HomeRouter(host, one.priority())))
                                .toList(),
                        settings.readTimeout())),
                judged.home(),
                judged.containers());
        boolean news =
                !next.offers().equals(seen.offers()) || !next.containers().equals(seen.containers());
        seen = next;
        if (news) {
            changed.run();
        }
        advice = Optional.of(new EdgeAdvice(
                settings,
                usesTlsChallenge(settings),
                edge.names().certified()
                        || now.settings().traefik().certificateResolver().isPresent()));
    }

    private OfferRules.Judged judge(TraefikContents contents, NodeEdge edge, OfferRules rules) {
        OfferRules.Judged judged = last.filter(known -> known.contents().equals(contents)
                        && known.edge().equals(edge)
                        && known.rules().equals(rules))
                .map(Judgement::judged)
                .orElseGet(() -> rules.judge(contents, edge, clock.instant()));
        last = Optional.of(new Judgement(contents, edge, rules, judged));
        return judged;
    }

    private static URI edge(DiscoverySettings wanted, Configuration now) {
        return wanted.edge().orElseGet(() -> {
            NodeName self = now.registry().nameOf(now.settings().node());
            String host = Optional.ofNullable(now.registry().nodes().get(self))
                    .flatMap(Node::address)
                    .orElse(self.value());
            return URI.create("https://" + (host.indexOf(':') >= 0 ? "[" + host + "]" : host));
        });
    }

    @Override
    public void close() {
        worker.close();
    }
}
