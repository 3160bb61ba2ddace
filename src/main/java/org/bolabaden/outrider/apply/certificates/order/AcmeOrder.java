package org.bolabaden.outrider.apply.certificates.order;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bolabaden.outrider.apply.certificates.KeyedCertificate;
import org.bolabaden.outrider.apply.certificates.order.OrderException.Kind;
import org.bolabaden.outrider.config.registry.NodeName;
import org.bolabaden.outrider.fleet.certificates.CertificateOrigin;
import org.bolabaden.outrider.fleet.certificates.NameSet;
import org.bolabaden.outrider.fleet.certificates.UnusableCertificateException;
import org.bolabaden.outrider.support.time.Deadline;
import org.shredzone.acme4j.AccountBuilder;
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

/** Takes one order from the account through the challenges to the certificate. */
final class AcmeOrder {
    private static final Duration LONGEST_STEP = Duration.ofSeconds(90);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

    private final AcmeSession open;
    private final NameSet names;
    private Kind reached = Kind.LOCAL;

    /**
     * The result of an order.
     *
     * @param replaces whether the authority accepted the certificate as the successor of another
     */
    record Issued(KeyedCertificate certificate, boolean replaces) {}

    AcmeOrder(AcmeSession open, NameSet names) {
        this.open = open;
        this.names = names;
    }

    /** Returns the kind of failure that would apply at the order's current step. */
    Kind reached() {
        return reached;
    }

    Issued complete(String email, KeyPair account, Optional<String> replaces, ChallengeAnswers answers, NodeName node)
            throws AcmeException, GeneralSecurityException, OrderException, InterruptedException {
        // For a key that it already knows, the authority returns the existing account.
        Login login = new AccountBuilder()
                .addEmail(email)
                .agreeToTermsOfService()
                .useKeyPair(account)
                .createLogin(open.session());
        Order order = create(login, replaces);
        List<Challenge> challenges = publishAnswers(order, answers);
        reached = Kind.REFUSED;
        for (Challenge challenge : challenges) {
            challenge.trigger();
            await(challenge, Status.VALID, challenge::getError);
        }
        await(order, Status.READY, order::getError);
        return new Issued(finish(order, node), order.getJSON().contains("replaces"));
    }

    private Order create(Login login, Optional<String> replaces) throws AcmeException {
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

    /** Publishes the answers to the order's open challenges, and returns those challenges. */
    private List<Challenge> publishAnswers(Order order, ChallengeAnswers answers)
            throws OrderException, InterruptedException {
        List<Challenge> challenges = new ArrayList<>();
        List<ChallengeAnswers.Asked> asked = new ArrayList<>();
        for (Authorization authorization : order.getAuthorizations()) {
            if (authorization.getStatus() != Status.VALID) {
                String name = authorization.getIdentifier().getDomain();
                if (!names.names().contains(name) && !names.names().contains("*." + name)) {
                    throw refusal("the authority asks about a name that was not ordered");
                }
                Challenge challenge = authorization
                        .<Challenge>findChallenge(answers.type())
                        .orElseThrow(() -> refusal("the authority offers no " + answers.type() + " for " + name));
                challenges.add(challenge);
                asked.add(new ChallengeAnswers.Asked(
                        name, challenge instanceof Dns01Challenge dns ? dns.getDigest() : ""));
            }
        }
        answers.show(asked);
        return challenges;
    }

    private static OrderException refusal(String reason) {
        return new OrderException(Kind.REFUSED, reason, "check certificates.directory", Duration.ZERO);
    }

    private KeyedCertificate finish(Order order, NodeName node)
            throws AcmeException, GeneralSecurityException, OrderException, InterruptedException {
        KeyPair key = OrderKeys.fresh();
        byte[] request = SigningRequest.of(names.names(), key);
        reached = Kind.LOST;
        order.execute(request);
        await(order, Status.VALID, order::getError);
        try {
            KeyedCertificate issued = KeyedCertificate.of(
                    order.getCertificate().getCertificateChain(), key.getPrivate(), CertificateOrigin.orderedBy(node));
            if (!issued.facts().names().equals(names)) {
                throw OrderException.lost("the authority issued a certificate for other names");
            }
            return issued;
        } catch (UnusableCertificateException unusable) {
            throw OrderException.lost("the authority issued what cannot be served: " + unusable.getMessage());
        }
    }

    // This polls by itself, because acme4j's waiting compares the authority's clock with this node's and fails when
    // they differ.
    private void await(PollableResource resource, Status wanted, Supplier<Optional<Problem>> problem)
            throws AcmeException, OrderException, InterruptedException {
        Deadline end = Deadline.after(LONGEST_STEP);
        Duration pause = FIRST_PAUSE;
        while (resource.getStatus() != wanted) {
            if (resource.getStatus() == Status.INVALID) {
                throw problem.get()
                        .map(found -> AcmeFailures.refused(found, Kind.REFUSED, Duration.ZERO))
                        .orElseGet(() -> refusal("the authority refused and gave no reason"));
            } else if (end.hasPassed()) {
                String reason = "the authority did not decide within " + LONGEST_STEP.toSeconds() + " s";
                throw new OrderException(reached, reason, AcmeFailures.TRIED_AGAIN, Duration.ZERO);
            }
            Thread.sleep(pause);
            resource.fetch();
            pause = Times.least(LONGEST_PAUSE, open.retryAfter().orElse(pause.multipliedBy(2)));
        }
    }
}
