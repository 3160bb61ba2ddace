package org.bolabaden.outrider.support.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.ProductClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The native executable can bind every {@link JsonRecord}, which no test on the JVM would notice otherwise. */
@Tag("untimed")
class JsonRecordRegistrationTest {
    private static final JavaClasses PRODUCT = ProductClasses.ALL;

    // The mapper binds these types without reflection.
    private static final Set<Class<?>> BUILT_IN = Set.of(
            String.class,
            Boolean.class,
            Integer.class,
            Long.class,
            boolean.class,
            int.class,
            long.class,
            double.class,
            Instant.class,
            JsonNode.class);
    private static final Set<Type> CONTAINERS = Set.of(List.class, Map.class, Optional.class);

    @Test
    void everyTypeThatARecordHoldsIsRegisteredForReflection() {
        assertThat(bound()).hasSizeGreaterThan(20).allMatch(type -> type.isRecord() || type.isEnum());
        assertThat(registered()).containsAll(bound());
    }

    @Test
    void theKeysOfARecordAreItsComponentsAndNoOtherMethod() {
        for (Class<?> type : bound().stream().filter(Class::isRecord).toList()) {
            assertThat(JsonRecordObjectMapper.MAPPER
                            .getSerializationConfig()
                            .introspect(JsonRecordObjectMapper.MAPPER.constructType(type))
                            .findProperties())
                    .as(type.getName())
                    .extracting(BeanPropertyDefinition::getInternalName)
                    .containsExactlyElementsOf(Stream.of(type.getRecordComponents())
                            .map(RecordComponent::getName)
                            .toList());
        }
    }

    @Test
    void noOtherClassHasAMapperOfItsOwn() {
        // The commands bind the API's records, a check's body is parsed within limits of its own, and Traefik's files
        // may be TOML.
        assertThat(PRODUCT.stream()
                        .filter(type -> type.getAccessesFromSelf().stream()
                                .anyMatch(access -> access.getTargetOwner().isAssignableTo(ObjectMapper.class)
                                        && access.getName().matches("<init>|builder")))
                        .map(type -> type.getName().replaceFirst("[$].*", "").replaceFirst(".*[.]", "")))
                .containsOnly("JsonRecordObjectMapper", "ApiJsonMapper", "BodyMatcher", "FileConfigParser");
    }

    private static Set<Class<?>> bound() {
        Set<Class<?>> found = new HashSet<>();
        PRODUCT.stream()
                .filter(type -> type.isAssignableTo(JsonRecord.class) && !type.isInterface())
                .forEach(type -> collect(type.reflect(), found));
        return found;
    }

    private static void collect(Type type, Set<Class<?>> found) {
        if (type instanceof ParameterizedType container) {
            assertThat(CONTAINERS).contains(container.getRawType());
            Stream.of(container.getActualTypeArguments()).forEach(held -> collect(held, found));
        } else if (!(type instanceof Class<?> plain)) {
            throw new AssertionError("the class of " + type + " is not known");
        } else if (!BUILT_IN.contains(plain) && found.add(plain) && plain.isRecord()) {
            Stream.of(plain.getRecordComponents()).forEach(component -> collect(component.getGenericType(), found));
        }
    }

    /**
     * Follows Quarkus: an annotation registers its targets, or else its own class, and then the classes nested in them.
     */
    private static Set<Class<?>> registered() {
        Set<Class<?>> found = new HashSet<>();
        for (JavaClass type : PRODUCT) {
            type.tryGetAnnotationOfType(RegisterForReflection.class)
                    .filter(how -> how.methods() && how.fields() && how.classNames().length == 0)
                    .ifPresent(how -> (how.targets().length > 0
                                    ? List.of(how.targets())
                                    : List.<Class<?>>of(type.reflect()))
                            .forEach(target -> register(target, !how.ignoreNested(), found)));
        }
        return found;
    }

    private static void register(Class<?> type, boolean withNested, Set<Class<?>> found) {
        found.add(type);
        if (withNested) {
            Stream.of(type.getDeclaredClasses()).forEach(nested -> register(nested, true, found));
        }
    }
}
