package org.bolabaden.outrider.alone;

/**
 * The requests of one backend's clients. Some are for pages that are missing or broken at every server.
 *
 * @param rate requests a second
 * @param burstAt from this request on, a client asks eight times in a row for a broken page; negative if none does
 */
record Traffic(long seed, int rate, int missingPercent, int brokenPercent, int burstAt) {
    static Traffic draw(Dice dice, DrawnBackend backend, boolean errors) {
        int rate = backend.http() ? dice.oneOf(1, 4, 4, 12, 12) : 3;
        return new Traffic(
                dice.below(1_000_000),
                rate,
                dice.oneOf(0, 3, 15),
                errors ? dice.oneOf(0, 0, 1, 4) : 0,
                errors && dice.percent(25) ? dice.below(rate * Story.END) : -1);
    }

    String request(int number, DrawnBackend backend) {
        Dice dice = new Dice(seed * 100_000 + number);
        boolean burst = burstAt >= 0 && number >= burstAt && number < burstAt + 8;
        String page =
                burst || dice.percent(brokenPercent) ? "broken" : dice.percent(missingPercent) ? "missing" : "page";
        int user = dice.below(1000);
        String cookie = backend.cookies() && dice.percent(60)
                ? "Cookie: SERVER=s" + user % backend.servers().size() + "\r\n"
                : "";
        return "GET /" + page + "/" + user + "?user=" + user + " HTTP/1.1\r\nHost: app.example.org\r\nX-Client: " + user
                + "\r\n" + cookie + "\r\n";
    }
}
