package org.bolabaden.outrider.core.haproxy.cfg;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.cfg.ProxySection.Line;

/**
 * Converts {@code option httpchk} and its {@code http-check} lines, if they are one request and one expectation. Pure.
 */
record HttpCheckConverter(HealthCheckYamlBuilder builder) {
    void convert(Line option, List<Line> steps, boolean http) {
        if (!http) {
            check().put("type", "http");
        }
        request(option);
        Set<String> done = new HashSet<>();
        for (Line step : steps) {
            boolean understood = done.add(step.word(1))
                    && switch (step.word(1)) {
                        case "send" -> send(step);
                        case "expect" -> expect(step);
                        default -> step.text().matches("http-check (connect( default)?|comment .*|send-state)");
                    };
            if (!understood) {
                builder.close(step.toString());
            }
        }
    }

    private ObjectNode check() {
        return builder.mapping("check");
    }

    /**
     * Converts the request of {@code option httpchk}. Old files put headers after the version:
     * {@code HTTP/1.1\r\nHost:\ www}.
     */
    private void request(Line option) {
        boolean pathAlone = option.words().size() <= 3;
        String path = option.word(pathAlone ? 2 : 3);
        check().put("path", path.isEmpty() ? "/" : path);
        method(pathAlone ? "OPTIONS" : option.word(2));
        option.word(4).lines().skip(1).forEach(header -> {
            String[] parts = header.split(":", 2);
            if (parts.length < 2 || !header(parts[0], parts[1].strip())) {
                builder.close(option.toString());
            }
        });
        if (option.words().size() > 5 || path.contains("$")) {
            builder.close(option.toString());
        }
    }

    private void method(String method) {
        if (method.equals("GET")) {
            check().remove("method");
        } else {
            check().put("method", method);
        }
    }

    private boolean send(Line step) {
        boolean understood = !step.text().contains("$");
        for (int at = 2;
                understood && at < step.words().size();
                at += step.word(at).equals("hdr") ? 3 : 2) {
            String value = step.word(at + 1);
            switch (step.word(at)) {
                case "meth" -> method(value);
                case "uri" -> check().put("path", value);
                case "hdr" -> understood = header(value, step.word(at + 2));
                default -> understood = step.word(at).matches("ver|comment");
            }
        }
        return understood;
    }

    private boolean header(String name, String value) {
        if (value.contains("%") || value.contains("$")) {
            return false;
        }
        if (name.equalsIgnoreCase("host")) {
            check().put("host", value);
        } else if (HealthCheckYamlBuilder.maybeSecret(name)) {
            builder.note("add " + name + " to check.headers by hand: its value may be a secret, so it was not copied");
        } else if (!name.equalsIgnoreCase("connection")) {
            check().withObjectProperty("headers").put(name, value);
        }
        return true;
    }

    private boolean expect(Line step) {
        if (step.words().size() != 4
                || !step.word(2).matches("status|string")
                || step.word(3).contains("$")) {
            return false;
        }
        ObjectNode expect = check().withObjectProperty("expect");
        if (step.word(2).equals("string")) {
            // With "expect string" HAProxy does not look at the status.
            expect.put("status", "200-599").put("body", step.word(3));
        } else if (step.word(3).contains(",")) {
            Stream.of(step.word(3).split(",")).forEach(expect.putArray("status")::add);
        } else {
            expect.put("status", step.word(3));
        }
        return true;
    }
}
