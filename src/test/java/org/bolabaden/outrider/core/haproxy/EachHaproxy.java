package org.bolabaden.outrider.core.haproxy;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a test with the oldest HAProxy and with the installer's. {@code .ci/versions} runs it with the others. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Tag("haproxy")
@ParameterizedTest
@MethodSource("org.bolabaden.outrider.core.haproxy.HaproxyVersion#chosen")
public @interface EachHaproxy {}
