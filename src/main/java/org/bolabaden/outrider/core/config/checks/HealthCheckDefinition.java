package org.bolabaden.outrider.core.config.checks;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.bolabaden.outrider.support.secret.LoginCredentials;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/** How a backend is checked, and how often. A new kind of check is one more permitted record. */
public sealed interface HealthCheckDefinition {
    /** Returns the settings that every kind of check has. */
    Common common();

    /** Returns the check's interval and timeout. */
    default Schedule schedule() {
        return common().schedule();
    }

    /** Returns the check's TLS settings, or empty for the default of its kind. */
    default Optional<HealthCheckTlsSettings> tls() {
        return Optional.empty();
    }

    /** Returns whether the check uses HTTP/2 from the first byte. */
    default boolean speaksHttp2() {
        return this instanceof Grpc || (this instanceof Http http && http.version() == HttpVersion.HTTP_2);
    }

    /** Returns the host name that an HTTP or gRPC check is configured to ask for. */
    default Optional<String> askedHost() {
        return switch (this) {
            case Http http -> http.request().host();
            case Grpc grpc -> grpc.host();
            default -> Optional.empty();
        };
    }

    /** Returns the check's type as services.yaml spells it, which is also the {@code type} label of the metrics. */
    default String type() {
        return switch (this) {
            case Http http -> "http";
            case Tcp tcp -> "tcp";
            case Tls tls -> "tls";
            case Redis redis -> "redis";
            case Exec exec -> "exec";
            case Grpc grpc -> "grpc";
            case Dns dns -> "dns";
            case Several several -> several.mode().word();
        };
    }

    /**
     * The settings that every kind of check has.
     *
     * @param schedule the interval and the timeout
     * @param address the host to check; empty for the host that gets the traffic
     * @param port the port to check, 1 to 65535; empty for the port that gets the traffic
     */
    record Common(Schedule schedule, Optional<String> address, Optional<Integer> port) {
        public Common {
            address.ifPresent(HostName::requireValid);
        }

        /** Creates the settings for checking the same host and port that get the traffic. */
        public Common(Schedule schedule) {
            this(schedule, Optional.empty(), Optional.empty());
        }

        /** Returns whether the check goes to another host or port than the traffic. */
        public boolean elsewhere() {
            return address.isPresent() || port.isPresent();
        }

        /** Returns the endpoint to check for a backend whose traffic goes to the given endpoint. */
        public Endpoint of(Endpoint traffic) {
            return new Endpoint(address.orElse(traffic.host()), port.orElse(traffic.port()));
        }
    }

    /**
     * The interval and the timeout of a check.
     *
     * @param interval from the start of one check to the start of the next; 50 ms to 1 day
     * @param timeout the limit for the whole check, including name resolution; 1 ms to 1 minute
     * @param maxWait set only for a check that Outrider chose itself: its timeout grows with the round-trip time, and
     *     the response may take this long after the request; if empty, only the timeout applies
     */
    record Schedule(Duration interval, Duration timeout, Optional<Duration> maxWait) {
        /** Creates a schedule with a fixed timeout, as the user wrote it. */
        public Schedule(Duration interval, Duration timeout) {
            this(interval, timeout, Optional.empty());
        }

        /**
         * Returns this schedule with a separate time limit for the response. It is for checks that Outrider sets up
         * itself, where the user has chosen no timeout.
         */
        public Schedule withMaxWait(Duration responseTimeout) {
            return new Schedule(interval, timeout, Optional.of(responseTimeout));
        }

        public Schedule {
            if (interval.compareTo(Duration.ofMillis(50)) < 0 || interval.compareTo(Duration.ofDays(1)) > 0) {
                throw new IllegalArgumentException("interval out of range: " + interval + " (50ms to 24h)");
            }
            if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(Duration.ofMinutes(1)) > 0) {
                throw new IllegalArgumentException("timeout out of range: " + timeout + " (1ms to 60s)");
            }
        }
    }

    /**
     * An HTTP check, which passes when a request gets the expected response.
     *
     * @param common the settings that every kind of check has
     * @param request the request to send
     * @param expect what the response must have
     * @param tls the TLS settings; empty for those of the traffic
     * @param version the HTTP version
     */
    record Http(
            Common common,
            Request request,
            Expectation expect,
            Optional<HealthCheckTlsSettings> tls,
            HttpVersion version)
            implements HealthCheckDefinition {
        /**
         * The request of an HTTP check.
         *
         * @param method a token such as {@code GET} or {@code HEAD}
         * @param path the request target, starting with a slash
         * @param host the {@code Host} header (and TLS server name); empty: the service's name, or the URL's host
         * @param headers additional headers, by name; never shown, as they may hold a credential
         * @param followRedirects whether a redirect within the backend is followed, five times at most
         * @param literalVersion set for a copy of HAProxy's check: its version, such as {@code HTTP/1.0}; such a
         *     request gets no {@code Host} or {@code Accept} header that is not written
         */
        public record Request(
                String method,
                String path,
                Optional<String> host,
                Map<String, String> headers,
                boolean followRedirects,
                Optional<String> literalVersion) {
            private static final Pattern METHOD = Pattern.compile("[A-Z]{1,16}");
            private static final Pattern PATH = Pattern.compile("/[\\x21-\\x7e]*");

            /**
             * Creates a request that does not follow redirects, so that a redirect is judged like any other response.
             */
            public Request(String method, String path, Optional<String> host, Map<String, String> headers) {
                this(method, path, host, headers, false);
            }

            public Request(
                    String method,
                    String path,
                    Optional<String> host,
                    Map<String, String> headers,
                    boolean followRedirects) {
                this(method, path, host, headers, followRedirects, Optional.empty());
            }

            public Request {
                if (!METHOD.matcher(method).matches()) {
                    throw new IllegalArgumentException("not an HTTP method: '" + method + "' (for example GET)");
                }
                // A request path may have only visible ASCII, because a space or a line break would begin a second
                // request line.
                if (!PATH.matcher(path).matches()) {
                    throw new IllegalArgumentException(
                            "not a request path: '" + path + "' (it starts with '/' and has no spaces)");
                }
                host.ifPresent(HostName::requireValid);
                headers = orderedCopy(headers);
                if (headers.values().stream().anyMatch(value -> !value.matches("[\\x20-\\x7e]*"))) {
                    throw new IllegalArgumentException("a header's value has characters that are not visible ASCII");
                }
            }

            /** Returns this request as HAProxy sends it. */
            public Request literal(String version) {
                return new Request(method, path, host, headers, followRedirects, Optional.of(version));
            }

            @Override
            public String toString() {
                return method + " " + path;
            }
        }

        /**
         * What the response to an HTTP check must have.
         *
         * @param status the codes that pass
         * @param body text that the first 64 KiB of the body must contain; empty: any body
         * @param bodyRegex an RE2 expression that must be found in the first 64 KiB of the body; empty: any body
         * @param headers the required header values, by name
         * @param json the required values of a JSON body, by pointer (RFC 6901), as text
         * @param identity headers that identify the service, which are checked first
         */
        public record Expectation(
                HttpStatusRanges status,
                Optional<String> body,
                Optional<Regex> bodyRegex,
                Map<String, ExpectedHeaderValue> headers,
                Map<String, String> json,
                Map<String, ExpectedHeaderValue> identity) {
            public Expectation {
                headers = orderedCopy(headers);
                json = orderedCopy(json);
                identity = orderedCopy(identity);
            }

            /** Returns an expectation of only a status and, optionally, a text in the body. */
            public static Expectation of(HttpStatusRanges status, Optional<String> body) {
                return new Expectation(status, body, Optional.empty(), Map.of(), Map.of(), Map.of());
            }
        }
    }

    /**
     * A TCP check, which passes when the connection is established and, if something is sent or expected, the server
     * answers.
     *
     * @param common the settings that every kind of check has
     * @param send the bytes to send first; empty to send nothing
     * @param expect what the response must have; if empty, any response to the sent bytes passes
     * @param tls the TLS settings; empty for no TLS
     */
    record Tcp(
            Common common,
            Optional<EscapedBytes> send,
            Optional<TcpExpectation> expect,
            Optional<HealthCheckTlsSettings> tls)
            implements HealthCheckDefinition {
        /** Creates a check that only connects to the host and port that get the traffic. */
        public Tcp(Schedule schedule) {
            this(new Common(schedule), Optional.empty(), Optional.empty(), Optional.empty());
        }
    }

    /**
     * A TLS check, which passes when the handshake succeeds and the certificate stays valid for long enough.
     *
     * @param common the settings that every kind of check has
     * @param minValidity how long the certificate must remain valid; zero or more
     * @param tls the TLS settings; if empty, the certificate is verified as for the traffic
     */
    record Tls(Common common, Duration minValidity, Optional<HealthCheckTlsSettings> tls)
            implements HealthCheckDefinition {}

    /**
     * Several checks that run at the same time, each with its own timeout.
     *
     * @param common the shared schedule, whose timeout is the longest of the parts' timeouts
     * @param mode how many parts must pass
     * @param parts 1 to 16 checks, none of which may be a {@code Several} itself
     */
    record Several(Common common, Mode mode, List<HealthCheckDefinition> parts) implements HealthCheckDefinition {
        /** The maximum number of checks that can be combined. */
        public static final int MAX_PARTS = 16;

        public Several {
            if (parts.isEmpty() || parts.size() > MAX_PARTS || parts.stream().anyMatch(Several.class::isInstance)) {
                throw new IllegalArgumentException(
                        "'all' and 'any' take 1 to " + MAX_PARTS + " checks, and cannot be nested");
            }
            parts = List.copyOf(parts);
        }

        /** How many of the combined checks must pass. */
        public enum Mode implements LowerCaseEnum {
            /** Each of the combined checks must pass. */
            ALL,
            /** At least one of the combined checks must pass. */
            ANY
        }
    }

    /**
     * A gRPC check, which passes when a gRPC server answers {@code grpc.health.v1.Health/Check} with {@code SERVING}.
     *
     * @param common the settings that every kind of check has
     * @param service the gRPC service whose health is requested; the empty name means the server itself
     * @param host the authority (and TLS server name); empty: the service's name, or the URL's host
     * @param tls the TLS settings; empty for those of the traffic
     */
    record Grpc(Common common, String service, Optional<String> host, Optional<HealthCheckTlsSettings> tls)
            implements HealthCheckDefinition {
        public Grpc {
            host.ifPresent(HostName::requireValid);
        }
    }

    /**
     * A DNS check, which passes when a DNS server answers a query without an error, with at least one record of the
     * type asked for.
     *
     * @param common the settings that every kind of check has
     * @param query the name asked for
     * @param record the type of record asked for
     * @param answer what one of the records must be, as text; empty for any value
     * @param transport UDP or TCP
     */
    record Dns(Common common, String query, RecordType record, Optional<String> answer, Transport transport)
            implements HealthCheckDefinition {
        /** The DNS record types that a check can query, named as in the protocol. */
        public enum RecordType {
            A(true),
            AAAA(true),
            CNAME(true),
            NS(true),
            PTR(true),
            TXT(true),
            MX(false),
            SOA(false),
            SRV(false);

            private final boolean comparable;

            RecordType(boolean comparable) {
                this.comparable = comparable;
            }

            /** Returns whether a DNS record of this type is one plain value: an address, a name or a text. */
            public boolean comparable() {
                return comparable;
            }
        }

        /** The transport protocol of a DNS check. */
        public enum Transport implements LowerCaseEnum {
            /** The query is sent over UDP. A lost datagram fails the check. */
            UDP,
            /** The query is sent over a TCP connection. */
            TCP
        }
    }

    /**
     * A check that runs a command, and passes when the command exits with status 0.
     *
     * @param common the settings that every kind of check has; the host and port are passed to the command
     * @param command the program and its arguments; at least one word
     */
    record Exec(Common common, List<String> command) implements HealthCheckDefinition {
        public Exec {
            if (command.isEmpty()) {
                throw new IllegalArgumentException("no command");
            }
            command = List.copyOf(command);
        }
    }

    /**
     * A Redis check, which passes when the server answers {@code PING} and has the required role and link to its
     * primary.
     *
     * @param common the settings that every kind of check has
     * @param role the required reply to {@code ROLE}; empty for any role
     * @param maxLag how long a replica may go without contact to its primary, in whole seconds; empty for no limit
     * @param login the credentials; empty for no login
     * @param tls the TLS settings; empty for no TLS
     */
    record Redis(
            Common common,
            Optional<Role> role,
            Optional<Duration> maxLag,
            Optional<LoginCredentials> login,
            Optional<HealthCheckTlsSettings> tls)
            implements HealthCheckDefinition {
        /** The role that a check can require of a Redis server. */
        public enum Role implements LowerCaseEnum {
            /** The server accepts writes. */
            PRIMARY,
            /** The server replicates from a primary, and its link to the primary is up. */
            REPLICA,
            /**
             * Like {@link #REPLICA}, but a primary counts as absent instead of down. Only read pools use this role; it
             * cannot be configured.
             */
            READ_POOL
        }
    }

    /** Most of these maps are empty, and each backend has several. */
    private static <V> Map<String, V> orderedCopy(Map<String, V> map) {
        return map.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }
}
