package org.bolabaden.outrider.apply.certificates.order.acme;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.apply.certificates.CertificateWithKey;
import org.bolabaden.outrider.apply.certificates.order.acme.OrderException.Kind;
import org.bolabaden.outrider.config.registry.values.NodeName;
import org.bolabaden.outrider.fleet.certificates.CertificateDomains;
import org.bolabaden.outrider.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.fleet.certificates.UnusableCertificateException;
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
 * Takes one order to the certificate in three steps: {@link #place}, {@link #validate} and {@link #finish}. Each step may have a thread of
 * its own, but they must not overlap.
 */
public final class AcmeOrder {
    private static final Duration LONGEST_STEP = Duration.ofSeconds(90);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final AcmeSession open;
    private final CertificateDomains names;
    private final Order order;
    private final List<Challenge> challenges = new ArrayList<>();

    /**
     * The result of an order.
     *
     * @param replaces whether the authority accepted the certificate as the successor of another
     */
    public record Issued(CertificateWithKey certificate, boolean replaces) {}

    private AcmeOrder(AcmeSession open, CertificateDomains names, Order order) {
        this.open = open;
        this.names = names;
        this.order = order;
    }

    /** Places the order, and publishes the answers to its challenges. The authority counts no validation yet. */
    static AcmeOrder place(
            AcmeSession open,
            AcmeClient authority,
            CertificateDomains names,
            Optional<String> replaces,
            ChallengeSolver answers)
            throws OrderException, InterruptedException {
        try {
            Login login = AccountLogin.at(authority, open);
            AcmeOrder placed = new AcmeOrder(open, names, create(open, login, names, replaces));
            placed.publishAnswers(answers);
            return placed;
        } catch (AcmeException | RuntimeException failed) {
            throw open.failure(failed, Kind.LOCAL);
        }
    }

    /** Asks the authority to validate each challenge, and waits until the order is ready or refused. */
    public void validate() throws OrderException, InterruptedException {
        try {
            for (Challenge challenge : challenges) {
                challenge.trigger();
                await(challenge, Status.VALID, challenge::getError, Kind.REFUSED);
            }
            await(order, Status.READY, order::getError, Kind.REFUSED);
        } catch (AcmeException | RuntimeException failed) {
            throw open.failure(failed, Kind.REFUSED);
        }
    }

    /** Has the certificate issued for a new key. */
    public Issued finish(NodeName node) throws OrderException, InterruptedException {
        try {
            return new Issued(certificate(node), order.getJSON().contains("replaces"));
        } catch (AcmeException | GeneralSecurityException | RuntimeException failed) {
            throw open.failure(failed, Kind.LOST);
        }
    }

    private static Order create(AcmeSession open, Login login, CertificateDomains names, Optional<String> replaces)
            throws AcmeException {
        if (replaces.isEmpty()
                || open.session().resourceUrlOptional(Resource.RENEWAL_INFO).isEmpty()) {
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

    private void publishAnswers(ChallengeSolver answers) throws OrderException, InterruptedException {
        List<ChallengeSolver.Asked> asked = new ArrayList<>();
        for (Authorization authorization : order.getAuthorizations()) {
            if (authorization.getStatus() != Status.VALID) {
                String name = authorization.getIdentifier().getDomain();
                if (!names.names().contains(name) && !names.names().contains("*." + name)) {
                    throw refusal("the CA sent a challenge for a name that was not requested");
                }
                Challenge challenge = authorization
                        .<Challenge>findChallenge(answers.type())
                        .orElseThrow(() -> refusal("the CA offers no " + answers.type() + " for " + name));
                challenges.add(challenge);
                asked.add(new ChallengeSolver.Asked(
                        name, challenge instanceof Dns01Challenge dns ? dns.getDigest() : ""));
            }
        }
        answers.show(asked);
    }

    private static OrderException refusal(String reason) {
        return new OrderException(Kind.REFUSED, reason, "check certificates.directory", Duration.ZERO);
    }

    private CertificateWithKey certificate(NodeName node)
            throws AcmeException, GeneralSecurityException, OrderException, InterruptedException {
        KeyPair key = AcmeKeyPairs.fresh();
        byte[] request = SigningRequest.of(names.names(), key);
        order.execute(request);
        await(order, Status.VALID, order::getError, Kind.LOST);
        try {
            CertificateWithKey issued = CertificateWithKey.of(
                    order.getCertificate().getCertificateChain(), key.getPrivate(), CertificateOrigin.orderedBy(node));
            if (!issued.facts().names().equals(names)) {
                throw OrderException.lost("the CA issued a certificate for other names");
            }
            return issued;
        } catch (UnusableCertificateException unusable) {
            throw OrderException.lost("the CA issued an unusable certificate: " + unusable.getMessage());
        }
    }

    // This polls by itself, because acme4j's waiting compares the authority's clock with this node's and fails when
    // they differ.
    private void await(PollableResource resource, Status wanted, Supplier<Optional<Problem>> problem, Kind reached)
            throws AcmeException, OrderException, InterruptedException {
        Deadline end = Deadline.after(LONGEST_STEP);
        Duration pause = FIRST_PAUSE;
        while (resource.getStatus() != wanted) {
            if (resource.getStatus() == Status.INVALID) {
                throw problem.get()
                        .map(found -> AcmeErrorTranslator.refused(found, Kind.REFUSED, Duration.ZERO))
                        .orElseGet(() -> refusal("the CA refused and gave no reason"));
            } else if (end.hasPassed()) {
                String reason = "the CA was still processing the request after " + LONGEST_STEP.toSeconds() + " s";
                throw new OrderException(reached, reason, AcmeErrorTranslator.TRIED_AGAIN, Duration.ZERO);
            }
            Thread.sleep(pause);
            resource.fetch();
            pause = TimeMinMax.least(LONGEST_PAUSE, open.retryAfter().orElse(pause.multipliedBy(2)));
        }
    }
}
