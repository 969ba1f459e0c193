"""Reads a ticket's QR code with zbarimg."""
import re
import subprocess
import tempfile

PIXELS = 4  # of a module


def read_qr(svg):
    """zbarimg cannot rely on an SVG renderer, so the path's horizontal runs are drawn into a bitmap."""
    size = int(re.search(r'viewBox="0 0 (\d+)', svg)[1])
    dark = {(int(x) + step, int(y)) for x, y, run in re.findall(r"M(\d+)[ ,](\d+)(?:\.5)?h(\d+)", svg) for step in range(int(run))}
    side = range(size * PIXELS)
    with tempfile.NamedTemporaryFile("w", suffix=".pbm") as picture:
        picture.write(f"P1 {len(side)} {len(side)}\n")
        picture.writelines(" ".join("01"[(x // PIXELS, y // PIXELS) in dark] for x in side) + "\n" for y in side)
        picture.flush()
        return subprocess.run(["zbarimg", "--quiet", "--raw", "--nodbus", picture.name], capture_output=True, text=True, check=True).stdout.strip()
