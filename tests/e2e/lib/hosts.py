"""Test hosts: containers that boot the real systemd from an overlay of this machine's files, on a network of their own.

`isolate` first moves the whole test into new network, mount and PID namespaces. The hosts' addresses therefore exist only there,
nothing has a route to this machine's network, and every mount and process ends with the test."""
import contextlib
import ctypes
import os
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import time

from harness import SKIPPED
from machine import Machine, programs_missing

CGROUPS = "SLUICE_TEST_CGROUPS"  # set inside the namespaces
CLONE_NEWNET = 0x40000000
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
SHELL_STATE = "/root/.exports"

# Removes what this machine has and a newly installed Debian has not: enabled services, local policies, users' files, package
# sources, and procps's kill. Runs inside the overlay.
FRESH_INSTALLATION = """
[ ! -e /var/lib/dpkg/info/sluice.list ] || dpkg --purge sluice
rm -rf /etc/systemd/system/* /etc/sluice /var/lib/sluice /usr/sbin/policy-rc.d /etc/dpkg/dpkg.cfg.d/* /bin/kill
rm -rf /etc/apt/apt.conf.d/* /etc/apt/sources.list /etc/apt/sources.list.d/* /var/lib/man-db/auto-update
rm -rf /etc/resolv.conf /etc/fstab /etc/dropbear /var/log/journal /etc/machine-id /var/lib/dbus/machine-id
mkdir -p /etc/dropbear /etc/systemd/system/multi-user.target.wants
systemd-machine-id-setup
systemctl mask console-getty.service systemd-logind.service
cat >/etc/systemd/system/test-ssh.service <<END
[Service]
ExecStart=/usr/sbin/dropbear -F -E -R -s
END
ln -s ../test-ssh.service /etc/systemd/system/multi-user.target.wants/
"""


def why_no_hosts():
    """Empty if test hosts can run here."""
    if os.geteuid() != 0:
        return "only root can create test hosts"
    absent = programs_missing("unshare", "ip", "systemd-nspawn", "dropbear", "scp", "/usr/lib/sftp-server")
    if absent:
        return f"{', '.join(absent)} is missing (packages iproute2, systemd-container, dropbear-bin, openssh-client, openssh-sftp-server)"
    probe = subprocess.run(["unshare", "--mount", "--net", "--pid", "--fork", "true"], capture_output=True, text=True)
    return f"namespaces are not allowed here: {probe.stderr.strip()}" if probe.returncode else ""


def own_cgroups():
    """This process's folders in the hierarchies where systemd tracks services."""
    member = dict(line.split(":", 2)[1:] for line in pathlib.Path("/proc/self/cgroup").read_text().splitlines())
    for line in pathlib.Path("/proc/self/mounts").read_text().splitlines():
        _, folder, kind, options, *_ = line.split()
        if kind == "cgroup2":
            yield pathlib.Path(folder + member[""])
        elif kind == "cgroup" and "name=systemd" in options:
            yield pathlib.Path(folder + member["name=systemd"])


def isolate(why_not=""):
    """Runs the calling program again inside the namespaces, where this returns. Outside it exits with that run's code."""
    if CGROUPS in os.environ:
        subprocess.run(["mount", "-t", "tmpfs", "tmpfs", "/run"], check=True)  # for systemd-nspawn's locks
        return
    if why := why_no_hosts() or why_not:
        print("SKIPPED:", why)
        sys.exit(SKIPPED)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    cgroups = [folder / f"sluice-test-{os.getpid()}" for folder in own_cgroups()]
    try:
        sys.exit(subprocess.run(["setpriv", "--pdeathsig", "KILL", "unshare", "--mount", "--net", "--pid", "--kill-child", "--mount-proc",
                                 sys.executable, *sys.argv], env={**os.environ, CGROUPS: ":".join(map(str, cgroups))}).returncode)
    finally:
        for cgroup in cgroups:
            remove_cgroup(cgroup)


def remove_cgroup(cgroup):
    """Waits for processes that the kernel is still ending."""
    until = time.monotonic() + 30
    while cgroup.exists() and time.monotonic() < until:
        for folder, _, _ in os.walk(cgroup, topdown=False):
            with contextlib.suppress(OSError):
                os.rmdir(folder)
        time.sleep(0.05)


def ip(arguments, prefix=()):
    subprocess.run([*prefix, "ip", *arguments.split()], check=True, env={"PATH": PATH})


class Network:
    """A switch in the test's own namespace. The test itself has the `addresses`; root on each host can log in to every other."""

    def __init__(self, folder, addresses, names=()):
        assert CGROUPS in os.environ and os.getpid() == 1, "call isolate() first"
        self.folder = folder
        self.names = dict(names)  # address by host name
        self.hosts = []
        self.ssh_key = folder / "id_ed25519"
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.ssh_key], check=True)
        ip("link set lo up")
        # By default a bridge takes its lowest port's MAC address. A new host could change it, and answers in flight would be lost.
        ip("link add switch up address 02:00:00:00:00:01 type bridge")
        for address in addresses:
            ip(f"address add {address}/24 dev switch")

    def add(self, name, address):
        host = Host(self, name, address)
        self.hosts.append(host)
        host.power_on()
        return host

    def close(self):
        for host in self.hosts:
            host.close()
        ip("link delete switch")


class Host(Machine):
    def __init__(self, network, name, address):
        self.network = network
        self.name = name
        self.address = address
        self.folder = network.folder / name
        (self.folder / "mounts").mkdir(parents=True)
        super().__init__(self.folder / "mounts", own_network=True)
        self.port = f"port{self.holder.pid}"

    def power_on(self):
        ip(f"link add {self.port} up master switch type veth peer name eth0 netns {self.holder.pid}")
        for step in ("link set lo up", "link set eth0 up", f"address add {self.address}/24 dev eth0"):
            self.ip(step)
        self.run("sh", "-ec", FRESH_INSTALLATION)
        names = {"localhost": "127.0.0.1", **self.network.names}
        self.path("/etc/hosts").write_text("".join(f"{address} {name}\n" for name, address in names.items()))
        self.path("/etc/hostname").write_text(self.name + "\n")
        # Each systemd needs its own cgroup, or the hosts would stop each other's services.
        cgroups = [pathlib.Path(parent) / self.port for parent in os.environ[CGROUPS].split(":")]
        for cgroup in cgroups:
            cgroup.mkdir(parents=True)
        enter = "".join(f"echo 0 >'{cgroup}/cgroup.procs'; " for cgroup in cgroups)
        self.boot("multi-user.target", self.folder / "boot.log", ["sh", "-ec", enter + 'exec "$@"', "sh"],
                  [f"--hostname={self.name}", "--tmpfs=/root:mode=0700", "--tmpfs=/home", "--tmpfs=/var/lib/apt/lists"])
        self.file("/root/.ssh").mkdir(mode=0o700, exist_ok=True)
        self.file("/root/.ssh/config").write_text("StrictHostKeyChecking accept-new\nBatchMode yes\n")
        shutil.copy(self.network.ssh_key, self.file("/root/.ssh"))
        shutil.copy(f"{self.network.ssh_key}.pub", self.file("/root/.ssh/authorized_keys"))

    def ip(self, arguments):
        ip(arguments, ["nsenter", f"--target={self.holder.pid}", "--net"])

    def change_address(self, address):
        self.ip(f"address delete {self.address}/24 dev eth0")
        self.ip(f"address add {address}/24 dev eth0")
        self.address = address

    def file(self, name):
        """Where the test finds a file of the running host."""
        return pathlib.Path(f"/proc/{self.leader()}/root{name}")

    def shell(self, command, answer="", check=True):
        """Runs a line in root's shell, which keeps its exported variables. Both output streams are in `stdout`."""
        script = f"cd /root; [ ! -e {SHELL_STATE} ] || . {SHELL_STATE}\n{command}\nexport -p >{SHELL_STATE}"
        began = time.monotonic()
        done = subprocess.run(["nsenter", "--all", f"--target={self.leader()}", "bash", "-eo", "pipefail", "-c", script], input=answer,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=660, umask=0o022,
                              env={"PATH": PATH, "HOME": "/root", "LANG": "C.UTF-8"})
        with open(self.network.folder / "transcript.log", "a") as transcript:
            transcript.write(f"{self.name}# {command}\n{done.stdout}[exit {done.returncode} after {time.monotonic() - began:.1f} s]\n")
        assert not check or done.returncode == 0, f"on {self.name}, `{command}` exits with {done.returncode}:\n{done.stdout}"
        return done

    def programs(self):
        """The names of the running processes."""
        return set(re.findall(r"^Name:\t(.*)", self.shell("cat /proc/[0-9]*/status 2>&1 | grep ^Name: || true").stdout, re.M))

    @contextlib.contextmanager
    def loopback(self):
        """Sockets that this thread opens meanwhile are the host's."""
        def enter(namespace):
            if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET):
                raise OSError(ctypes.get_errno(), "setns")
        with open("/proc/thread-self/ns/net") as own, open(f"/proc/{self.holder.pid}/ns/net") as other:
            enter(other)
            try:
                yield
            finally:
                enter(own)

    def close(self):
        try:
            if self.container is not None and self.container.poll() is None:
                self.shell("(journalctl -o short-precise; cat /var/log/nginx/error.log) >journal", check=False)
                shutil.copy(self.file("/root/journal"), self.folder / "journal.log")
        finally:
            super().close()
