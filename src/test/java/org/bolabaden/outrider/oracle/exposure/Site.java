package org.bolabaden.outrider.oracle.exposure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One set-up: a host name with its copies, of which a node has at most one.
 *
 * @param entry what its entry in services.yaml has beside the backends, if a copy is listed
 */
record Site(int number, String domain, List<Copy> copies, Entry entry) {
    static final String PUBLIC_DOMAIN = "example.org";
    static final List<String> PRIVATE_DOMAINS = List.of("home.arpa", "home.lan", "home.local", "corp.internal");

    private static final int FIRST_PORT = 20_000;

    enum Entry {
        PLAIN,
        ALIAS,
        /** It says {@code public: true}. */
        PUBLIC,
        ALLOWS_THE_LAN,
        /** Its {@code middlewares} ask for the password. */
        PASSWORD
    }

    String id() {
        return "s%05d".formatted(number);
    }

    String host() {
        return id() + "." + domain;
    }

    String alias() {
        return id() + "-too." + domain;
    }

    /** The name under which a node answers for its own backends of a listed site. */
    String nameAt(String node) {
        return id() + "." + node + "." + domain;
    }

    int publishedPort() {
        return FIRST_PORT + number;
    }

    boolean hasPrivateName() {
        return !domain.equals(PUBLIC_DOMAIN);
    }

    /** The same site with only those copies. */
    Site only(Predicate<Copy> kept) {
        return new Site(number, domain, copies.stream().filter(kept).toList(), entry);
    }

    boolean has(Copy.Trait trait) {
        return copies.stream().anyMatch(copy -> copy.is(trait));
    }

    boolean isListed() {
        return has(Copy.Trait.LISTED);
    }

    Optional<Copy> copyOn(int node) {
        return copies.stream().filter(copy -> copy.node() == node).findFirst();
    }

    Stream<Copy> labelled() {
        return copies.stream().filter(copy -> !copy.is(Copy.Trait.UNLABELLED));
    }

    /** The copies that may get that path. As in one Traefik, a router for the path comes before those for the host. */
    List<Copy> copiesFor(String path) {
        List<Copy> narrow =
                copies.stream().filter(copy -> copy.hasRouterFor(path)).toList();
        return narrow.isEmpty() ? copies : narrow;
    }

    /** Whether the copy is the open one beside another that may get that path. */
    boolean isOpenOne(Copy copy, String path) {
        return copiesFor(path).stream().anyMatch(other -> other.covers(copy, path) && !copy.covers(other, path));
    }

    List<String> paths() {
        return copies.stream().allMatch(copy -> copy.atAdmin().isEmpty()) ? List.of("/") : List.of("/", Copy.ADMIN);
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(List.of(host() + (isListed() ? ", listed " + entry : "")));
        copies.forEach(copy -> lines.add(copy.toString()));
        return String.join("\n    ", lines);
    }
}
