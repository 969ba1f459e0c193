"""The last released sluiced, which tools/released builds from git history."""
import os
import pathlib

from programs import REPOSITORY

RELEASED = pathlib.Path(os.environ.get("SLUICE_RELEASED_BIN") or REPOSITORY / "build-released" / "bin")
RELEASED_LEVEL = 4


def why_no_release():
    """Empty if the program is there."""
    return "" if (RELEASED / "sluiced").exists() else f"{RELEASED}/sluiced is missing; run tools/released"
