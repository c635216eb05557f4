"""Runs the AWS CLI without its start-up time, which is about one CPU second for each command.

usage: cli-server.py FOLDER

The server loads the CLI once and writes the program FOLDER/aws. That program passes its arguments, variables, directory and
standard streams to a forked copy of the server. The server ends when its standard input closes.
"""
import contextlib
import gc
import marshal
import os
import select
import signal
import socket
import sys
import traceback

import awscli.clidriver
import botocore.loaders

CLIENT = """#!{python} -IS
import _socket, marshal, os, sys
server = _socket.socket(_socket.AF_UNIX, _socket.SOCK_SEQPACKET)
server.connect({address!r})
streams = b"".join(fd.to_bytes(4, sys.byteorder) for fd in (0, 1, 2))
server.sendmsg([marshal.dumps((sys.argv, dict(os.environ), os.getcwd()))], [(_socket.SOL_SOCKET, _socket.SCM_RIGHTS, streams)])
sys.exit(int(server.recv(16) or 255))
"""
SERVICES = ["s3", "cloudformation", "lambda", "ecs"]
REQUEST_BYTES_MAX = 1 << 20


def preload_models():
    """Parses the models of the common services, and lets each forked copy reuse the results."""
    load = botocore.loaders.JSONFileLoader.load_file
    cache = {}

    def load_once(self, path):
        if path not in cache:
            cache[path] = load(self, path)
        return cache[path]

    botocore.loaders.JSONFileLoader.load_file = load_once
    loader = botocore.loaders.create_loader()
    loader.load_data("endpoints")
    for service in SERVICES:
        for kind in ("service-2", "endpoint-rule-set-1"):
            loader.load_service_model(service, kind)


def run_command(connection):
    request, streams, _, _ = socket.recv_fds(connection, REQUEST_BYTES_MAX, 3)
    sys.argv, variables, directory = marshal.loads(request)
    for target, stream in enumerate(streams):
        os.dup2(stream, target)
    variables["AWS_DATA_PATH"] = os.environ["AWS_DATA_PATH"]  # The CLI sets it when it is imported.
    os.environ.clear()
    os.environ.update(variables)
    os.chdir(directory)
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)
    try:
        code = awscli.clidriver.main()
    except SystemExit as error:
        code = error.code
    sys.stdout.flush()
    sys.stderr.flush()
    connection.send(str(code or 0).encode())


def reap():
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass


def main(folder):
    address = os.path.join(folder, "socket")
    listener = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    listener.bind(address)
    listener.listen()
    with open(os.open(os.path.join(folder, "aws"), os.O_WRONLY | os.O_CREAT, 0o755), "w") as file:
        file.write(CLIENT.format(python=sys.executable, address=address))
    print("ready", flush=True)
    gc.disable()  # A collection in a forked copy would copy every page.
    preload_models()
    signal.signal(signal.SIGCHLD, lambda *_: reap())
    while sys.stdin not in select.select([sys.stdin, listener], [], [])[0]:
        connection, _ = listener.accept()
        if os.fork() == 0:
            try:
                run_command(connection)
            except BaseException:
                traceback.print_exc()
            os._exit(0)
        connection.close()
    os.remove(address)
    os.remove(os.path.join(folder, "aws"))
    os.rmdir(folder)
    os.killpg(0, signal.SIGKILL)  # The test starts the server in its own process group, which holds unfinished commands.


main(sys.argv[1])
