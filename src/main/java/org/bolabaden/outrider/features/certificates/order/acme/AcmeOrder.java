package org.bolabaden.outrider.features.certificates.order.acme;

import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.OrderException.Kind;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.features.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.time.Deadline;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Challenge;
import org.shredzone.acme4j.challenge.Dns01Challenge;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;

/**
 * Takes one order to the certificate in three steps: {@link #place}, {@link #validate} and {@link #finish}. Each step
 * may have a thread of its own, but they must not overlap.
 */
public final class AcmeOrder {
    // This is what is left of AcmeClient.MAX_ORDER after the usual wait for DNS. A later attempt takes a slower
    // validation up again.
    private static final Duration MAX_VALIDATION = Duration.ofMinutes(5);
    // No other order goes on meanwhile, so a slower certificate is collected later.
    private static final Duration MAX_ISSUANCE = Duration.ofSeconds(90);
    // A CA that has noted an error and keeps trying gets this long, so that one lost packet costs no order.
    private static final Duration OWN_RETRY = Duration.ofSeconds(5);
    private static final String STILL_ASKED = "this node keeps asking the CA for the result of this request";
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    private final AcmeSession session;
    private final CertificateNames names;
    private final Order order;
    private final KeyPair key;
    private final List<Challenge> challenges = new ArrayList<>();

    /**
     * The result of an order.
     *
     * @param replaces whether the CA accepted the certificate as the successor of another
     */
    public record Issued(CertificateWithKey certificate, boolean replaces) {}

    private AcmeOrder(AcmeSession session, CertificateNames names, Order order, KeyPair key) {
        this.session = session;
        this.key = key;
        this.names = names;
        this.order = order;
    }

    /** Places the order, and publishes the responses to its challenges. The CA counts no validation yet. */
    static AcmeOrder place(
            AcmeSession session,
            AcmeClient client,
            CertificateNames names,
            Optional<String> replaces,
            Optional<OrderHandle> earlier,
            ChallengeSolver solver)
            throws OrderException, InterruptedException {
        try {
            Login login = AccountLogin.at(client, session);
            Optional<AcmeOrder> resumed =
                    earlier.isPresent() ? resumed(session, login, earlier.get(), solver) : Optional.empty();
            AcmeOrder placed = resumed.isPresent()
                    ? resumed.get()
                    : new AcmeOrder(session, names, create(session, login, names, replaces), AcmeKeyPairs.fresh());
            placed.publishResponses(solver);
            return placed;
        } catch (AcmeException | RuntimeException failed) {
            throw session.failure(failed, Kind.LOCAL);
        }
    }

    private static AcmeOrder fetched(AcmeSession session, Login login, OrderHandle handle) throws AcmeException {
        Order order = login.bindOrder(AcmeSession.url(handle.url()));
        order.fetch();
        return new AcmeOrder(session, handle.names(), order, handle.key());
    }

    /**
     * Returns empty if the order has failed or is gone, or if the CA is validating a challenge that these responses do
     * not solve.
     */
    private static Optional<AcmeOrder> resumed(
            AcmeSession session, Login login, OrderHandle handle, ChallengeSolver solver) throws AcmeException {
        try {
            return Optional.of(fetched(session, login, handle))
                    .filter(one -> one.order.getStatus() != Status.INVALID && !one.awaitsOtherThan(solver.type()));
        } catch (AcmeServerException refusal) {
            if (AcmeErrorTranslator.isTemporary(session.failure(refusal, Kind.LOCAL))) {
                throw refusal;
            }
            return Optional.empty();
        }
    }

    private boolean awaitsOtherThan(String type) {
        return order.getStatus() == Status.PENDING
                && order.getAuthorizations().stream()
                        .flatMap(authorization -> authorization.getChallenges().stream())
                        .anyMatch(one -> one.getStatus() == Status.PROCESSING
                                && !one.getType().equals(type));
    }

    static Optional<Issued> collect(AcmeSession session, AcmeClient client, OrderHandle handle, NodeName node)
            throws OrderException {
        try {
            AcmeOrder slow = fetched(session, AccountLogin.at(client, session), handle);
            slow.finalizeIfReady();
            requireNotInvalid(slow.order, slow.order::getError);
            return slow.order.getStatus() == Status.VALID ? Optional.of(slow.issued(node)) : Optional.empty();
        } catch (AcmeException | GeneralSecurityException | RuntimeException failed) {
            throw session.failure(failed, Kind.LOCAL);
        }
    }

    public OrderHandle handle() {
        return new OrderHandle(names, URI.create(order.getLocation().toString()), key);
    }

    /** Asks the CA to validate each challenge, and waits until the order is ready or refused. */
    public void validate() throws OrderException, InterruptedException {
        if (order.getStatus() != Status.PENDING) {
            return;
        }
        Deadline deadline = Deadline.after(MAX_VALIDATION);
        try {
            for (Challenge challenge : challenges) {
                validate(challenge, deadline);
            }
            await(order, Status.READY, order::getError, Kind.REFUSED, deadline);
        } catch (AcmeException | RuntimeException failed) {
            throw session.failure(failed, Kind.REFUSED);
        }
    }

    /**
     * Some CAs, such as step-ca, do not end a failed challenge, and only note the error in it. A new request makes them
     * try again (RFC 8555, 8.2).
     */
    private void validate(Challenge challenge, Deadline deadline)
            throws AcmeException, OrderException, InterruptedException {
        if (challenge.getStatus() == Status.PENDING || hasFailedSoFar(challenge)) {
            challenge.trigger();
        }
        poll(challenge, () -> isDecided(challenge) || hasFailedSoFar(challenge), deadline);
        poll(challenge, () -> !hasFailedSoFar(challenge), Deadline.after(OWN_RETRY));
        if (hasFailedSoFar(challenge)) {
            throw AcmeErrorTranslator.refused(challenge.getError().orElseThrow(), Kind.REFUSED, Duration.ZERO);
        }
        await(challenge, Status.VALID, challenge::getError, Kind.REFUSED, deadline);
    }

    private static boolean isDecided(Challenge challenge) {
        return challenge.getStatus() == Status.VALID || challenge.getStatus() == Status.INVALID;
    }

    private static boolean hasFailedSoFar(Challenge challenge) {
        return !isDecided(challenge) && challenge.getError().isPresent();
    }

    /**
     * Has the certificate issued. An order that was taken up again may already count as issued, and does not count
     * twice.
     */
    public Issued finish(NodeName node) throws OrderException, InterruptedException {
        Kind reached = order.getStatus() == Status.READY ? Kind.LOST : Kind.REFUSED;
        try {
            finalizeIfReady();
            await(order, Status.VALID, order::getError, reached, Deadline.after(MAX_ISSUANCE));
            return issued(node);
        } catch (AcmeException | GeneralSecurityException | RuntimeException failed) {
            throw session.failure(failed, reached);
        }
    }

    private static Order create(AcmeSession session, Login login, CertificateNames names, Optional<String> replaces)
            throws AcmeException {
        if (replaces.isEmpty()
                || session.session().resourceUrlOptional(Resource.RENEWAL_INFO).isEmpty()) {
            return login.newOrder().domains(names.names()).create();
        }
        try {
            return login.newOrder()
                    .domains(names.names())
                    .replaces(replaces.get())
                    .create();
        } catch (AcmeRateLimitedException limited) {
            throw limited;
        } catch (AcmeServerException notToBeReplaced) {
            // Order without "replaces": an order whose certificate was lost has already replaced it, or the account is
            // new.
            return login.newOrder().domains(names.names()).create();
        }
    }

    private void publishResponses(ChallengeSolver solver) throws OrderException, InterruptedException {
        List<ChallengeSolver.Asked> asked = new ArrayList<>();
        for (Authorization authorization : order.getAuthorizations()) {
            if (authorization.getStatus() != Status.VALID) {
                String name = authorization.getIdentifier().getDomain();
                if (!names.names().contains(name) && !names.names().contains("*." + name)) {
                    throw refusal("the CA sent a challenge for a name that was not requested");
                }
                Challenge challenge = authorization
                        .<Challenge>findChallenge(solver.type())
                        .orElseThrow(() -> refusal("the CA offers no " + solver.type() + " for " + name));
                challenges.add(challenge);
                asked.add(new ChallengeSolver.Asked(
                        name, challenge instanceof Dns01Challenge dns ? dns.getDigest() : ""));
            }
        }
        solver.show(asked);
    }

    private static OrderException refusal(String reason) {
        return new OrderException(Kind.REFUSED, reason, "check certificates.directory", Duration.ZERO);
    }

    private void finalizeIfReady() throws AcmeException, GeneralSecurityException {
        if (order.getStatus() == Status.READY) {
            order.execute(SigningRequest.of(names.names(), key));
        }
    }

    private Issued issued(NodeName node) throws OrderException {
        try {
            CertificateWithKey issued = CertificateWithKey.of(
                    order.getCertificate().getCertificateChain(), key.getPrivate(), CertificateOrigin.orderedBy(node));
            if (!issued.metadata().names().equals(names)) {
                throw OrderException.lost("the CA issued a certificate for other names");
            }
            return new Issued(issued, order.getJSON().contains("replaces"));
        } catch (UnusableCertificateException unusable) {
            throw OrderException.lost("the CA issued an unusable certificate: " + unusable.getMessage());
        }
    }

    private void await(
            PollableResource resource,
            Status desired,
            Supplier<Optional<Problem>> problem,
            Kind reached,
            Deadline deadline)
            throws AcmeException, OrderException, InterruptedException {
        poll(resource, () -> resource.getStatus() == desired || resource.getStatus() == Status.INVALID, deadline);
        requireNotInvalid(resource, problem);
        if (resource.getStatus() != desired) {
            throw new OrderException(reached, "the CA is still processing the request", STILL_ASKED, Duration.ZERO);
        }
    }

    // This polls by itself, because acme4j's waiting compares the CA's clock with this node's and fails when
    // they differ.
    private void poll(PollableResource resource, BooleanSupplier done, Deadline deadline)
            throws AcmeException, InterruptedException {
        Duration pause = FIRST_PAUSE;
        while (!done.getAsBoolean() && !deadline.hasPassed()) {
            Thread.sleep(pause);
            resource.fetch();
            pause = TimeMinMax.min(MAX_PAUSE, session.retryAfter().orElse(pause.multipliedBy(2)));
        }
    }

    private static void requireNotInvalid(PollableResource resource, Supplier<Optional<Problem>> problem)
            throws OrderException {
        if (resource.getStatus() == Status.INVALID) {
            throw problem.get()
                    .map(found -> AcmeErrorTranslator.refused(found, Kind.REFUSED, Duration.ZERO))
                    .orElseGet(() -> refusal("the CA refused and gave no reason"));
        }
    }
}
