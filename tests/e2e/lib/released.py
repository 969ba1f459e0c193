"""The released versions of sluiced, which tools/released builds from git history."""
import os

from programs import REPOSITORY


class Release:
    def __init__(self, version, commit, level):
        self.version, self.commit, self.level = version, commit, int(level)
        self.programs = REPOSITORY / "build-released" / version
        self.missing = "" if (self.programs / "sluiced").exists() else f"version {version} is not built; run tools/released"


ROWS = [line.split() for line in (REPOSITORY / "tools/releases").read_text().splitlines() if not line.startswith("#")]
RELEASES = {row[0]: Release(*row) for row in ROWS}
LAST = RELEASES[ROWS[-1][0]]
SELECTED = RELEASES[os.environ.get("SLUICE_RELEASE") or LAST.version]
LEVEL_4 = RELEASES["0.2"]  # for tests that need a feature level to activate
