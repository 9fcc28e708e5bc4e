"""The results of tools/bench/monitors, as Markdown and as a chart."""

import math

SWIFT_CEPH_MON = "swift-ceph-mon"


def number(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


class Table:
    """Figures by row and server. A row's unit is empty for a rate, where higher is better."""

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

    def svg(self) -> str:
        """Draws swift-ceph-mon's speedup over each other server, on a logarithmic scale."""
        others = self._servers()[1:]
        colors = dict(zip(others, ["#7fb3d5", "#1b4f72", "#e59866", "#7dcea0"]))
        speedups = {
            row: {name: (value / values[SWIFT_CEPH_MON]) ** (1 if unit else -1)
                  for name, value in values.items() if name != SWIFT_CEPH_MON and value and values[SWIFT_CEPH_MON]}
            for (row, unit), values in self._rows.items()}
        exponents = [math.log10(speedup) for row in speedups.values() for speedup in row.values()]
        lowest, highest = min(0, *exponents), max(1, *exponents)
        scale = 400 / (highest - lowest)
        axis, y = 320 - lowest * scale, 56
        title = "Speedup of swift-ceph-mon (logarithmic; below 1 is slower)"
        parts = [f'<text x="10" y="18" font-size="14" font-weight="bold">{title}</text>']
        for index, name in enumerate(others):
            parts.append(f'<rect x="{320 + 110 * index}" y="31" width="10" height="10" fill="{colors[name]}"/>')
            parts.append(f'<text x="{334 + 110 * index}" y="40">{name}</text>')
        for row, values in speedups.items():
            parts.append(f'<text x="310" y="{y + 7 * len(values) + 3}" text-anchor="end">{row}</text>')
            for name, speedup in values.items():
                length = math.log10(speedup) * scale
                parts.append(f'<rect x="{axis + min(length, 0):.1f}" y="{y}" width="{max(abs(length), 1):.1f}" '
                             f'height="12" fill="{colors[name]}"/>')
                parts.append(f'<text x="{axis + max(length, 0) + 4:.1f}" y="{y + 10}">{number(speedup)}</text>')
                y += 14
            y += 12
        return "\n".join([
            f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 780 {y}" font-family="sans-serif" font-size="12">',
            '<rect width="100%" height="100%" fill="#fff"/>', *parts, "</svg>", ""])
