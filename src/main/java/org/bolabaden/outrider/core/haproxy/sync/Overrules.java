package org.bolabaden.outrider.core.haproxy.sync;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.haproxy.desired.DesiredState;
import org.bolabaden.outrider.core.haproxy.desired.UserHaproxyConfig;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/**
 * The operator's commands after which a server's whole backend is left alone. Immutable.
 *
 * @param readmittedAt when the ejected server was set up, although its errors will go on
 * @param first where a listed server and its check went at first
 * @param moved whether they go elsewhere now. Our check still goes where services.yaml says, and proves nothing
 */
record Overrules(OptionalLong readmittedAt, Optional<Target> first, boolean moved) {
    static final Overrules NONE = new Overrules(OptionalLong.empty(), Optional.empty(), false);

    private static final long AFTER_EJECTION = Duration.ofMinutes(10).toNanos();

    /** Where a server and its check go, and the backend of services.yaml that it stands for. */
    record Target(BackendId listed, List<Object> endpoints) {}

    Overrules at(long nanos) {
        return readmittedAt.isPresent() && nanos - readmittedAt.getAsLong() > AFTER_EJECTION
                ? new Overrules(OptionalLong.empty(), first, moved)
                : this;
    }

    Overrules readmitted(long nanos) {
        return new Overrules(OptionalLong.of(nanos), first, moved);
    }

    Overrules following(DesiredState.Server server, ServerState now, UserHaproxyConfig files) {
        if (server.followed() || now.fromSrvRecord()) {
            return this;
        }
        Target target = new Target(
                server.backend(),
                List.of(
                        now.address().filter(_ -> !files.mayResolve(now)),
                        now.fqdn(),
                        now.port(),
                        now.checkAddress(),
                        now.checkPort()));
        Target known = first.filter(one -> one.listed.equals(target.listed)).orElse(target);
        return new Overrules(readmittedAt, Optional.of(known), !known.equals(target));
    }

    Overrules movedByUs() {
        return new Overrules(readmittedAt, Optional.empty(), moved);
    }

    /** A reload undoes the commands, but a new address may come back from a {@code server-state-file}. */
    Overrules inNewWorker() {
        return new Overrules(OptionalLong.empty(), first.filter(_ -> moved), moved);
    }

    /** Returns what the operator has done; empty if the backend need not be left alone. */
    Optional<String> description(ServerRef server) {
        if (moved) {
            return Optional.of("has given " + server + " another address or port");
        }
        return readmittedAt.isPresent()
                ? Optional.of("has set the ejected " + server + " up in the last ten minutes")
                : Optional.empty();
    }
}
