package org.bolabaden.outrider.damage;

/** What was seen between two times of the nano clock. */
record Sample<T>(long asked, long answered, T value) {}
