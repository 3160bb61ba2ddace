package org.bolabaden.outrider.blackbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Compares a response with an OpenAPI document. Unlike a client, it also objects to a field that the document does not
 * name.
 */
final class OpenApiDocument {
    /**
     * The server refuses a malformed, oversized or unacceptable request before any code of ours can give the response a
     * body.
     */
    private static final Set<Integer> MAY_BE_EMPTY = Set.of(400, 406, 413, 414, 431);

    private static final int MAX_NAMED = 10;

    private record Route(Pattern path, JsonNode methods) {}

    private final JsonNode document;
    private final List<Route> routes;
    private final SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private final Map<JsonNode, Schema> compiled = new ConcurrentHashMap<>();

    OpenApiDocument(JsonNode original) {
        document = original.deepCopy();
        forbidOtherFields(document);
        routes = document.path("paths")
                .propertyStream()
                .sorted(Comparator.comparing(path -> path.getKey().contains("{")))
                .map(path ->
                        new Route(Pattern.compile(path.getKey().replaceAll("\\{\\w+}", ".+") + "/?"), path.getValue()))
                .toList();
    }

    private static void forbidOtherFields(JsonNode json) {
        json.forEach(OpenApiDocument::forbidOtherFields);
        if (json instanceof ObjectNode schema && schema.has("properties")) {
            schema.put("additionalProperties", false);
        }
    }

    /**
     * Returns what the document gets wrong about this answer. The page and the errors of unknown routes are not its
     * subject.
     */
    List<String> mismatches(String method, String target, Sidecar.Response response) {
        String path = target.replaceFirst("\\?.*", "");
        Optional<JsonNode> operation = routes.stream()
                .filter(route -> route.path.matcher(path).matches())
                .findFirst()
                .map(route -> route.methods.get(method.toLowerCase(Locale.ROOT)));
        if (operation.isPresent()) {
            return ofOperation(operation.get().path("responses"), response);
        }
        boolean served = path.startsWith("/api/") && response.status() < 400 && !method.matches("HEAD|OPTIONS");
        return served ? List.of("the route is not listed") : List.of();
    }

    private List<String> ofOperation(JsonNode responses, Sidecar.Response reply) {
        String status = String.valueOf(reply.status());
        JsonNode response = responses.path(responses.has(status) ? status : status.charAt(0) + "XX");
        if (response.isMissingNode()) {
            return List.of("the status is not listed");
        }
        JsonNode content = (response.has("$ref")
                        ? document.at(response.path("$ref").asText().substring(1))
                        : response)
                .path("content");
        if (reply.body().isEmpty() && (content.isEmpty() || MAY_BE_EMPTY.contains(reply.status()))) {
            return List.of();
        }
        String type = withoutParameters(Objects.requireNonNullElse(reply.type(), ""));
        return content.propertyStream()
                .filter(listed -> withoutParameters(listed.getKey()).equals(type))
                .findFirst()
                .map(listed -> ofBody(listed.getValue().path("schema"), type, reply.body()))
                .orElse(List.of("the media type '" + type + "' is not listed"));
    }

    private static String withoutParameters(String type) {
        return type.split(";", 2)[0].strip();
    }

    private List<String> ofBody(JsonNode schema, String type, String body) {
        if (!type.endsWith("json")) {
            return schema.path("type").asText().equals("string") ? List.of() : List.of("text is declared as " + schema);
        }
        if (schema.isEmpty()) {
            return List.of("the body is not described");
        }
        return compiled.computeIfAbsent(schema, this::compile).validate(body, InputFormat.JSON).stream()
                .map(Object::toString)
                .limit(MAX_NAMED)
                .toList();
    }

    private Schema compile(JsonNode schema) {
        ObjectNode whole = schema.deepCopy();
        whole.set("$defs", document.at("/components/schemas"));
        return registry.getSchema(whole.toString().replace("#/components/schemas/", "#/$defs/"));
    }
}
