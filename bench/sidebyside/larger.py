"""Simulates fleets of 3 to 1,000 nodes, and compares the cost of a full mesh with that of a store with observers."""


from . import figures, hotpath

SIZES = [3, 10, 30, 100, 300, 1000]
MAIN = "org.bolabaden.outrider.features.fleet.peers.FleetSimulation"
HOW = (
    "These figures are simulated (`bench/java/…/peers/FleetSimulation.java`): the program's own classes decide, and the network, the "
    "store and the clock are models. Every node checks the same backends every 2 s, with a timeout of 500 ms and 3 failures. With a "
    "store, 3 nodes observe each backend. The first two figures are the checks a second that one backend gets from all nodes together, "
    "in ten quiet minutes and in the worst 5 s after its death. *Out* is the time from the fault until a node has taken the backend "
    "down, as the median and the 99th percentile of all nodes; *last* is that time for the slowest node. *Exchange* is the bytes a "
    "second that one idle node sends and receives."
)


def measure(scratch: str, trials: int, say) -> str:
    say("larger fleets, simulated")
    path = hotpath.class_path(scratch)
    hotpath.compile_to(path, ["-proc:none"], "FleetSimulation")
    rows = []
    for size in SIZES:
        say(f"{size} nodes")
        # Larger fleets get fewer trials, to keep the total of simulated nodes about the same.
        repeated = max(5, min(trials, trials * 100 // size))
        printed = hotpath.run([hotpath.java("java"), "-cp", path, MAIN, str(repeated), str(size)])
        rows += [_row(line.split("\t")) for line in printed.splitlines() if line.count("\t") == 11]
    head = ["nodes", "exchange", "checks of a backend /s", "after its death", "killed: out, s", "last", "hangs: out, s", "last", "exchange, B/s a node"]
    return figures.table(head, rows)


def _row(cells: list[str]) -> list[str]:
    size, how, rate, peak, kill, kill99, kill_last, hang, hang99, hang_last, redis, etcd = cells
    by_store = how == "store"
    return [
        f"{int(size):,}",
        "store, 3 observers" if by_store else "everybody asks everybody",
        rate,
        peak,
        f"{kill} / {kill99}",
        kill_last,
        f"{hang} / {hang99}",
        hang_last,
        f"Redis {int(redis):,}, etcd {int(etcd):,}" if by_store else f"{int(redis):,}",
    ]
