package org.bolabaden.outrider.endtoend.docker;

import java.util.Locale;

/** What users type every day. Each script leaves one container running. {@code $RUN} counts the runs from 1. */
enum ComposeCommand {
    IMAGE("`up -d` with a new image", "IMAGE=site:$((RUN % 2)) docker compose up -d"),
    RESTART("`restart`", "docker compose restart"),
    STOP("`stop`, then `start`", "docker compose stop; sleep 2; docker compose start"),
    DOWN("`down`, then `up -d`", "docker compose down; sleep 2; docker compose up -d"),
    RUN("`run` for 4 s", "docker compose run --rm -T web sleep 4 </dev/null"),
    SCALE("`--scale` to 2 and back", "docker compose up -d --scale web=2; sleep 2; docker compose up -d --scale web=1"),
    SLOW("`up -d` with a start of 4 s", "DELAY=4 docker compose up -d --force-recreate; sleep 4"),
    RENAME(
            "a renamed project",
            "docker compose down; echo COMPOSE_PROJECT_NAME=${PWD##*/}-$RUN >.env; docker compose up -d");

    final String title;
    final String script;

    ComposeCommand(String title, String script) {
        this.title = title;
        this.script = script;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
