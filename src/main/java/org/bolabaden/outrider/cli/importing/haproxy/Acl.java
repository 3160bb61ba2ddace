package org.bolabaden.outrider.cli.importing.haproxy;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A condition of a haproxy.cfg. Only single tests are negated, never groups, and {@link #all} and {@link #any} avoid
 * needless nesting. Pure.
 */
sealed interface Acl {
    /**
     * Simplifies the condition for a sample request. The result is true, false, or the tests that remain: those of the
     * client, and unknown ones.
     */
    default Acl given(SampleRequest request) {
        return this;
    }

    default Acl negated() {
        return new Not(this);
    }

    default Stream<Acl> tests() {
        return Stream.of(this);
    }

    static Acl of(boolean holds) {
        return holds ? Truth.TRUE : Truth.FALSE;
    }

    static Acl all(Stream<Acl> parts) {
        return joined(
                parts.flatMap(part -> part instanceof All all ? all.parts.stream() : Stream.of(part)),
                Truth.TRUE,
                All::new);
    }

    static Acl any(Stream<Acl> parts) {
        return joined(
                parts.flatMap(part -> part instanceof Any any ? any.parts.stream() : Stream.of(part)),
                Truth.FALSE,
                Any::new);
    }

    private static Acl joined(Stream<Acl> parts, Truth neutral, Function<List<Acl>, Acl> join) {
        List<Acl> open = parts.filter(part -> !part.equals(neutral)).distinct().toList();
        if (open.contains(neutral.negated())) {
            return neutral.negated();
        }
        return open.isEmpty() ? neutral : open.size() == 1 ? open.getFirst() : join.apply(open);
    }

    default Acl and(Acl other) {
        return all(Stream.of(this, other));
    }

    enum Truth implements Acl {
        TRUE,
        FALSE,
        /** The condition may hold for some requests and not for others. */
        UNKNOWN;

        @Override
        public Acl negated() {
            return this == UNKNOWN ? this : Acl.of(this == FALSE);
        }
    }

    record All(List<Acl> parts) implements Acl {
        @Override
        public Acl given(SampleRequest request) {
            return all(parts.stream().map(part -> part.given(request)));
        }

        @Override
        public Acl negated() {
            return any(parts.stream().map(Acl::negated));
        }

        @Override
        public Stream<Acl> tests() {
            return parts.stream().flatMap(Acl::tests);
        }
    }

    record Any(List<Acl> parts) implements Acl {
        @Override
        public Acl given(SampleRequest request) {
            return any(parts.stream().map(part -> part.given(request)));
        }

        @Override
        public Acl negated() {
            return all(parts.stream().map(Acl::negated));
        }

        @Override
        public Stream<Acl> tests() {
            return parts.stream().flatMap(Acl::tests);
        }
    }

    record Not(Acl test) implements Acl {
        @Override
        public Acl given(SampleRequest request) {
            return test.given(request).negated();
        }

        @Override
        public Acl negated() {
            return test;
        }

        @Override
        public Stream<Acl> tests() {
            return test.tests();
        }
    }

    /** A test of the host by HAProxy's match {@code str}, {@code end}, {@code dom}, {@code beg} or {@code sub}. */
    record Host(String match, String value) implements Acl {
        @Override
        public Acl given(SampleRequest request) {
            String host = request.host();
            boolean holds = switch (match) {
                case "str" -> host.equals(value);
                case "end" -> host.endsWith(value);
                case "dom" -> ("." + host + ".").contains("." + value + ".");
                case "beg" -> host.startsWith(value);
                default -> host.contains(value);
            };
            return holds ? Truth.TRUE : host.contains("*") && mayHoldAtTheStar(host) ? Truth.UNKNOWN : Truth.FALSE;
        }

        /**
         * Returns true if this ACL may match some of the names under a wildcard host such as {@code *.example.org}.
         * Matches of a whole name, a suffix or a dotted domain need not count here, since the import tries those names
         * separately.
         */
        private boolean mayHoldAtTheStar(String host) {
            int dot = value.indexOf('.');
            boolean oneLabel = host.startsWith("*.") && host.lastIndexOf('*') == 0;
            boolean fits = dot < 0 || host.startsWith(value.substring(dot), 1);
            return switch (match) {
                case "str", "end" -> false;
                case "dom" -> dot < 0 || (oneLabel && fits);
                case "beg" -> !oneLabel || fits;
                default -> true;
            };
        }
    }

    record Path(String value, boolean exact, boolean anyCase) implements Acl {
        @Override
        public Acl given(SampleRequest request) {
            String path = request.path();
            return path.isEmpty()
                    ? this
                    : of(path.regionMatches(anyCase, 0, value, 0, value.length())
                            && (!exact || path.length() == value.length()));
        }
    }

    /** The test {@code ssl_fc}: HAProxy has terminated TLS for the request. */
    record Tls() implements Acl {
        @Override
        public Acl given(SampleRequest request) {
            return of(request.tls());
        }
    }

    /**
     * The test that the connection begins with a TLS ClientHello which HAProxy passes on. It holds for a passthrough
     * connection that has a server name.
     */
    record Hello() implements Acl {
        @Override
        public Acl given(SampleRequest request) {
            return request.tls() || request.host().equals("*") ? Truth.UNKNOWN : Truth.TRUE;
        }
    }

    record Source(List<String> ranges) implements Acl {}

    record Login(String userlist) implements Acl {}
}
