#!/usr/bin/env python3
"""Records the responses of the real podinfo, with and without a real Redis.

    bash prepare.sh DIR
    unshare -n python3 -B podinfo.py DIR > podinfo.json     # as root
"""
import http.client
import json
import socket
import subprocess as sp
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from record import environment

PAGES = ["GET /", "GET / Mozilla/5.0", "GET /?a=b", "GET /api/info Mozilla/5.0", "GET /version", "HEAD /", "POST /",
         "GET /healthz", "GET /readyz", "GET /readyz?full=1", "POST /readyz", "GET /readyz/", "GET /redy",
         "GET /redy Mozilla/5.0", "GET /status/503", "GET /delay/1", "GET /cache", "GET /cache/a/b"]
CACHE = [f"{method} /cache/cart" for method in "GET POST GET PUT GET PATCH HEAD OPTIONS DELETE GET DELETE".split()]
FAILING = ["POST /cache/cart", "GET /cache/cart", "DELETE /cache/cart", "GET /", "GET /readyz"]


def cache(name, url, redis, requests=FAILING):
    return {"name": name, "env": {"PODINFO_CACHE_SERVER": url}, "redis": redis, "requests": requests}


CASES = [
    {"name": "defaults", "requests": PAGES + CACHE},
    {"name": "variables", "requests": ["GET /"],
     "env": {"PODINFO_UI_MESSAGE": '<b>Books</b> & "책"', "PODINFO_UI_COLOR": "#08735a"}},
    {"name": "ignored-variables", "requests": ["GET /"],
     "env": {"PODINFO_UI_MESSAGE": "", "PODINFO_PORT": "tcp://127.0.0.1:80"}},
    {"name": "flags", "args": ["--port-metrics=9797", "--grpc-port=9999", "--ui-message=flag"], "requests": ["GET /"],
     "env": {"PODINFO_UI_MESSAGE": "variable", "PODINFO_PORT": "8080"}},
    cache("no-password", "tcp://127.0.0.1:6379", "open", CACHE),
    cache("password", "tcp://:secret@127.0.0.1:6379", "password", CACHE),
    cache("redis-scheme", "redis://default:s%65cret@127.0.0.1:6379/0", "password"),
    cache("wrong-password", "tcp://:wrong@127.0.0.1:6379", "password"),
    cache("missing-password", "tcp://127.0.0.1:6379", "password"),
    cache("needless-password", "tcp://:secret@127.0.0.1:6379", "open"),
    cache("missing-scheme", "127.0.0.1:6379", "open"),
    cache("missing-port", "tcp://127.0.0.1", "open"),
    cache("redis-down", "tcp://127.0.0.1:6379", "down"),
    cache("packets-dropped", "tcp://127.0.0.1:6379", "drops"),
]
FIELDS = {
    "redis": "open: needs no password; password: needs `secret`; down: refuses connections; drops: ignores them, as behind a NetworkPolicy.",
    "ports": "The TCP ports on which podinfo listens. Requests go to the first.",
    "request": "The method, the path, and any user agent. POST and PUT send the name of their method as the body.",
    "status": "0 if the connection was closed without a response.",
    "body": "Is left out for HTML. Members of JSON that describe the machine or the build are removed, as is the logo.",
    "waits": "Whether the request took 30 seconds or more.",
}
REMOVED = ["hostname", "revision", "commit", "logo", "goos", "goarch", "runtime", "num_goroutine", "num_cpu"]


def ports_of(process):
    rows = sp.check_output(["ss", "-Hltnp"], text=True).splitlines()
    return sorted(int(row.split()[3].split(":")[-1]) for row in rows if f"pid={process.pid}," in row)


def start(stack, argv, **options):
    process = stack.enter_context(sp.Popen(argv, stdout=sys.stderr, **options))
    stack.callback(process.kill)
    while not ports_of(process):
        assert process.poll() is None, argv
        time.sleep(0.2)
    time.sleep(1)
    return ports_of(process)


def ask(port, request):
    method, path, *agent = request.split()
    client, began = http.client.HTTPConnection("127.0.0.1", port, timeout=120), time.monotonic()
    client.request(method, path, method if method in ("POST", "PUT") else None, {"User-Agent": "".join(agent) or "curl"})
    try:
        response = client.getresponse()
        status, kind, body = response.status, response.getheader("Content-Type", ""), response.read().decode()
    except http.client.RemoteDisconnected:
        status, kind, body = 0, "", ""
    if "json" in kind:
        body = {name: value for name, value in json.loads(body).items() if name not in REMOVED}
    seen = {"request": request, "status": status, "type": kind, "waits": time.monotonic() - began >= 30}
    return seen if "html" in kind else seen | {"body": body}


def record(tools, case):
    env, redis = environment(tools), case.get("redis")
    with ExitStack() as stack:
        if redis in ("open", "password"):
            argv = ["redis-server", "--bind", "127.0.0.1", "--requirepass", "secret" if redis == "password" else ""]
            start(stack, argv, env=env, cwd=stack.enter_context(tempfile.TemporaryDirectory()))
        if redis == "drops":  # Linux drops a SYN while the queue of the socket is full.
            stack.enter_context(socket.create_server(("127.0.0.1", 6379), backlog=0))
            stack.enter_context(socket.create_connection(("127.0.0.1", 6379)))
        ports = start(stack, ["podinfo", *case.get("args", [])], env=env | case.get("env", {}), cwd=tools)
        return case | {"ports": ports, "requests": [ask(ports[0], request) for request in case["requests"]]}


def main(tools):
    assert [name for _, name in socket.if_nameindex()] == ["lo"], "needs a new network namespace"
    sp.run(["ip", "link", "set", "lo", "up"], check=True)
    versions = {name: sp.check_output([name, "-v"], env=environment(tools), text=True).strip()
                for name in ("podinfo", "redis-server")}
    print(json.dumps({"fields": FIELDS, "versions": versions, "cases": [record(tools, c) for c in CASES]}, indent=1))


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve()) if len(sys.argv) == 2 else sys.exit(__doc__)
