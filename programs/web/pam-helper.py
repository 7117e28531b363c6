# pam-helper.py SETTINGS: checks one Unix account with PAM for the portal (docs/development/web-services.md#pam).
# systemd runs it as root for each connection, which is its stdin and stdout. It needs only Python's standard library.
import ctypes
import grp
import json
import os
import pwd
import re
import subprocess
import sys

SERVICE = b"hpcha"
MAX_REQUEST_BYTES = 8192
LOWEST_UID = 1000
NOBODY_UIDS = (65534, 4294967294)
NO_SHELLS = ("nologin", "false", "true", "sync", "halt", "shutdown")

# From <security/_pam_types.h>.
PAM_SUCCESS, PAM_BUF_ERR, PAM_CONV_ERR = 0, 5, 19
PAM_USER, PAM_RHOST = 2, 4
PAM_PROMPT_ECHO_OFF, PAM_PROMPT_ECHO_ON = 1, 2
PAM_DISALLOW_NULL_AUTHTOK, PAM_SILENT = 0x1, 0x8000


class Refused(Exception):
    """The account may not sign in. The message is logged, so it never contains the name or the password."""


class Message(ctypes.Structure):
    _fields_ = [("style", ctypes.c_int), ("text", ctypes.c_char_p)]


class Response(ctypes.Structure):
    _fields_ = [("text", ctypes.c_void_p), ("code", ctypes.c_int)]


Converse = ctypes.CFUNCTYPE(
    ctypes.c_int,
    ctypes.c_int,
    ctypes.POINTER(ctypes.POINTER(Message)),
    ctypes.POINTER(ctypes.c_void_p),
    ctypes.c_void_p,
)


class Conversation(ctypes.Structure):
    _fields_ = [("converse", Converse), ("data", ctypes.c_void_p)]


def conversation(password):
    """Answers the first hidden prompt. Any other prompt fails, so that no module can start a change of password."""
    libc = ctypes.CDLL("libc.so.6")
    libc.calloc.restype = libc.strdup.restype = ctypes.c_void_p
    libc.calloc.argtypes = [ctypes.c_size_t, ctypes.c_size_t]
    answers = [] if password is None else [password]

    def converse(count, messages, result, _data):
        styles = [messages[index].contents.style for index in range(count)]
        if PAM_PROMPT_ECHO_ON in styles or styles.count(PAM_PROMPT_ECHO_OFF) > len(answers):
            return PAM_CONV_ERR
        # libpam frees the responses, so they must come from the C allocator.
        memory = libc.calloc(count, ctypes.sizeof(Response))
        if not memory:
            return PAM_BUF_ERR
        if PAM_PROMPT_ECHO_OFF in styles:
            responses = ctypes.cast(memory, ctypes.POINTER(Response))
            responses[styles.index(PAM_PROMPT_ECHO_OFF)].text = libc.strdup(answers.pop())
        result[0] = memory
        return PAM_SUCCESS

    return Conversation(Converse(converse), None)


def run_pam(name, password, address):
    """Runs the auth stack unless the password is None, and then the account stack."""
    pam = ctypes.CDLL("libpam.so.0", mode=ctypes.RTLD_GLOBAL)
    pam.pam_strerror.restype = ctypes.c_char_p
    handle, talk, user = ctypes.c_void_p(), conversation(password), ctypes.c_char_p()
    flags = PAM_SILENT | PAM_DISALLOW_NULL_AUTHTOK
    status = pam.pam_start(SERVICE, name, ctypes.byref(talk), ctypes.byref(handle))
    if status != PAM_SUCCESS:
        raise OSError("pam_start failed with code %d" % status)

    def call(function, *arguments):
        nonlocal status
        status = getattr(pam, function)(handle, *arguments)
        if status != PAM_SUCCESS:
            raise Refused("%s: %s" % (function, pam.pam_strerror(handle, status).decode(errors="replace")))

    try:
        call("pam_set_item", PAM_RHOST, address)
        if password is not None:
            call("pam_authenticate", flags)
        call("pam_acct_mgmt", flags)
        call("pam_get_item", PAM_USER, ctypes.byref(user))
        if user.value != name:
            raise Refused("a PAM module changed the user name")
    finally:
        pam.pam_end(handle, status)


def regular_account(name):
    """The rules are those of the helper that runs jobs (src/portal/helpers/user/unix-account.ts)."""
    try:
        account = pwd.getpwnam(name)
    except KeyError:
        raise Refused("there is no such account") from None
    # A directory may ignore case or resolve aliases, and one account must not become two portal users.
    if account.pw_name != name:
        raise Refused("the account has another name")
    if account.pw_uid < LOWEST_UID or account.pw_uid in NOBODY_UIDS or account.pw_gid == 0:
        raise Refused("it is a system account")
    shell = account.pw_shell or "/bin/sh"
    with open("/etc/shells", encoding="utf-8") as file:
        shells = [line.split("#")[0].strip() for line in file]
    if shell not in shells or os.path.basename(shell) in NO_SHELLS:
        raise Refused("it has no login shell")
    # The account stack of pam_unix ignores `usermod -L`. getent(1) exits with 2 if the account has no shadow entry.
    shadow = subprocess.run(["/usr/bin/getent", "--", "shadow", name], stdout=subprocess.PIPE, check=False)
    if shadow.returncode not in (0, 2):
        raise OSError("getent shadow failed with code %d" % shadow.returncode)
    if re.match(rb"[^:]*:!+[^!*:]", shadow.stdout):
        raise Refused("it is locked")
    return account


def group_id(name):
    try:
        return grp.getgrnam(name).gr_gid
    except KeyError:
        return None


def admitted_groups(account, admitted):
    own = os.getgrouplist(account.pw_name, account.pw_gid)
    groups = [name for name in admitted if group_id(name) in own]
    if not groups:
        raise Refused("it is in no group of web.pam.roles")
    return groups


def c_string(text):
    """C would cut a string at a NUL, and so accept a password with anything appended."""
    if not isinstance(text, str) or re.search("[\0\ud800-\udfff]", text):
        raise Refused("the request is invalid")
    return text.encode()


def read_request(line):
    try:
        request = json.loads(line)
        ask, name, address = request["ask"], request["name"], c_string(request["address"])
        password = None if ask == "account" else c_string(request["password"])
        if ask in ("account", "password") and re.fullmatch(r"[a-z_][a-z0-9_.-]{0,31}", name):
            return name, password, address
    except (ValueError, KeyError, TypeError):
        raise Refused("the request is invalid") from None
    raise Refused("the request is invalid")


def check(line, settings_path):
    name, password, address = read_request(line)
    with open(settings_path, encoding="utf-8") as file:
        admitted = json.load(file).get("pam", {}).get("roles", {})
    account = regular_account(name)
    # PAM never sees the password of an account outside these groups, so the portal cannot be used to guess or lock it.
    admitted_groups(account, admitted)
    run_pam(name.encode(), password, address)
    # SSSD updates its cache of the groups during the authentication.
    return admitted_groups(account, admitted)


def main():
    line = sys.stdin.buffer.readline(MAX_REQUEST_BYTES)
    with os.fdopen(os.dup(1), "w") as connection:
        # Whatever a PAM module prints goes to the journal, and cannot be mistaken for the response.
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(2, 1)
        try:
            response = {"kind": "accepted", "groups": check(line, sys.argv[1])}
        except Refused as refusal:
            response = {"kind": "refused", "why": str(refusal)}
        connection.write(json.dumps(response) + "\n")


main()
