package org.bolabaden.outrider.alone;

/**
 * What all backends of a round have in common.
 *
 * @param errors false if servers are only slow, since a bug that errors provoke can hide all others in its round
 * @param fixedServers true if services.yaml lists the servers, so that the operator adds and moves none
 * @param stickRules false if the file has no {@code stick} or {@code use-server} rule. Unless Outrider is sure of the
 *     file, one stick table makes it watch all backends.
 */
record Theme(boolean errors, boolean fixedServers, File file, boolean stickRules) {
    /** How well Outrider can know haproxy.cfg. */
    enum File {
        PLAIN,
        CONDITIONAL,
        UNREADABLE
    }

    static Theme draw(Dice dice, boolean fixedServers) {
        boolean errors = dice.percent(80);
        File file = dice.percent(80) ? File.PLAIN : dice.oneOf(File.CONDITIONAL, File.UNREADABLE);
        return new Theme(errors, fixedServers, file, file == File.PLAIN || dice.percent(40));
    }

    boolean allows(CheckForm form) {
        return form != CheckForm.CONDITIONAL || file == File.CONDITIONAL;
    }

    boolean allows(Affinity affinity) {
        return stickRules || (affinity.kind != Affinity.Kind.TABLE && affinity != Affinity.USE_SERVER);
    }
}
