"""Draws the history of a seed. It depends on nothing but the seed, so ceph-mon alone can repeat it."""

import random
from collections.abc import Callable
from dataclasses import dataclass

NAMES = "abcdefghijkl"
RELEASES = ("pacific", "reef", "tentacle")
STEPS = 9


@dataclass(frozen=True)
class Step:
    """`majority` has the monitors that must be able to commit afterwards. It is empty if the run does not wait for that."""

    action: str
    names: tuple[str, ...]
    is_ceph: bool
    majority: tuple[str, ...]
    pause: float

    def __str__(self) -> str:
        program = (" with ceph-mon" if self.is_ceph else " with swift-ceph-mon") if self.action in ("start", "swap", "add") else ""
        return " ".join((self.action, *self.names)) + program


class History:
    def __init__(self, seed: int) -> None:
        self._random = random.Random(seed)
        self.release = RELEASES[seed % len(RELEASES)]
        self.strategy = self._random.choice(("classic", "disallow", "connectivity", "connectivity", "stretch"))
        self.first = tuple(NAMES[: 5 if self.strategy == "stretch" else self._random.choice((3, 5, 5))])
        of_ceph = self._random.sample(self.first, self._random.randrange(len(self.first)))
        self.is_ceph = {name: name in of_ceph for name in self.first}
        # The disallowed leader, or the tiebreaker.
        self.follower = self._random.choice(self.first) if self.strategy == "disallow" else "e" if self.strategy == "stretch" else ""
        self._programs = dict(self.is_ceph)
        self._members = list(self.first)
        self._dead: set[str] = set()
        self._isolated: set[str] = set()
        self.steps: list[Step] = []
        while len(self.steps) < STEPS:
            self._draw()
        self._restore()

    @staticmethod
    def site(name: str) -> str:
        return "arbiter" if name == "e" else f"dc{NAMES.index(name) % 2}"

    def _majority(self, without: str = "") -> tuple[str, ...]:
        members = [name for name in self._members if name != without]
        for is_isolated in (False, True):
            side = tuple(name for name in members if name not in self._dead and (name in self._isolated) == is_isolated)
            if len(side) > len(members) // 2 and side != (self.follower,):
                return side
        return ()

    def _add_step(self, action: str, *names: str, may_hurry: bool = True) -> None:
        waits = not may_hurry or self._random.random() < 0.8
        pause = self._random.choice((0, 0.5, 3, 6))
        is_ceph = self._programs[names[0]] if names else False
        self.steps.append(Step(action, names, is_ceph, self._majority() if waits else (), pause))

    def _draw(self) -> None:
        """Adds no step if the drawn action is not possible now."""
        running = [name for name in self._members if name not in self._dead]
        actions: list[tuple[int, Callable[[], None]]] = [
            (5 if self._majority() else 0, lambda: self._kill(running)),
            (3 if self._dead else 0, lambda: self._start(self._random.choice(sorted(self._dead)))),
            (2 if running else 0, lambda: self._swap(self._random.choice(running))),
            (2, self._add),
            (3, self._remove),
            (4 if self._isolated else 1, self._partition_or_heal),
        ]
        self._random.choices([action for _, action in actions], [weight for weight, _ in actions])[0]()

    def _kill(self, running: list[str]) -> None:
        names = self._random.sample(running, self._random.choice((1, 2)) if len(running) > 3 else 1)
        self._dead.update(names)
        self._add_step(self._random.choice(("kill", "kill", "stop")), *names)

    def _start(self, name: str) -> None:
        self._dead.remove(name)
        self._add_step("start", name)

    def _swap(self, name: str) -> None:
        self._programs[name] = not self._programs[name]
        self._add_step("swap", name)

    def _can_commit(self) -> bool:
        """Whether the last step has waited for a quorum. Only then does a change of members begin."""
        return not self.steps or bool(self.steps[-1].majority)

    def _add(self) -> None:
        if self._isolated or not self._can_commit() or len(self._members) > 5 or len(self._programs) == len(NAMES):
            return
        name = NAMES[len(self._programs)]
        self._programs[name] = self._random.random() < 0.5
        self._members.append(name)
        self._add_step("add", name, may_hurry=False)

    def _remove(self) -> None:
        # Operators mostly remove monitors that are dead.
        name = self._random.choice(sorted(self._dead) * 4 + self._members)
        if name == self.follower or len(self._members) < 3 or not self._can_commit() or not self._majority(without=name):
            return
        # Stretch mode needs a monitor in each site.
        if self.strategy == "stretch" and sum(self.site(other) == self.site(name) for other in self._members) < 2:
            return
        self._members.remove(name)
        self._dead.discard(name)
        self._isolated.discard(name)
        self._add_step("remove", name, may_hurry=False)

    def _partition_or_heal(self) -> None:
        if self._isolated:
            self._isolated = set()
            self._add_step("heal")
        else:
            self._isolated = set(self._random.sample(self._members, self._random.randint(1, len(self._members) // 2)))
            self._add_step("isolate", *sorted(self._isolated))

    def _restore(self) -> None:
        self._isolated = set()
        self.steps.append(Step("heal", (), False, (), 0))
        self.steps += [Step("start", (name,), self._programs[name], (), 0) for name in sorted(self._dead)]
        self.steps.append(Step("gather", (), False, tuple(self._members), 0))
