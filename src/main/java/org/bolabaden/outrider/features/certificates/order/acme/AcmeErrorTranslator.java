package org.bolabaden.outrider.features.certificates.order.acme;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException.Kind;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.exception.AcmeServerException;

/** Explains a failure of the CA, with the remedy. */
public final class AcmeErrorTranslator {
    public static final String TRIED_AGAIN = "the request is tried again later";

    private static final int MAX_DETAIL = 300;
    private static final String NO_ACCOUNT = "accountDoesNotExist";
    private static final Set<String> UNANSWERED =
            Set.of("connection", "dns", "tls", "unauthorized", "incorrectResponse");
    private static final String CHECK_REACHABILITY = "check certificates.directory, and that this node can reach it";

    private AcmeErrorTranslator() {}

    /**
     * Converts an exception of acme4j into a message for the operator.
     *
     * @param reached the kind of failure that applies at the step that the order has reached
     */
    static OrderException of(Throwable thrown, URI directory, Kind reached, Duration retryAfter) {
        String ca = "the CA at " + directory.getAuthority();
        return switch (thrown) {
            case AcmeServerException refusal -> refused(refusal.getProblem(), reached, retryAfter);
            case SSLHandshakeException early
            when isNotYetValid(early) ->
                new OrderException(
                        reached,
                        ca + " shows a certificate that is not valid yet by this node's clock",
                        "correct this node's clock",
                        retryAfter);
            case SSLHandshakeException untrusted ->
                new OrderException(
                        reached,
                        ca + " shows a certificate that this node does not trust",
                        "add its issuer to certificates.ca_file or to the host's CAs, and check this node's clock",
                        retryAfter);
            case SocketTimeoutException late ->
                new OrderException(reached, ca + " did not answer in time", CHECK_REACHABILITY, retryAfter);
            case UnknownHostException unknown ->
                new OrderException(
                        reached,
                        ca + " cannot be reached: its host name does not resolve",
                        CHECK_REACHABILITY,
                        retryAfter);
            case ConnectException closed ->
                new OrderException(reached, ca + " cannot be reached", CHECK_REACHABILITY, retryAfter);
            default ->
                thrown.getCause() == null
                        ? new OrderException(
                                reached,
                                ca + " failed: " + line(VertxHttpClient.describe(thrown)),
                                CHECK_REACHABILITY,
                                retryAfter)
                        : of(thrown.getCause(), directory, reached, retryAfter);
        };
    }

    private static boolean isNotYetValid(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(CertificateNotYetValidException.class::isInstance);
    }

    /**
     * Converts an ACME problem document. An internal error of the CA does not count as a refusal of the order.
     */
    static OrderException refused(Problem problem, Kind reached, Duration retryAfter) {
        String type = line(problem.getType().toString().replaceFirst(".*:", ""));
        // RFC 8555 has no type for an account that was deactivated or revoked, and a challenge fails with the same one.
        boolean closed = type.equals("unauthorized")
                && reached == Kind.LOCAL
                && problem.toString().toLowerCase(Locale.ROOT).contains("account");
        String meaning = closed ? NO_ACCOUNT : type;
        return new OrderException(
                        type.equals("serverInternal") ? reached : Kind.REFUSED,
                        "the CA refused (" + type + "): " + line(problem.toString()),
                        remedy(meaning),
                        retryAfter)
                .ofProblem(meaning);
    }

    /** Returns true if the CA has closed this node's account, or has forgotten it. */
    public static boolean isAccountClosed(OrderException failure) {
        return failure.problem().equals(NO_ACCOUNT);
    }

    /** Returns true if a failed request about an order says nothing of that order. */
    public static boolean isTemporary(OrderException failure) {
        return failure.kind() == Kind.LOCAL || Set.of("rateLimited", "badNonce").contains(failure.problem());
    }

    /** Returns true if an attempt has ended without the CA's refusal, so that its order may still succeed. */
    public static boolean isUndecided(OrderException failure) {
        return failure.problem().isEmpty() || failure.problem().equals("serverInternal");
    }

    /** Returns true if the CA looked for the response to a challenge, and did not get it. */
    public static boolean isUnanswered(OrderException failure) {
        return UNANSWERED.contains(failure.problem());
    }

    private static String line(String foreign) {
        return PrintableText.line(foreign, MAX_DETAIL);
    }

    private static String remedy(String type) {
        return switch (type) {
            case "rateLimited" -> "Outrider retries by itself when the CA's rate limit allows";
            case "connection" ->
                "open port 80 on every node that the name resolves to, and take dead nodes" + " out of DNS";
            case "dns" -> "the CA's DNS lookup failed; check the name's public records and name servers";
            case "unauthorized", "incorrectResponse" ->
                "check that public DNS resolves the name only to this fleet's nodes";
            case "caa" -> "allow the CA in the domain's CAA record";
            case "rejectedIdentifier" -> "put a certificate for this name into certificates.import_dir instead";
            case "invalidContact", "unsupportedContact" -> "correct certificates.email";
            case "externalAccountRequired" -> AccountLogin.CHECK_EXTERNAL;
            case NO_ACCOUNT ->
                "ask the CA why it closes this node's ACME accounts; the node has already"
                        + " created a new account, and creates at most one a day";
            default -> TRIED_AGAIN;
        };
    }
}
