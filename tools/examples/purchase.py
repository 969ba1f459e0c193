"""Buys tickets from a shop's server, for an event with `identity: keyed`. It needs only Python's standard library.

    SLUICE_URL=http://127.0.0.1:8080 SLUICE_KEY=... python3 purchase.py EVENT USER AREA QUANTITY CARD_TOKEN ATTEMPT_ID

Repeat an attempt with the same id. Another card is a new attempt.
"""
import http.client
import json
import os
import pathlib
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
from typing import Any


class Refusal(Exception):
    """The request will never take effect. After any other error, the outcome is unknown: keep the order open."""


def call(method: str, path: str, token: str, body: Any = None, key: str = "") -> Any:
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json", "Prefer": "wait=5"}
    if key:
        headers["Idempotency-Key"] = urllib.parse.quote(key)
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(f"{os.environ['SLUICE_URL']}/api/v1{path}", data, headers, method=method)
    for _ in range(60):
        try:
            with urllib.request.urlopen(request, timeout=40) as response:
                return json.loads(response.read() or "{}")
        except urllib.error.HTTPError as error:
            problem = json.load(error) if error.headers.get_content_type() == "application/problem+json" else {}
            if problem.get("final") and not path.startswith("/reservations/"):  # a failed read decides no payment
                raise Refusal(problem["code"]) from None
            if error.code < 500 and error.code not in (408, 409, 429):
                raise RuntimeError(problem.get("detail", error.reason)) from None
            time.sleep(int(error.headers.get("Retry-After", 1)))
        except (OSError, http.client.HTTPException):
            time.sleep(1)
    raise TimeoutError(f"no decision on {method} {path}")


def enter(event: str, user: str) -> str:
    """Waits for the user's turn, and returns the admission token."""
    entry = call("POST", f"/events/{event}/queue", os.environ["SLUICE_KEY"], {"userId": user})
    token = entry["token"]
    while entry["state"] not in ("ADMITTED", "ACTIVE"):
        if entry["phase"] == "SOLD_OUT" or entry["state"] in ("COMPLETED", "LEFT", "EXPIRED"):
            raise Refusal("SOLD_OUT" if entry["phase"] == "SOLD_OUT" else entry["state"])
        time.sleep(entry["pollAfterMs"] / 1000)
        entry = call("GET", f"/events/{event}/queue", token)
    while "admissionToken" not in (claim := call("POST", f"/events/{event}/queue/admission", token, {})):
        time.sleep(1)
    return str(claim["admissionToken"])


def buy(event: str, admission: str, area: str, quantity: int, card_token: str, attempt_id: str) -> str:
    """Returns the reservation's id. Repeated with the same arguments within 24 hours, it charges at most once."""
    body = {"area": area, "quantity": quantity, "payment": {"method": "card", "token": card_token}}
    reservation = call("POST", f"/events/{event}/reservations", admission, body, attempt_id)
    while reservation["paymentPending"]:
        reservation = call("GET", f"/reservations/{reservation['reservationId']}?waitMs=20000", admission)
    if reservation["state"] == "FAILED":  # its hold would count toward the user's limit when they try another card
        try:
            call("DELETE", f"/events/{event}/holds/{reservation['holdId']}", admission)
        except Refusal:
            pass  # the hold has ended already
    if reservation["state"] != "CONFIRMED":
        raise Refusal(reservation.get("reason", reservation["state"]))
    return str(reservation["reservationId"])


if __name__ == "__main__":
    event, user, area, quantity, card_token, attempt_id = sys.argv[1:]
    saved = pathlib.Path(urllib.parse.quote(attempt_id, safe="") + ".token")  # stands for your database
    try:
        if not saved.exists():  # after a crash, do not queue again: the order may have taken the last ticket
            saved.write_text(enter(event, user))
        print("booked", buy(event, saved.read_text(), area, int(quantity), card_token, attempt_id))
    except Refusal as refusal:
        print("refused", refusal)
        sys.exit(2)
