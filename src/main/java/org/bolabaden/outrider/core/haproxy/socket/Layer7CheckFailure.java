package org.bolabaden.outrider.core.haproxy.socket;

import java.util.Optional;
import org.bolabaden.outrider.core.config.RoleChecks;

/**
 * What HAProxy tells of a check that has failed at layer 7. Its text is not kept, since it may repeat a server's
 * response.
 *
 * @param code the server's status code; 0 if there is none
 * @param inScript whether a step of {@code tcp-check} has failed
 * @param expectedRole whether that step expected a role, as in {@code expect string role:master}
 * @param expectedAnything whether that step expected bytes or a pattern, which may stand for a role
 * @param vague true if the step is unknown, because HAProxy clears its text while the next check runs
 */
public record Layer7CheckFailure(
        int code, boolean inScript, boolean expectedRole, boolean expectedAnything, boolean vague) {
    static Optional<Layer7CheckFailure> of(ResponseTableCursor row) {
        String status = row.text("check_status");
        if (!status.contains("L7") || status.contains("OK")) {
            return Optional.empty();
        }
        String text = row.text("last_chk");
        boolean inScript = text.contains("tcp-check") || text.contains("TCPCHK");
        return Optional.of(new Layer7CheckFailure(
                (int) row.number("check_code"),
                inScript,
                inScript && RoleChecks.namesRole(text),
                inScript && (text.contains("(expect regex") || text.contains("(expect binary")),
                text.isBlank() && status.startsWith("*") && !status.contains("STS")));
    }
}
