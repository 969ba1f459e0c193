"""The Debian package of the build folder that the tests belong to."""
import os
import pathlib
import re
import shutil
import subprocess

from machine import programs_missing
from programs import PROGRAMS

BUILD = PROGRAMS.parent
GIVEN = os.environ.get("SLUICE_PACKAGE")  # an existing package to test instead


def why_no_package():
    """Why no package can be made here; empty if one can."""
    absent = programs_missing("cpack", "dpkg", "dpkg-deb", "dpkg-shlibdeps", "strip", "help2man")
    if absent:
        return f"{', '.join(absent)} is missing (CMake, and the packages dpkg-dev, binutils, help2man)"
    return "" if GIVEN or (BUILD / "CPackConfig.cmake").exists() else f"{BUILD} is no build folder to make a package from"


def make_package(folder):
    if GIVEN:
        return pathlib.Path(shutil.copy(GIVEN, folder))
    # A strict umask must not end in folders the daemon cannot enter.
    done = subprocess.run(["cpack", "--config", BUILD / "CPackConfig.cmake", "-G", "DEB", "-B", folder], capture_output=True, text=True,
                          timeout=240, umask=0o077)
    found = sorted(folder.glob("*.deb"))
    assert done.returncode == 0 and len(found) == 1, done
    return found[0]


def repack(package, sluiced, version, folder):
    """A copy of the package with another sluiced and version number."""
    root, result = folder / f"unpacked-{version}", folder / f"sluice_{version}.deb"
    subprocess.run(["dpkg-deb", "--raw-extract", package, root], check=True, timeout=120)
    subprocess.run(["strip", "-o", root / "usr/bin/sluiced", sluiced], check=True, timeout=120)
    (root / "DEBIAN/md5sums").unlink()
    control = root / "DEBIAN/control"
    control.write_text(re.sub(r"^Version: .*", f"Version: {version}", control.read_text(), flags=re.M))
    subprocess.run(["dpkg-deb", "-Znone", "--build", root, result], check=True, capture_output=True, timeout=120)
    shutil.rmtree(root)
    return result
