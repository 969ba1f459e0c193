"""Reads a ticket's QR code with zbarimg."""
import re
import subprocess
import tempfile

PIXELS = 4  # of a module


def dark_modules(svg):
    """The path has one line for each row: `h` draws, and `m` skips."""
    for start, y, runs in re.findall(r"M(\d+) (\d+)\.5([^M\"]*)", svg):
        x = int(start)
        for command, length in re.findall(r"([hm])(\d+)", runs):
            if command == "h":
                yield from ((x + step, int(y)) for step in range(int(length)))
            x += int(length)


def read_qr(svg):
    """zbarimg needs no SVG renderer for a bitmap. The browser tests read what Chromium draws."""
    dark = set(dark_modules(svg))
    side = range(int(re.search(r'viewBox="0 0 (\d+)', svg)[1]) * PIXELS)
    with tempfile.NamedTemporaryFile(suffix=".pgm") as picture:
        picture.write(f"P5 {len(side)} {len(side)} 255\n".encode())
        picture.write(bytes(0 if (x // PIXELS, y // PIXELS) in dark else 255 for y in side for x in side))
        picture.flush()
        return subprocess.run(["zbarimg", "--quiet", "--raw", "--nodbus", picture.name], capture_output=True, text=True, check=True).stdout.strip()
