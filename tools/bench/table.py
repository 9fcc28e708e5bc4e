"""The results of tools/bench/monitors, as Markdown."""

SWIFT_CEPH_MON = "swift-ceph-mon"


def number(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


class Table:
    """Figures by row and server."""

    def __init__(self) -> None:
        self._rows: dict[tuple[str, str], dict[str, float]] = {}

    def add(self, row: str, unit: str, server: str, value: float) -> None:
        self._rows.setdefault((row, unit), {})[server] = value

    def _servers(self) -> list[str]:
        return list(dict.fromkeys(name for values in self._rows.values() for name in values))

    def markdown(self) -> str:
        servers = self._servers()
        lines = [f"| | {' | '.join(servers)} |", "| --- |" + " ---: |" * len(servers)]
        for (row, unit), values in self._rows.items():
            cells = [f"{number(values[name])} {unit}".strip() if name in values else "not measured" for name in servers]
            lines.append(f"| {row} | {' | '.join(cells)} |")
        return "\n".join(lines) + "\n"
