package org.bolabaden.outrider.health.sentinel.decision;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.bolabaden.outrider.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;

/** Failover rules that each lack one rule: the model must catch every one. */
enum BrokenElection implements BiFunction<FailoverInput, Set<Endpoint>, FailoverDecision> {
    /** Believes an epoch before the one that was decided at. */
    WITHOUT_THE_EPOCH_RULE {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            LastPrimaryDecision lastDecision = now.lastDecision();
            return FailoverRules.decide(
                    standing(
                            now,
                            new LastPrimaryDecision(
                                    lastDecision.primary(), Epoch.ZERO, lastDecision.since(), false, "", Map.of())),
                    listed);
        }
    },
    /** Believes a single sentinel. */
    WITH_A_MAJORITY_OF_ONE {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            return FailoverRules.decide(sized(now, 1), listed);
        }
    },
    /** Counts only those that are heard. */
    WITH_A_MAJORITY_OF_THE_HEARD {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            return FailoverRules.decide(sized(now, now.voices().size()), listed);
        }
    },
    /** Counts every sentinel that it hears, member or not. */
    WITH_ANYBODY_A_MEMBER {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            SentinelQuorum quorum =
                    roster(now, now.heard().keySet(), now.quorum().size());
            return FailoverRules.decide(
                    new FailoverInput(quorum, now.heard(), now.roles(), now.lastDecision(), now.now()), listed);
        }
    },
    /** Takes every listed server for a master, without asking ROLE. */
    WITHOUT_ROLE {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            Map<Endpoint, LastRoleReplies.Answer> all = new HashMap<>();
            listed.forEach(one -> all.put(one, new LastRoleReplies.Answer(new RedisRole.Master(), now.now())));
            return FailoverRules.decide(roles(now, all), listed);
        }
    },
    /** Believes a response of ROLE for good. */
    WITH_STALE_ROLES {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            Map<Endpoint, LastRoleReplies.Answer> all = new HashMap<>();
            now.roles()
                    .responses()
                    .forEach((one, role) -> all.put(one, new LastRoleReplies.Answer(role.role(), now.now())));
            return FailoverRules.decide(roles(now, all), listed);
        }
    },
    /** Offers any listed server that reports the role master. */
    BY_ROLE_ALONE {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            return now.roles().responses().keySet().stream()
                    .filter(one -> listed.contains(one)
                            && now.saysMaster(one)
                            && !now.lastDecision().is(one))
                    .findFirst()
                    .<FailoverDecision>map(one ->
                            new FailoverDecision.Offer(one, now.lastDecision().epoch(), false, "it says so"))
                    .orElse(new FailoverDecision.Keep("nobody says so"));
        }
    },
    /** Follows a failover that one sentinel leads, without counting its votes. */
    WITHOUT_COUNTING_VOTES {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            return now.voices().stream()
                    .flatMap(voice -> voice.attempt().stream())
                    .filter(attempt -> attempt.epoch().after(now.lastDecision().epoch()))
                    .flatMap(attempt -> attempt
                            .replica()
                            .filter(one -> listed.contains(one) && now.saysMaster(one))
                            .map(one -> new FailoverDecision.Offer(one, attempt.epoch(), true, "a sentinel leads it"))
                            .stream())
                    .findFirst()
                    .<FailoverDecision>map(offer -> offer)
                    .orElseGet(() -> FailoverRules.decide(now, listed));
        }
    },
    /** Never goes from one to another at one epoch: a failover that was voted for and given up never ends. */
    WITHOUT_SUCCESSION {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            FailoverDecision ruling = FailoverRules.decide(now, listed);
            return ruling instanceof FailoverDecision.Offer offer
                            && now.lastDecision().primary().isPresent()
                            && !offer.epoch().after(now.lastDecision().epoch())
                    ? new FailoverDecision.Keep("not later")
                    : ruling;
        }
    },
    /** Never follows Sentinels whose epochs began again. */
    WITHOUT_PROMOTIONS_BY_HAND {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            FailoverDecision ruling = FailoverRules.decide(now, listed);
            return ruling.reason().contains("the former primary is gone") ? new FailoverDecision.Keep("no") : ruling;
        }
    },
    /** Does not remember which servers were replaced. */
    WITHOUT_STALE_SERVERS {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            return FailoverRules.decide(standing(now, now.lastDecision().withoutStale(any -> true)), listed);
        }
    },
    /** Waits for ever for the sentinel that names the latest epoch. */
    WITHOUT_OUTLIERS {
        @Override
        public FailoverDecision apply(FailoverInput now, Set<Endpoint> listed) {
            Map<SentinelId, Sentinel> level = new HashMap<>(now.heard());
            level.replaceAll((id, one) -> new Sentinel(
                    one.address(),
                    one.others(),
                    one.reply(),
                    one.since(),
                    Optional.empty(),
                    one.clock(),
                    one.votes(),
                    one.attempt(),
                    one.tilt()));
            return FailoverRules.decide(
                    new FailoverInput(now.quorum(), level, now.roles(), now.lastDecision(), now.now()), listed);
        }
    };

    private static FailoverInput standing(FailoverInput now, LastPrimaryDecision lastDecision) {
        return new FailoverInput(now.quorum(), now.heard(), now.roles(), lastDecision, now.now());
    }

    private static FailoverInput roles(FailoverInput now, Map<Endpoint, LastRoleReplies.Answer> responses) {
        LastRoleReplies roles = new LastRoleReplies(responses, now.roles().listening(), now.now());
        return new FailoverInput(now.quorum(), now.heard(), roles, now.lastDecision(), now.now());
    }

    private static FailoverInput sized(FailoverInput now, int size) {
        SentinelQuorum quorum = roster(now, now.quorum().members(), size);
        return new FailoverInput(quorum, now.heard(), now.roles(), now.lastDecision(), now.now());
    }

    private static SentinelQuorum roster(FailoverInput now, Set<SentinelId> members, int size) {
        SentinelQuorum quorum = now.quorum();
        return new SentinelQuorum(members, size, quorum.named(), quorum.reported(), quorum.places());
    }
}
