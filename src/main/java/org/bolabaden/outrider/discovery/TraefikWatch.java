package org.bolabaden.outrider.discovery;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
import org.bolabaden.outrider.traefik.ApiRouter;
import org.bolabaden.outrider.traefik.QuietWrites;
import org.bolabaden.outrider.traefik.TraefikApi;
import org.bolabaden.outrider.traefik.TraefikLists;
import org.bolabaden.outrider.traefik.model.TraefikConfig;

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
    private final OwnOffers offers;
    private final Consumer<TraefikApi> asker;
    private final EventSink events;

    private final Worker worker;

    // Of the thread that looks.
    private final ApiRouter router = new ApiRouter();
    private Optional<TraefikApi> answering = Optional.empty();

    private final TraefikLists reader = new TraefikLists();
    private Optional<Boolean> tlsChallenge = Optional.empty();
    private Optional<JsonNode> counts = Optional.empty();
    private long askedForSettings;
    private long looked = System.nanoTime() - PACE.toNanos();
    private long asked = looked;
    private Optional<Configuration> lookedBy = Optional.empty();

    private int failures;
    private volatile Optional<String> fault = Optional.empty();
    private volatile boolean silent;

    /**
     * Looks at nothing before its start.
     *
     * @param files what the user's files say
     * @param offers is given each configuration
     * @param asker may ask it more once a second
     */
    TraefikWatch(Supplier<Configuration> files, OwnOffers offers, Consumer<TraefikApi> asker, EventSink events) {
        this.files = files;
        this.offers = offers;
        this.asker = asker;
        this.events = events;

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
            TraefikConfig found = read(wanted, now);
            if (failures >= TOLD_AT) {
                events.emit(Event.info("traefik_api_recovered")
                        .reason(answering.map(TraefikApi::toString).orElse("") + " answers"));
            }
            offers.take(found, edge(wanted, now), now, this::usesTlsChallenge);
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
    private TraefikConfig read(DiscoverySettings wanted, Configuration now) throws IOException {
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

    private TraefikConfig read(TraefikApi place, Configuration now) throws IOException {
        JsonNode overview =
                counts.isPresent() && answering.equals(Optional.of(place)) ? counts.get() : place.overview();
        TraefikConfig found = reader.read(place, overview, now.settings().templates());
        if (!found.isWhole()) {
            found = reader.read(place, overview, now.settings().templates());
        }
        answering = Optional.of(place);

        return found;
    }

    /** Reading the resolvers needs a support dump, and they change only with a restart, so the answer is kept for ten minutes. */
    private boolean usesTlsChallenge() {
        if (tlsChallenge.isEmpty() || failures > 0 || looked - askedForSettings >= BETWEEN_SETTINGS.toNanos()) {
            askedForSettings = looked;
            tlsChallenge = answering.map(TraefikApi::usesTlsChallenge);
        }
        return tlsChallenge.orElse(false);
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
