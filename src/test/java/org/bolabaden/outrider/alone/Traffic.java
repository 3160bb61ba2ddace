package org.bolabaden.outrider.alone;

/**
 * The requests of one backend's clients. Some are for pages that are missing or broken at every server.
 *
 * @param rate requests a second
 * @param burstAt from this request on, a client asks eight times in a row for a broken page; negative if none does
 * @param cartPercent the share of one user, whose only page is a broken cart
 */
record Traffic(
        long seed, int rate, int missingPercent, int brokenPercent, int burstAt, int cartPercent, RateLimit limit) {
    static final int USERS_WITH_SESSIONS = 12;

    enum Page {
        USUAL,
        /** Every server holds it for three seconds. */
        POLL,
        MISSING,
        BROKEN,
        CART
    }

    record PageRequest(int user, Page page) {
        boolean isBroken() {
            return page == Page.BROKEN || page == Page.CART;
        }
    }

    static Traffic draw(Dice dice, DrawnBackend backend, boolean errors) {
        boolean sessions = backend.affinity().hasSessions();
        int rate = !backend.http() ? 3 : sessions ? dice.oneOf(4, 8) : dice.oneOf(1, 4, 4, 12, 12);
        return new Traffic(
                dice.below(1_000_000),
                rate,
                dice.oneOf(0, 3, 15),
                errors ? dice.oneOf(0, 0, 1, 4) : 0,
                errors && dice.percent(25) ? dice.below(rate * Story.END) : -1,
                errors && backend.http() && dice.percent(sessions ? 50 : 5) ? dice.oneOf(20, 45) : 0,
                RateLimit.draw(dice, backend, rate));
    }

    /** Long polls matter most under {@code leastconn}. A user with a session, or a queue, would only wait for them. */
    boolean hasLongPolls(DrawnBackend backend) {
        return backend.canBeWeighted()
                && !limit.exists()
                && seed % (backend.balance().equals("leastconn") ? 2 : 8) == 0;
    }

    /** The cart is broken from the first episode to the last. */
    PageRequest pageRequest(int number, DrawnBackend backend) {
        Dice dice = new Dice(seed * 100_000 + number);
        if (number > rate * Story.BEGIN && number < rate * Story.END && dice.percent(cartPercent)) {
            return new PageRequest(0, Page.CART);
        }
        boolean burst = burstAt >= 0 && number >= burstAt && number < burstAt + 8;
        Page page = burst || dice.percent(brokenPercent)
                ? Page.BROKEN
                : dice.percent(missingPercent) ? Page.MISSING : Page.USUAL;
        int user = 1 + dice.below(backend.affinity().hasSessions() ? USERS_WITH_SESSIONS : 1000);
        return new PageRequest(
                user, page == Page.USUAL && hasLongPolls(backend) && dice.percent(25) ? Page.POLL : page);
    }
}
