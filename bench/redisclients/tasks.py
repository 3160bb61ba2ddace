"""A Celery application with its default settings. As a program, it sends 20 tasks a second."""

import contextlib
import time

import celery
import kombu

app = celery.Celery(broker="redis://127.0.0.1:6379")


@app.task(name="work")
def work() -> None:
    print("done")


if __name__ == "__main__":
    while True:
        with contextlib.suppress(kombu.exceptions.OperationalError):
            work.delay()
        time.sleep(0.05)
