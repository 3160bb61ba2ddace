package org.bolabaden.outrider.core.health.sentinel.decision;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.bolabaden.outrider.core.health.sentinel.replies.Epoch;
import org.bolabaden.outrider.core.health.sentinel.replies.RedisRole;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;
import org.bolabaden.outrider.support.names.Endpoint;

/** Failover rules that each lack one rule: the model must catch every one. */
enum BrokenFailoverRules implements BiFunction<FailoverInput, Set<Endpoint>, FailoverDecision> {
    /** Believes an epoch before the one that was decided at. */
    WITHOUT_THE_EPOCH_RULE {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            LastPrimaryDecision lastDecision = input.lastDecision();
            return FailoverRules.decide(
                    standing(
                            input,
                            new LastPrimaryDecision(
                                    lastDecision.primary(), Epoch.ZERO, lastDecision.since(), false, "", Map.of())),
                    listed);
        }
    },
    /** Believes a single sentinel. */
    WITH_A_MAJORITY_OF_ONE {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            return FailoverRules.decide(sized(input, 1), listed);
        }
    },
    /** Counts only those that are heard. */
    WITH_A_MAJORITY_OF_THE_HEARD {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            return FailoverRules.decide(sized(input, input.voters().size()), listed);
        }
    },
    /** Counts every sentinel that it hears, member or not. */
    WITH_ANYBODY_A_MEMBER {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            SentinelQuorum quorum =
                    roster(input, input.heard().keySet(), input.quorum().size());
            return FailoverRules.decide(
                    FailoverInput.of(
                            new SentinelReports(input.heard(), Map.of(), input.roles(), quorum), input.lastDecision()),
                    listed);
        }
    },
    /** Takes every listed server for a master, without asking ROLE. */
    WITHOUT_ROLE {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            Map<Endpoint, LastRoleReplies.RoleReply> all = new HashMap<>();
            listed.forEach(one -> all.put(one, new LastRoleReplies.RoleReply(new RedisRole.Master(), input.now())));
            return FailoverRules.decide(roles(input, all), listed);
        }
    },
    /** Believes a response of ROLE for good. */
    WITH_STALE_ROLES {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            Map<Endpoint, LastRoleReplies.RoleReply> all = new HashMap<>();
            input.roles()
                    .replies()
                    .forEach((one, role) -> all.put(one, new LastRoleReplies.RoleReply(role.role(), input.now())));
            return FailoverRules.decide(roles(input, all), listed);
        }
    },
    /** Offers any listed server that reports the role master. */
    BY_ROLE_ALONE {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            return input.roles().replies().keySet().stream()
                    .filter(one -> listed.contains(one)
                            && input.saysMaster(one)
                            && !input.lastDecision().is(one))
                    .findFirst()
                    .<FailoverDecision>map(one ->
                            new FailoverDecision.Offer(one, input.lastDecision().epoch(), false, "it says so"))
                    .orElse(new FailoverDecision.Keep("nobody says so"));
        }
    },
    /** Follows a failover that one sentinel leads, without counting its votes. */
    WITHOUT_COUNTING_VOTES {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            return input.voters().stream()
                    .flatMap(sentinel -> sentinel.attempt().stream())
                    .filter(attempt ->
                            attempt.epoch().after(input.lastDecision().epoch()))
                    .flatMap(attempt -> attempt
                            .replica()
                            .filter(one -> listed.contains(one) && input.saysMaster(one))
                            .map(one -> new FailoverDecision.Offer(one, attempt.epoch(), true, "a sentinel leads it"))
                            .stream())
                    .findFirst()
                    .<FailoverDecision>map(offer -> offer)
                    .orElseGet(() -> FailoverRules.decide(input, listed));
        }
    },
    /** Never goes from one to another at one epoch: a failover that was voted for and given up never ends. */
    WITHOUT_SUCCESSION {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            FailoverDecision decision = FailoverRules.decide(input, listed);
            return decision instanceof FailoverDecision.Offer offer
                            && input.lastDecision().primary().isPresent()
                            && !offer.epoch().after(input.lastDecision().epoch())
                    ? new FailoverDecision.Keep("not later")
                    : decision;
        }
    },
    /** Never follows Sentinels whose epochs began again. */
    WITHOUT_PROMOTIONS_BY_HAND {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            FailoverDecision decision = FailoverRules.decide(input, listed);
            return decision.reason().contains("the former primary is gone")
                    ? new FailoverDecision.Keep("no")
                    : decision;
        }
    },
    /** Does not remember which servers were replaced. */
    WITHOUT_STALE_SERVERS {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            return FailoverRules.decide(standing(input, input.lastDecision().withoutStale(any -> true)), listed);
        }
    },
    /** Waits for ever for the sentinel that names the latest epoch. */
    WITHOUT_OUTLIERS {
        @Override
        public FailoverDecision apply(FailoverInput input, Set<Endpoint> listed) {
            Map<SentinelId, Sentinel> level = new HashMap<>(input.heard());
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
                    FailoverInput.of(
                            new SentinelReports(level, Map.of(), input.roles(), input.quorum()), input.lastDecision()),
                    listed);
        }
    };

    private static FailoverInput standing(FailoverInput input, LastPrimaryDecision lastDecision) {
        return FailoverInput.of(
                new SentinelReports(input.heard(), Map.of(), input.roles(), input.quorum()), lastDecision);
    }

    private static FailoverInput roles(FailoverInput input, Map<Endpoint, LastRoleReplies.RoleReply> responses) {
        LastRoleReplies roles = new LastRoleReplies(responses, input.roles().listening(), input.now());
        return FailoverInput.of(
                new SentinelReports(input.heard(), Map.of(), roles, input.quorum()), input.lastDecision());
    }

    private static FailoverInput sized(FailoverInput input, int size) {
        SentinelQuorum quorum = roster(input, input.quorum().members(), size);
        return FailoverInput.of(
                new SentinelReports(input.heard(), Map.of(), input.roles(), quorum), input.lastDecision());
    }

    private static SentinelQuorum roster(FailoverInput input, Set<SentinelId> members, int size) {
        SentinelQuorum quorum = input.quorum();
        return new SentinelQuorum(members, size, quorum.named(), quorum.reported(), quorum.places());
    }
}
