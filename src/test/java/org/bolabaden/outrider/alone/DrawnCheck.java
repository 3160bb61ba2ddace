package org.bolabaden.outrider.alone;

/** A backend's health check. A number is 0 if the file leaves it to HAProxy's default. */
record DrawnCheck(CheckForm form, int inter, int downinter, int fall, int rise) {
    static DrawnCheck draw(Dice dice, Theme theme) {
        CheckForm form = dice.percent(35)
                ? dice.oneOf(CheckForm.CONNECT, CheckForm.GET)
                : dice.until(theme::allows, () -> dice.oneOf(CheckForm.values()));
        if (form == CheckForm.NONE) {
            return new DrawnCheck(form, 0, 0, 0, 0);
        }
        int rise = dice.oneOf(0, 0, 1, 2, 3, 5, 8);
        return new DrawnCheck(
                form,
                dice.oneOf(0, 1, 1, rise > 3 ? 1 : 3),
                dice.oneOf(0, 0, 0, 5),
                dice.oneOf(0, 0, 2, 3, 5, 10),
                rise);
    }

    String serverOptions() {
        return form.serverOptions
                + written(" inter %ds", inter)
                + written(" downinter %ds", downinter)
                + written(" fall %d", fall)
                + written(" rise %d", rise);
    }

    private static String written(String option, int value) {
        return value == 0 ? "" : option.formatted(value);
    }

    private int interval() {
        return inter == 0 ? 2 : inter;
    }

    /** Two HAProxies check at different moments, so they can change a server's state this far apart. */
    double phase() {
        return Math.max(interval(), downinter) + 1;
    }

    double shortestFall() {
        return ((fall == 0 ? 3 : fall) - 1) * interval();
    }

    double longestFall() {
        return shortestFall() + interval() + 0.5;
    }

    double shortestRise() {
        return ((rise == 0 ? 2 : rise) - 1) * interval();
    }

    /** A check that hangs at the moment of the recovery has to time out first. */
    double longestRise() {
        return interval() + phase() + shortestRise();
    }
}
