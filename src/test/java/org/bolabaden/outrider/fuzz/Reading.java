package org.bolabaden.outrider.fuzz;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The result of parsing one input.
 *
 * @param accepted false if the parser refused the input by its return value instead of an exception
 * @param told lines that go into events, errors or API answers
 * @param files the proxy files rendered from the input
 */
public record Reading(boolean accepted, List<String> told, List<ProxyFile> files) {
    public Reading {
        told = List.copyOf(told);
        files = List.copyOf(files);
    }

    /** The input was accepted, without messages. */
    public static Reading taken() {
        return new Reading(true, List.of(), List.of());
    }

    /** The input was accepted or refused, without messages. */
    public static Reading of(boolean accepted) {
        return new Reading(accepted, List.of(), List.of());
    }

    /** The input was refused with these messages, without an exception. */
    public static Reading refused(Collection<String> told) {
        return new Reading(false, List.copyOf(told), List.of());
    }

    /** Returns a copy with these messages added. */
    public Reading telling(String... lines) {
        return telling(List.of(lines));
    }

    /** Returns a copy with these messages added. */
    public Reading telling(Collection<String> lines) {
        List<String> more = new ArrayList<>(told);
        more.addAll(lines);
        return new Reading(accepted, more, files);
    }

    /** Returns a copy with these proxy files. */
    public Reading with(List<ProxyFile> rendered) {
        return new Reading(accepted, told, rendered);
    }
}
