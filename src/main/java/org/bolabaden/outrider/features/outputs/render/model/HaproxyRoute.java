package org.bolabaden.outrider.features.outputs.render.model;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.support.files.ProxyConfigQuoting;

/** Requests or connections that a frontend of HAProxy sends to a service. */
@RegisterForReflection
public record HaproxyRoute(ServiceModel service, SiteModel.Claim claim) {
    /**
     * Returns the routes of these services in the order in which HAProxy tries them, which {@link HostPathRoute}
     * defines.
     */
    static Stream<HaproxyRoute> of(List<ServiceModel> services) {
        return services.stream()
                .flatMap(service -> service.site().claims().stream().map(claim -> new HaproxyRoute(service, claim)))
                .sorted(Comparator.comparing((HaproxyRoute route) -> route.claim.pattern(), HostPattern.CLOSEST_FIRST)
                        .thenComparingInt(route -> -route.claim.path().length()));
    }

    /** The ACL condition that matches this route's HTTP requests. */
    public String condition() {
        return "{ var(txn.host) " + claim.match() + " }"
                + (claim.path().isEmpty() ? "" : " { var(txn.path) " + path() + " }");
    }

    private String path() {
        return HostPathRoute.isExact(claim.path())
                ? "-m reg "
                        + ProxyConfigQuoting.haproxy(
                                "^" + ProxyConfigQuoting.regex(HostPathRoute.stem(claim.path())) + "/+$")
                : "-m beg " + claim.path() + "/";
    }

    /**
     * The ACL condition for requests that spell this route's path in another case, which many backends read as the same
     * path; empty if the path has no access control.
     */
    public String disguised() {
        return claim.guarded() && !claim.path().isEmpty()
                ? "{ var(txn.host) " + claim.match() + " } { var(txn.path) -i " + path() + " } !{ var(txn.path) "
                        + path() + " }"
                : "";
    }
}
