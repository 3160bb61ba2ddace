package org.bolabaden.outrider.cli.importing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.cli.importing.draft.ImportedServiceDraft;
import org.bolabaden.outrider.core.config.HostPathRoute;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * Decides whether the import of a haproxy.cfg said a difference. A comment counts only for the kind of difference that
 * it names.
 */
record HaproxyComments(ImportedRegistry imported) {
    private static final Pattern ALSO_GETS =
            Pattern.compile("# this service now also gets (the hosts )?(\\S+); in haproxy[.]cfg.*");

    boolean say(HaproxyRequest request, Seen original, Seen ours) {
        Optional<Service> service =
                request.tcp() ? takingStream(request.request().host()) : imported.taking(request.request());
        if (service.isEmpty()) {
            String named = original.isServed()
                    ? "\\b" + original.details().get("container") + "\\b|left out: line"
                    : "answer these requests itself|left out: line";
            return imported.leftOut().stream().anyMatch(Pattern.compile(named).asPredicate());
        }
        List<String> notes = imported.notesOf(service.get());
        boolean closed = service.get().site().access().allowed().equals(List.of(ImportedServiceDraft.NO_CLIENT));
        return notes.stream().anyMatch(note -> closed || names(note, request.request(), original, ours));
    }

    private static boolean names(String note, ClientRequest request, Seen original, Seen ours) {
        Matcher also = ALSO_GETS.matcher(note);
        if (also.matches()) {
            String asked = also.group(1) == null ? request.path().replaceFirst("\\?.*", "") : request.host();
            return asked.matches("(?i)" + also.group(2).replace(".", "[.]").replace("*", ".*"));
        }
        return (note.contains("plain HTTP is now redirected to HTTPS")
                        && !request.tls()
                        && ours.kind() == Seen.Kind.REDIRECTED)
                || (note.contains("matches only some source addresses") && !ours.isServed())
                || (note.contains(" appended a value to the header X-Role")
                        && withoutRole(original).equals(withoutRole(ours)));
    }

    private static Map<String, String> withoutRole(Seen seen) {
        Map<String, String> details = new TreeMap<>(seen.details());
        details.remove("request x-role");
        return details;
    }

    private Optional<Service> takingStream(String name) {
        List<Service> streams = imported.registry().services().values().stream()
                .filter(service -> service.port().isPresent())
                .toList();
        return HostPathRoute.find(streams, name)
                .or(() -> streams.stream()
                        .filter(service -> service.hosts().isEmpty())
                        .findFirst());
    }
}
