"""An example client for the register workload, for a store with an HTTP API."""

from urllib.error import HTTPError

from ordeal_client import Client, Fail, serve


class Store(Client):
    def read(self, key):
        try:
            return self.request("GET", f"/kv/{key}")["value"]
        except HTTPError as error:
            if error.code == 404:
                return None
            raise

    def write(self, key, value):
        self.request("PUT", f"/kv/{key}", {"value": value})

    def cas(self, key, change):
        old, new = change
        try:
            self.request("POST", f"/kv/{key}/cas", {"from": old, "to": new})
        except HTTPError as error:
            if error.code == 409:
                raise Fail("precondition")
            raise


serve(Store)
