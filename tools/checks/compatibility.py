"""Extracts the suites of the last release into a folder, applies the listed differences, and prints the suites to run."""
import pathlib
import shutil
import subprocess
import sys
import tomllib

REPOSITORY = pathlib.Path(__file__).resolve().parents[2]
DIFFERENCES = REPOSITORY / "tests" / "compatibility" / "differences.toml"
KINDS = ("corrected result", "closed hole", "never promised")


def extract(commit: str, folder: pathlib.Path) -> None:
    archive = subprocess.run(["git", "archive", commit], cwd=REPOSITORY, capture_output=True)
    if archive.returncode != 0:
        sys.exit(f"this copy lacks commit {commit}; in a shallow clone, run git fetch --unshallow")
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)


def replace(path: pathlib.Path, old: str, new: str) -> None:
    text = path.read_text()
    if old not in text:
        sys.exit(f"{DIFFERENCES.name}: {path.name} does not contain {old!r}")
    path.write_text(text.replace(old, new))


def main() -> None:
    folder = pathlib.Path(sys.argv[1])
    listed = tomllib.loads(DIFFERENCES.read_text())
    _, commit, _ = (REPOSITORY / "tools" / "releases").read_text().splitlines()[-1].split()
    extract(commit, folder)
    suites = folder / "tests" / "e2e"
    for difference in listed.get("difference", []):
        if difference["kind"] not in KINDS or not difference["reason"]:
            sys.exit(f"{DIFFERENCES.name}: each difference needs a reason, and one of these kinds: {', '.join(KINDS)}")
        for name, old, new in difference["edits"]:
            replace(suites / name, old, new)
    print(*sorted({path.stem for pattern in listed["suites"] for path in suites.glob(f"{pattern}_test.py")} - set(listed["omitted"])))


if __name__ == "__main__":
    main()
