"""The commands of the operator's manuals, and an operator who types them."""
import collections
import re
import textwrap

from programs import REPOSITORY

GUIDE = REPOSITORY / "cluster" / "samples" / "README.md"
RELEASED_GUIDE = REPOSITORY / "tests" / "e2e" / "released_samples" / "a38c6ecf" / "guide.txt"
README_DEBIAN = REPOSITORY / "tools" / "packaging" / "README.Debian"

# The placeholders whose values an operator copies from an earlier command's output.
PRINTED = {"TOKEN": r"^token +(\S+)", "BACKUP": r"^backup +(\S+)", "CLUSTER_ID": r"^cluster +([^\s,]+)"}
PLACEHOLDER = re.compile(rf"\b({'|'.join(['NODE', 'ADDRESS', 'OLD_ADDRESS', 'SAMPLE', 'PEER', 'EVENT', 'ZONE', 'DESTINATION', *PRINTED])})\b")
MAY_FAIL = "# may exit with code 1"

Block = collections.namedtuple("Block", "machine commands")


def fill(command, values):
    return PLACEHOLDER.sub(lambda found: values[found[1]], command)


def split_commands(text):
    return re.split(r"(?<!\\)\n", textwrap.dedent(text).strip())


def parse_markdown(text):
    """Blocks by heading. Each is fenced as `sh`, and its first line names the machine: `# On the proxy`."""
    sections = {}
    for found in re.finditer(r"^#+ (?P<heading>[^\n]+)|^ *```(?P<language>\w*)\n(?P<code>.*?)^ *```", text, re.M | re.S):
        if found["heading"]:
            blocks = sections[found["heading"]] = []
            continue
        first, *commands = split_commands(found["code"])
        assert found["language"] == "sh" and first.startswith("# On "), f"a block must be sh and name its machine: {found[0]}"
        blocks.append(Block(first.removeprefix("# On "), commands))
    return sections


def parse_plain(text):
    """Blocks by heading. Headings are in capitals, commands are indented by eight spaces, and there is one machine."""
    sections = {}
    for found in re.finditer(r"^(?P<heading>[A-Z][A-Z0-9 ]+)$|(?P<code>(^ {8}.*\n)+)", text, re.M):
        if found["heading"]:
            blocks = sections[found["heading"]] = []
        else:
            blocks.append(Block("the node", split_commands(found["code"])))
    return sections


class Manual:
    def __init__(self, file):
        self.sections = (parse_plain if file == README_DEBIAN else parse_markdown)(file.read_text())

    def blocks(self, section):
        assert self.sections.get(section), f"no commands under the heading '{section}'"
        return self.sections[section]


class Operator:
    """Types a manual's commands unchanged but for the placeholders, one straight after the other. Repeats none."""

    def __init__(self, manual):
        self.manual = manual
        self.printed = {}
        self.typed = set()  # (section, number of the block)

    def follow(self, section, machines, only=None, **values):
        """Runs the section's blocks, or those whose numbers (from 0) are in `only`. `machines` has a list of hosts for each name
        that a block may use. Returns all output."""
        output = ""
        blocks = self.manual.blocks(section)
        for number in range(len(blocks)) if only is None else only:
            hosts = machines[blocks[number].machine]
            assert hosts, f"no host for '{blocks[number].machine}'"
            for host in hosts:
                for command in blocks[number].commands:
                    output += self.type(host, fill(command, {**self.printed, **values}), section)
            self.typed.add((section, number))
        return output

    def type(self, host, command, section):
        done = host.shell(command, answer="y\n" if command.startswith("apt ") else "", check=False)
        allowed = (0, 1) if command.endswith(MAY_FAIL) else (0,)
        assert done.returncode in allowed, f"'{section}' on {host.name}: `{command}` exits with {done.returncode}:\n{done.stdout}"
        for name, pattern in PRINTED.items():
            if found := re.search(pattern, done.stdout, re.M):
                self.printed[name] = found[1]
        return done.stdout

    def unfinished(self):
        """The sections with a block that was never run."""
        return {section for section, blocks in self.manual.sections.items()
                if any((section, number) not in self.typed for number in range(len(blocks)))}
