"""The commands on a page of docs/, and a shell that runs them as a reader would.

Commands are in blocks fenced as `sh`. A comment on the line before a block steers it:

    <!-- test: expects TEXT -->   its standard output must contain TEXT
    <!-- test: exits CODE -->     a command fails with CODE
    <!-- test: skip REASON -->    it cannot run in a test
"""
import collections
import contextlib
import os
import pty
import re
import select
import signal
import subprocess
import textwrap
import time

from programs import PROGRAMS, REPOSITORY

Block = collections.namedtuple("Block", "line heading language text expects exits skip", defaults=[None, "0", None])

ELEMENT = re.compile(r"^#+ (?P<heading>.+)"
                     r"|(?:^ *<!-- test: (?P<directive>\w+) (?P<argument>.+) -->\n)?"
                     r"^ *```(?P<language>\w*)\n(?P<fenced>(?s:.*?))^ *```"
                     r"|(?<=\n\n)(?P<indented>(?: {4,}\S.*\n)+)", re.MULTILINE)


def blocks_of(text):
    """All code blocks, fenced or indented."""
    blocks, heading = [], None
    for found in ELEMENT.finditer(text):
        if found["heading"]:
            heading = found["heading"]
            continue
        code = "indented" if found["indented"] else "fenced"
        directive = {found["directive"]: found["argument"]} if found["directive"] else {}
        blocks.append(Block(text.count("\n", 0, found.start(code)) + 1, heading, found["language"] or "",
                            textwrap.dedent(found[code]).strip(), **directive))
    return blocks


def substitute(text, values):
    """Replaces whole words, with or without a `$` before them, in one pass."""
    if not values:
        return text
    words = "|".join(map(re.escape, sorted(values, key=len, reverse=True)))
    return re.sub(rf"\$?(?<!\w)({words})(?!\w)", lambda found: str(values[found[1]]), text)


class Shell:
    """One bash in `folder`, which looks like the repository's root after tools/run: it has tools/, build/bin/ and var/.
    Commands have a terminal, on which every question is confirmed."""

    def __init__(self, folder, port, data):
        self.folder = folder
        (folder / "build").mkdir()
        for name, target in {"tools": REPOSITORY / "tools", "build/bin": PROGRAMS, "var": data}.items():
            (folder / name).symlink_to(target)
        environment = {name: value for name, value in os.environ.items() if name == "SLUICE_TEST" or not name.startswith("SLUICE_")}
        environment |= {"PATH": f"{PROGRAMS}:{os.environ['PATH']}", "SLUICE_BIN": str(PROGRAMS), "SLUICE_URL": f"http://127.0.0.1:{port}"}
        self.keyboard, self.terminal = pty.openpty()
        self.process = subprocess.Popen(["bash"], cwd=folder, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                        start_new_session=True, pass_fds=[self.terminal])
        self.send("trap 'failed=$?' ERR; trap 'kill -KILL 0' EXIT")  # background jobs end with the test, however that ends
        self.count = 0
        self.log = None  # the standard output of the latest commands

    def send(self, line):
        print(line, file=self.process.stdin, flush=True)

    def run(self, commands, seconds=180):
        """The exit code of the last command that failed, or "0"; and the standard output, followed by the standard error."""
        self.count += 1
        self.log = self.folder / f"block-{self.count}.log"
        self.send(f"failed=0; {{\n{commands}\n}} <&{self.terminal} 2>&{self.terminal} >{self.log}; echo $failed")
        screen, deadline = b"", time.monotonic() + seconds
        while True:
            ready = select.select([self.keyboard, self.process.stdout], [], [], max(0, deadline - time.monotonic()))[0]
            assert ready, f"no end after {seconds} s:\n{commands}\n{screen.decode(errors='replace')}"
            if self.keyboard not in ready:
                return self.process.stdout.readline().strip(), (self.log.read_bytes() + screen).decode(errors="replace")
            screen += os.read(self.keyboard, 65536)
            if prompt := re.search(rb"Type '(.*)' to continue: \Z", screen):
                os.write(self.keyboard, prompt[1] + b"\n")
            elif screen.endswith(b"[y/N] "):
                os.write(self.keyboard, b"y\n")

    def end(self):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.communicate()
        os.close(self.keyboard)
        os.close(self.terminal)
        for name in ("tools", "build/bin", "var"):  # the folder is copied after a failure
            (self.folder / name).unlink()


class Page:
    """Runs each of a page's command blocks once. `values` replaces placeholders and examples, such as ports, in all of them."""

    def __init__(self, name, shell, values):
        self.name = name
        self.shell = shell
        self.values = values
        self.blocks = blocks_of((REPOSITORY / name).read_text())
        self.waiting = [block for block in self.blocks if block.language == "sh" and not block.skip]

    def example(self, heading, number=0):
        """The text of a section's block that has no commands, such as an event file."""
        return [block.text for block in self.blocks if block.heading == heading and block.language != "sh"][number] + "\n"

    def run(self, heading, values=None, background=False):
        """Runs the section's next block, and returns its output."""
        block = next((block for block in self.waiting if block.heading == heading), None)
        assert block, f"{self.name} has no further commands under '{heading}'"
        self.waiting.remove(block)
        commands = substitute(block.text, self.values | (values or {})) + (" &" if background else "")
        status, output = self.shell.run(commands)
        where = f"{self.name}:{block.line}\n{commands}\n{output}"
        assert status == block.exits, f"exit code {status} in {where}"
        assert not re.search(r'application/problem\+json|"status":[45]\d\d', output), f"an error response in {where}"
        assert (block.expects or "").encode() in self.shell.log.read_bytes(), f"no '{block.expects}' in {where}"
        return output

    def finish(self):
        """Runs the blocks that are left, in order."""
        while self.waiting:
            self.run(self.waiting[0].heading)
