# session.py FOLDER: Runs the app of one session as its user. All connections to the app pass through this script
# (docs/configure/apps.md#session-security).
# It needs only Python 3.6 and the standard library, because nodes may have nothing else.
import ctypes
import fcntl
import hmac
import json
import os
import pty
import re
import select
import shutil
import signal
import socket
import ssl
import struct
import sys
import tempfile
import termios
import threading
import time
from contextlib import suppress
from pathlib import Path

GREETING = b"hpcha-session-1\n"
SCROLLBACK_BYTES = 256 * 1024
PR_SET_CHILD_SUBREAPER = 36
CANCEL_GRACE_SECONDS = 2
SHUTDOWN_SECONDS = 5
# Terminal queries are not replayed, because the terminal would respond again and the shell would read that as input.
QUESTIONS = re.compile(rb"\x1b\[[>=?]?[0-9;]*(?:[cnt]|\$p)|\x1b\][0-9;]+\?(?:\x07|\x1b\\)")

folder = Path(sys.argv[1])
settings = json.loads((folder / "session.json").read_text("utf-8"))
secret = (folder / "secret").read_bytes()
private = tempfile.mkdtemp(prefix="hpcha-")
app_socket = private + "/socket"
used_at = time.monotonic()
ending = threading.Lock()


def beside(work, *arguments):
    threading.Thread(target=work, args=arguments, daemon=True).start()


def used():
    global used_at
    used_at = time.monotonic()


def tell(**state):
    (folder / "state.new").write_text(json.dumps(state))
    (folder / "state.new").rename(folder / "state.json")


def descendants(pid):
    for children in Path("/proc/%d/task" % pid).glob("*/children"):
        with suppress(OSError):  # It has ended meanwhile.
            for child in map(int, children.read_text().split()):
                yield child
                yield from descendants(child)


def process_stats():
    """Yields the fields of /proc/PID/stat that follow the name, for each process of the app."""
    for pid in descendants(os.getpid()):
        with suppress(OSError):  # It has ended meanwhile.
            yield Path("/proc/%d/stat" % pid).read_bytes().rpartition(b")")[2].split()


def processor_seconds():
    return sum(int(ticks) for stat in process_stats() for ticks in stat[11:15]) / os.sysconf("SC_CLK_TCK")


def stop_app():
    """Waits for the app, which may still write to its private directory. Slurm kills it when this script exits."""
    for pid in list(descendants(os.getpid())):
        with suppress(OSError):
            os.kill(pid, signal.SIGHUP)
            os.kill(pid, signal.SIGTERM)
    deadline = time.monotonic() + SHUTDOWN_SECONDS
    # The main thread may no longer collect exit statuses, so a zombie counts as stopped.
    while any(stat[0] != b"Z" for stat in process_stats()) and time.monotonic() < deadline:
        time.sleep(0.05)


def end(why):
    with ending:
        try:
            stop_app()
            shutil.rmtree(private, ignore_errors=True)
            tell(ended=why)
        finally:
            os._exit(why == "failed")


def hang_up(connection):
    with suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)


class Terminal:
    """Outlives its viewers, and shows each new one what was written last."""

    def __init__(self, fd):
        self.fd, self.viewers, self.scrollback, self.lock = fd, set(), bytearray(), threading.Lock()
        beside(self.show)

    def show(self):
        with suppress(OSError):  # EIO: the app has ended.
            for data in iter(lambda: os.read(self.fd, 65536), b""):
                used()
                with self.lock:
                    self.scrollback += data
                    del self.scrollback[:-SCROLLBACK_BYTES]
                    for viewer in self.viewers:
                        try:
                            viewer.sendall(data)
                        except OSError:
                            hang_up(viewer)

    def serve(self, viewer):
        # A viewer whose controller has failed must not block the other viewers.
        viewer.setsockopt(socket.SOL_SOCKET, socket.SO_SNDTIMEO, struct.pack("ll", 5, 0))
        with self.lock:
            viewer.sendall(b"\x1bc" + QUESTIONS.sub(b"", self.scrollback))
            self.viewers.add(viewer)
        try:
            for message in map(json.loads, viewer.makefile("rb")):
                used()
                if isinstance(message, str):
                    os.write(self.fd, message.encode("utf-8", "replace"))
                else:
                    fcntl.ioctl(self.fd, termios.TIOCSWINSZ, struct.pack("HHHH", *message, 0, 0))
        finally:
            with self.lock:
                self.viewers.remove(viewer)


def copy(source, target):
    with suppress(OSError):  # Either side may leave at any time.
        for data in iter(lambda: source.recv(65536), b""):
            used()
            target.sendall(data)
    with suppress(OSError):
        target.shutdown(socket.SHUT_WR)


def relay(viewer):
    with socket.socket(socket.AF_UNIX) as app:
        app.connect(app_socket)
        beside(copy, viewer, app)
        copy(app, viewer)
        hang_up(viewer)


def pump(encrypted, plain):
    """OpenSSL does not let two threads use one connection, so this thread moves the data in both directions."""
    directions = (encrypted, plain), (plain, encrypted)
    unsent = {encrypted: b"", plain: b""}
    for side in unsent:
        side.setblocking(False)
    while True:
        is_idle = True
        for source, target in directions:
            with suppress(BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError):
                unsent[target] = unsent[target] or source.recv(65536)
                if not unsent[target]:
                    return
                unsent[target] = unsent[target][target.send(unsent[target]):]
                is_idle = False
        if is_idle:
            ready = select.poll()
            for side, other in directions:
                events = (select.POLLOUT if unsent[side] else 0) | (0 if unsent[other] else select.POLLIN)
                if events:
                    ready.register(side, events)
            ready.poll()


def serve_and_close(serve, viewer):
    with viewer, suppress(OSError):
        serve(viewer)


def admit(connection, tls, serve):
    """Both sides prove that they know the secret; it is never sent."""
    connection.settimeout(5)
    with connection, suppress(OSError), tls.wrap_socket(connection, server_side=True) as viewer:
        viewer.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        for option, value in (socket.TCP_NODELAY, 1), (socket.TCP_KEEPIDLE, 30), (socket.TCP_KEEPINTVL, 5):
            viewer.setsockopt(socket.IPPROTO_TCP, option, value)
        challenge = os.urandom(16)
        viewer.sendall(GREETING + challenge)
        with viewer.makefile("rb") as stream:
            answer = stream.read(49)
        said = challenge + answer[:17]
        if not hmac.compare_digest(answer[17:], hmac.new(secret, b"viewer" + said, "sha256").digest()):
            return
        viewer.sendall(hmac.new(secret, b"session" + said, "sha256").digest())
        if answer[:1] == b"e":
            end("ended")
        inner, outer = socket.socketpair()
        with outer:
            beside(serve_and_close, serve, inner)
            pump(viewer, outer)


def listen(serve):
    while serve is relay and not os.path.exists(app_socket):
        time.sleep(0.1)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(str(folder / "tls.pem"))
    door = socket.socket()
    door.bind(("", 0))
    door.listen(128)
    with ending:
        tell(host=os.environ["SLURMD_NODENAME"], port=door.getsockname()[1])
    while True:
        try:
            beside(admit, door.accept()[0], tls, serve)
        except (OSError, RuntimeError):  # Out of descriptors or threads. Unauthenticated clients time out soon.
            time.sleep(1)


def watch_idleness(limit):
    pause, before = min(30, limit), 0
    while time.monotonic() - used_at < limit:
        time.sleep(pause)
        spent = processor_seconds()
        if spent - before > pause / 10:
            used()
        before = spent
    end("idle")


def failure_of(status, is_terminal):
    """Returns the signal or the exit status with which the app failed, or None."""
    if os.WIFSIGNALED(status):
        number = os.WTERMSIG(status)
        return next((each.name for each in signal.Signals if each == number), "signal %d" % number)
    # A shell exits with the status of its last command.
    return None if is_terminal or os.WEXITSTATUS(status) == 0 else "exit %d" % os.WEXITSTATUS(status)


def fail(cause):
    # Slurm signals every process of a cancelled job, and the app may exit before this process gets its SIGTERM. In that
    # case, and if `end` sent the signal, `end` takes the lock during this pause and the session ends normally.
    time.sleep(CANCEL_GRACE_SECONDS)
    with ending, suppress(OSError):  # A full volume must not keep the session from ending.
        os.write(2, ("hpcha-tui: the app failed (앱이 비정상 종료되었습니다): %s\n" % cause).encode("utf-8"))
    end("failed")


def main():
    # Detached processes remain children of this one, so that Slurm and `end` find them.
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    os.environ.update(SOCKET=app_socket, PRIVATE=private, BASE_PATH="/app/%s/" % folder.name, TERM="xterm-256color")
    signal.signal(signal.SIGTERM, lambda *_: beside(end, "ended"))
    app, fd = pty.fork() if settings["serve"] == "terminal" else (os.fork(), None)
    if app == 0:
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
        os.execv("/bin/bash", ["bash", "-l", str(folder / "script")])
    beside(listen, relay if fd is None else Terminal(fd).serve)
    if settings["idleSeconds"]:
        beside(watch_idleness, settings["idleSeconds"])
    while True:
        pid, status = os.wait()
        if pid == app:
            cause = failure_of(status, fd is not None)
            if cause is not None:
                fail(cause)
            end("ended")


main()
