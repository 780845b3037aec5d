"""Ordeal client library for Python. Copy this file next to your client. Example:

    from ordeal_client import Client, Fail, serve

    class Store(Client):
        def write(self, key, value):
            self.request("PUT", f"/kv/{key}", {"value": value})

        def read(self, key):
            return self.request("GET", f"/kv/{key}")["value"]

    serve(Store)

Write one method for each operation of the workload. It receives the key and the value, if the
operation has them, and returns the result. Raise `Fail` if the operation definitely had no effect.
A refused connection also counts as a failure, unless `request` has already reached a server during
the operation. An AttributeError, ImportError, NameError or TypeError ends the process; any other
error is indeterminate. Printed output goes to stderr, because stdout carries the protocol.

Standard library only, Python 3.8 or newer.
"""

import json
import os
import queue
import sys
import threading
import traceback
import urllib.error
import urllib.request


class Fail(Exception):
    """The operation definitely had no effect, and never will: `raise Fail("precondition")`."""


class Client:
    """One client of a run. `process` is its number, and `home` its preferred node."""

    _has_sent = False  # whether a request of the current operation may have arrived

    def __init__(self, process, home, nodes, workload, options):
        self.process, self.home, self.nodes = process, home, nodes
        self.workload, self.options = workload, options
        self.timeout = 1.0  # time limit of the current operation, in seconds

    def address(self, port=None, node=None):
        """Returns a node's host and port. Defaults: the `home` node and its first port."""
        ports = self.nodes[node or self.home]
        found = ports[port] if port else next(iter(ports.values()))
        return found["host"], found["port"]

    def request(self, method, path, body=None, port=None, node=None):
        """Sends an HTTP request and returns the JSON response. May raise urllib.error.HTTPError."""
        host, number = self.address(port, node)
        data = None if body is None else json.dumps(body).encode()
        headers = {"Content-Type": "application/json"}
        url = f"http://{host}:{number}{path}"
        request = urllib.request.Request(url, data, headers, method=method)
        is_unsent = False
        try:
            with _opener.open(request, timeout=self.timeout) as response:
                return json.loads(response.read() or b"null")
        except urllib.error.URLError as error:
            is_redirected = hasattr(request, "redirect_dict")
            is_unsent = isinstance(error.reason, ConnectionRefusedError) and not is_redirected
            raise
        finally:
            if not is_unsent:
                self._has_sent = True

    def close(self):
        """Called when the client is no longer needed."""


# Nodes run on this machine, so bypass any HTTP proxy.
_opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
_answers, sys.stdout = sys.stdout, sys.stderr
_lock = threading.Lock()


def serve(client_class):
    """Performs operations until stdin closes. Clients run concurrently."""
    inboxes = {}
    for line in sys.stdin:
        message = json.loads(line)
        process = message["process"]
        if message["type"] == "open":
            inboxes[process] = queue.SimpleQueue()
            arguments = (client_class, inboxes[process])
            threading.Thread(target=_work, args=arguments, daemon=True).start()
        inboxes[process].put(message)
        if message["type"] == "close":
            del inboxes[process]


def _work(client_class, inbox):
    try:
        client = None
        while True:
            message = inbox.get()
            if message["type"] == "close":
                return client and client.close()
            if message["type"] == "open":
                names = ("process", "home", "nodes", "workload", "options")
                client = client_class(*(message[name] for name in names))
                outcome = {"type": "ok"}
            else:
                outcome = _perform(client, message)
            with _lock:
                print(json.dumps({"id": message["id"], **outcome}), file=_answers, flush=True)
    except BaseException:
        # A bug in the client would affect every operation, so it ends the process.
        traceback.print_exc()
        os._exit(1)


def _perform(client, message):
    operation = getattr(client, message["f"], None)
    if operation is None:
        return _outcome("fail", "not-offered", f"the client has no {message['f']}")
    client.timeout = message["timeoutMs"] / 1000
    client._has_sent = False
    try:
        words = [message[name] for name in ("key", "value") if name in message]
        return {"type": "ok", "value": operation(*words)}
    except Fail as error:
        return _outcome("fail", str(error) or "refused", str(error) or "refused")
    except (AttributeError, ImportError, NameError, TypeError):
        raise
    except Exception as error:
        reason = getattr(error, "reason", error)
        # A refused request was never sent, but an earlier one may have taken effect.
        is_refused = isinstance(reason, ConnectionRefusedError)
        kind = "fail" if is_refused and not client._has_sent else "info"
        return _outcome(kind, type(reason).__name__, str(error))


def _outcome(kind, code, text):
    return {"type": kind, "error": {"code": code, "text": text}}
