"""The released versions of sluiced, which tools/released builds from git history."""
import os
import pathlib
import re
import subprocess

from programs import REPOSITORY


class Release:
    def __init__(self, version, commit, level, programs=None):
        self.version, self.commit, self.level = version, commit, int(level)
        self.programs = programs or REPOSITORY / "build-released" / version
        self.missing = "" if (self.programs / "sluiced").exists() else f"version {version} is not built; run tools/released"


def built_in(folder):
    """Any other build, such as that of another system."""
    text = subprocess.run([folder / "sluiced", "--version"], capture_output=True, text=True, check=True).stdout
    return Release(*re.match(r"(\S+) \(commit (\w+), feature level (\d+)", text).groups(), folder)


ROWS = [line.split() for line in (REPOSITORY / "tools/releases").read_text().splitlines() if not line.startswith("#")]
RELEASES = {row[0]: Release(*row) for row in ROWS}
LAST = RELEASES[ROWS[-1][0]]
OLD_BIN = os.environ.get("SLUICE_OLD_BIN")
SELECTED = built_in(pathlib.Path(OLD_BIN)) if OLD_BIN else RELEASES[os.environ.get("SLUICE_RELEASE") or LAST.version]
LEVEL_4 = RELEASES["0.2"]  # the oldest that can be built
