package org.bolabaden.outrider.core.report.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.peers.NodeReportJson;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The OpenAPI document describes each record as Jackson writes it, also the fields that no test's response happens to
 * have.
 */
@Tag("slow")
class OpenApiTypesTest {
    private final ObjectMapper jackson =
            new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
    private final JsonNode document = jackson.readTree(getClass().getResourceAsStream("/openapi/openapi.json"));

    OpenApiTypesTest() throws IOException {}

    @Test
    void everyRecordThatARouteReturnsHasItsNamesTypesAndWords() throws ClassNotFoundException {
        String home = getClass().getPackageName();
        int routes = 0;
        for (String file :
                new File("src/main/java", home.replace('.', '/')).list((_, name) -> name.endsWith("Resource.java"))) {
            for (Method method :
                    Class.forName(home + "." + file.replace(".java", "")).getMethods()) {
                if (method.getReturnType().isRecord() || method.getReturnType() == List.class) {
                    assertDescribes(
                            method.getName(), answerOf(method), jackson.constructType(method.getGenericReturnType()));
                    routes++;
                }
            }
        }
        assertThat(routes).isGreaterThan(15);
    }

    @Test
    void soHasTheReportForPeers() {
        assertDescribes("local", answerOf("get", NodeReportJson.PATH), jackson.constructType(NodeReportJson.class));
    }

    private JsonNode answerOf(Method method) {
        String verb = Stream.of(method.getAnnotations())
                .flatMap(one -> Stream.ofNullable(one.annotationType().getAnnotation(HttpMethod.class)))
                .findFirst()
                .orElseThrow()
                .value();
        String path = method.getDeclaringClass().getAnnotation(Path.class).value()
                + Optional.ofNullable(method.getAnnotation(Path.class))
                        .map(Path::value)
                        .orElse("");
        return answerOf(verb.toLowerCase(Locale.ROOT), path.replaceAll(":[^}]*", ""));
    }

    private JsonNode answerOf(String verb, String path) {
        return document.path("paths")
                .path(path)
                .path(verb)
                .path("responses")
                .findPath("application/json")
                .path("schema");
    }

    private void assertDescribes(String place, JsonNode written, JavaType type) {
        JsonNode schema =
                written.has("$ref") ? document.at(written.path("$ref").asText().substring(1)) : written;
        if (type.hasRawClass(Optional.class)) {
            assertDescribes(place, schema, type.containedType(0));
            return;
        }
        assertThat(schema.path("type").asText()).as(place).isEqualTo(jsonType(type));
        if (type.isContainerType()) {
            assertDescribes(
                    place + "[]",
                    schema.path(type.isMapLikeType() ? "additionalProperties" : "items"),
                    type.getContentType());
        } else if (type.hasRawClass(CauseKind.class)) {
            assertThat(schema.has("enum"))
                    .as("each release may add kinds of cause")
                    .isFalse();
        } else if (type.isEnumType()) {
            assertThat(schema.path("enum"))
                    .as(place)
                    .isEqualTo(jackson.valueToTree(type.getRawClass().getEnumConstants()));
        } else if (type.isRecordType()) {
            assertDescribesFields(
                    place,
                    schema,
                    jackson.getSerializationConfig().introspect(type).findProperties());
        }
    }

    private void assertDescribesFields(String place, JsonNode schema, List<BeanPropertyDefinition> fields) {
        assertThat(fields.stream().map(BeanPropertyDefinition::getName))
                .as(place)
                .containsExactlyInAnyOrderElementsOf(schema.path("properties")::fieldNames);
        for (BeanPropertyDefinition field : fields) {
            assertDescribes(
                    place + "." + field.getName(),
                    schema.path("properties").path(field.getName()),
                    field.getPrimaryType());
            boolean byQuarkus =
                    !JsonRecord.class.isAssignableFrom(field.getGetter().getDeclaringClass());
            if (byQuarkus && field.getInternalName().matches("(is|get).*")) {
                // Quarkus takes such an accessor for a getter, and would write "isolation" a second time as "olation".
                assertThat(field.getGetter().hasAnnotation(JsonProperty.class))
                        .as(place + "." + field.getName() + " has @JsonProperty")
                        .isTrue();
            }
            if (mayBeLeftOut(field)) {
                assertThat(schema.path("required").valueStream().map(JsonNode::asText))
                        .as(place)
                        .doesNotContain(field.getName());
            }
        }
    }

    private static boolean mayBeLeftOut(BeanPropertyDefinition field) {
        return field.getRawPrimaryType().getSimpleName().startsWith("Optional")
                || field.getGetter().hasAnnotation(JsonInclude.class)
                || field.getGetter().getAnnotated().getAnnotatedReturnType().isAnnotationPresent(Nullable.class);
    }

    private static String jsonType(JavaType type) {
        if (type.isRecordType() || type.isMapLikeType()) {
            return "object";
        }
        return switch (type.getRawClass().getSimpleName()) {
            case "int", "long", "Integer", "Long", "OptionalInt", "OptionalLong" -> "integer";
            case "double", "Double", "OptionalDouble" -> "number";
            case "boolean", "Boolean" -> "boolean";
            case "JsonNode" -> "";
            default -> type.isContainerType() ? "array" : "string";
        };
    }
}
