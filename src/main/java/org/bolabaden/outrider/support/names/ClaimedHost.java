package org.bolabaden.outrider.support.names;

/**
 * The host that a container claims by its labels: one name, or a pattern for names below one domain. Which of those
 * names a pattern takes is up to its router's rule.
 *
 * @param text as users, peers and stored files have it: {@code shop.example.org}, or {@code *.apps.example.org}
 */
public record ClaimedHost(String text) implements Comparable<ClaimedHost> {

    private static final String ANY = "*.";

    /** Returns the pattern for the names below that domain. */
    public static ClaimedHost below(String domain) {
        return new ClaimedHost(ANY + domain);
    }

    public boolean isPattern() {
        return text.startsWith(ANY);
    }

    /** Returns the name itself, or the domain of a pattern. */
    public String domain() {
        return isPattern() ? text.substring(ANY.length()) : text;
    }

    /** Returns true for a name with a domain, and for a pattern below such a name. */
    public boolean isFull() {
        String name = domain();
        return name.indexOf('.') > 0
                && HostName.isValid(name)
                && !HostName.isAddress(name)
                && Character.isLetterOrDigit(name.charAt(0));
    }

    /**
     * Returns true if that name is this one, or lies at any depth below this pattern. It may be a pattern too, and is
     * in lower case.
     */
    public boolean covers(String name) {
        return isPattern()
                ? name.regionMatches(name.length() - text.length() + 1, text, 1, text.length() - 1)
                : text.equals(name);
    }

    /**
     * Returns a usual name of this host, which is also that of its service: {@code wildcard.apps.example.org} for a
     * pattern.
     */
    public String sample() {
        return isPattern() ? "wildcard." + domain() : text;
    }

    /** Returns the key of its entry in services.yaml. YAML would take a bare star for an alias. */
    public String yamlKey() {
        return isPattern() ? '"' + text + '"' : text;
    }

    @Override
    public int compareTo(ClaimedHost other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
