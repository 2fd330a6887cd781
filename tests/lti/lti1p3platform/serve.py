"""A small LMS around lti1p3platform, which makes and checks all LTI messages. This file adds storage and pages."""

import json
import sys
from html import escape
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

from jwcrypto.jwk import JWK
from lti1p3platform.ltiplatform import LTI1P3PlatformConfAbstract
from lti1p3platform.membership import Context
from lti1p3platform.message_launch import LTIAdvantageMessageLaunchAbstract
from lti1p3platform.oidc_login import OIDCLoginAbstract
from lti1p3platform.registration import Registration
from lti1p3platform.request import Request
from lti1p3platform.response import Response, generate_next_link
from lti1p3platform.score import UpdateScoreStatus
from lti1p3platform.service_connector import AssignmentsGradesService, NamesRoleProvisioningService

TOOL = sys.argv[1] + "lti/"
MEMBERS = ["Teacher", "Ada", "Ben", "Cem"]
STORAGE = Path(__file__).with_name("storage.js").read_text()

links: list[dict] = []
# In the order of arrival, whatever their timestamps.
scores: list[dict] = []


def roles_of(user: str) -> list[str]:
    return ["http://purl.imsglobal.org/vocab/lis/v2/membership#" + ("Instructor" if user == "Teacher" else "Learner")]


class Platform(LTI1P3PlatformConfAbstract):
    def init_platform_config(self) -> None:
        key = JWK.generate(kty="RSA", size=2048)
        self._registration = (
            Registration()
            .set_iss(BASE)
            .set_client_id("drydock")
            .set_deployment_id("1")
            .set_oidc_login_url(TOOL + "login")
            .set_launch_url(TOOL + "launch")
            .set_deeplink_launch_url(TOOL + "launch")
            .set_tool_key_set_url(TOOL + "jwks")
            .set_platform_public_key(key.export_to_pem().decode())
            .set_platform_private_key(key.export_to_pem(private_key=True, password=None).decode())
        )

    def get_registration_by_params(self) -> Registration:
        return self._registration


class PlainRequest(Request):
    def build_metadata(self, request: dict) -> dict:
        return request


class Login(OIDCLoginAbstract):
    def set_lti_message_hint(self, **query: str) -> None:
        self._lti_message_hint = json.dumps(query)

    def get_redirect(self, url: str) -> str:
        return url


class Launch(LTIAdvantageMessageLaunchAbstract):
    def prepare_launch(self, preflight_response: dict) -> None:
        user = preflight_response["login_hint"]
        hint = json.loads(preflight_response["lti_message_hint"])
        course = hint.get("course", "Docker 101")
        self.set_user_data(user, roles_of(user), full_name=user)
        self.set_launch_context_claim(course, context_title=course)
        self.set_nrps(f"{BASE}/members?limit=2")
        if "link" not in hint:
            self.set_dl(f"{BASE}/linked")
            return
        link = links[int(hint["link"])]
        self.set_launch_url(link["url"])
        self.set_resource_link_claim(hint["link"], title=link["title"])
        self.set_custom_parameters_claim(link["custom"])
        self.set_ags(f"{BASE}/columns", f"{BASE}/column?" + urlencode({"id": f"{course}: {link['lineItem']['label']}"}))

    def render_launch_form(self, launch_data: dict) -> str:
        inputs = "".join(f'<input type="hidden" name="{n}" value="{escape(launch_data[n])}">' for n in ("id_token", "state"))
        form = f'<form method="post" action="{escape(launch_data["launch_url"])}">{inputs}</form>'
        return form + "<script>document.forms[0].submit()</script>"


class Grades(AssignmentsGradesService):
    # Each link has its column from the deep link.
    find_lineitems = find_lineitem = create_lineitem = update_lineitem = delete_lineitem = get_results = None

    def update_score(self, line_item_id: str, score: dict) -> UpdateScoreStatus:
        scores.append({**score, "column": line_item_id})
        return UpdateScoreStatus.SUCCESS


class Roster(NamesRoleProvisioningService):
    def get_member_data_page(self, limit: int, page: int = 1) -> dict:
        users = MEMBERS[(page - 1) * limit : page * limit]
        content = [{"user_id": user, "name": user, "roles": roles_of(user)} for user in users]
        return {"content": content, "has_next": page * limit < len(MEMBERS)}

    def get_context_by_id(self) -> Context:
        return Context("Docker 101", "D101", "Docker 101")


def gradebook() -> str:
    latest = {f"{s['userId']}, {s['column']}": f"{s['scoreGiven']} of {s['scoreMaximum']}" for s in scores}
    return "".join(f"<p>{escape(cell)}: {mark}</p>" for cell, mark in latest.items())


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        url = urlsplit(self.path)
        query = dict(parse_qsl(url.query))
        length = int(self.headers.get("Content-Length", 0))
        body = self.rfile.read(length)
        if len(body) < length:
            return
        request = {"method": self.command, "headers": self.headers, "get_data": query}
        match url.path:
            case "/course":
                frame = f'<iframe title="Tool" src="/start?{escape(url.query)}" width="100%" height="600"></iframe>'
                # Django's default, with which a window that the frame opens has no opener
                self.reply(f"<script>{STORAGE}</script>{frame}", headers={"Cross-Origin-Opener-Policy": "same-origin"})
            case "/start":
                login = Login(None, platform)
                login.set_lti_message_hint(**query)
                storage = "&lti_storage_target=_parent" if "storage" in query else ""
                self.reply("", 302, {"Location": login.initiate_login(query["user"]) + storage})
            case "/authorize":
                self.reply(Launch(PlainRequest(request), platform).lti_launch())
            case "/keys":
                self.reply(platform.get_jwks())
            case "/token":
                self.reply(platform.get_access_token(dict(parse_qsl(body.decode()))))
            case "/linked":
                added = platform.validate_deeplinking_resp(dict(parse_qsl(body.decode())))
                links.extend(added)
                self.reply("Added: " + escape(", ".join(link["title"] for link in added)))
            case "/column/scores":
                grades = Grades(PlainRequest({**request, "json": json.loads(body)}), platform, f"{BASE}/columns")
                self.relay(grades.handle_resp(grades.handle_update_score, line_item_id=query["id"]))
            case "/members":
                numbers = {name: int(value) for name, value in query.items()}
                roster = Roster(PlainRequest({**request, "get_data": numbers}), platform, f"{BASE}/members")
                self.relay(roster.handle_resp(roster.handle_get_members))
            case "/scores":
                self.reply(scores)
            case "/gradebook":
                self.reply(gradebook())
            case _:
                self.reply("", 404)

    do_POST = do_GET

    def relay(self, response: Response) -> None:
        following = (response.result or {}).pop("next", None)
        self.reply(response.result, response.code, following and {"Link": generate_next_link(following)})

    def reply(self, content: Any, status: int = 200, headers: dict | None = None) -> None:
        is_page = isinstance(content, str)
        self.send_response(status)
        self.send_header("Content-Type", "text/html; charset=utf-8" if is_page else "application/json")
        for name, value in (headers or {}).items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write((content if is_page else json.dumps(content)).encode())

    def log_message(self, *_: Any) -> None:
        pass


class Server(ThreadingHTTPServer):
    is_down = False

    def verify_request(self, *_: Any) -> bool:
        return not self.is_down

    def handle_error(self, *details: Any) -> None:
        # the tool is killed in mid-request
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(*details)


server = Server(("127.0.0.1", 0), Handler)
BASE = f"http://127.0.0.1:{server.server_port}"
platform = Platform()
Thread(target=server.serve_forever, daemon=True).start()
urls = {"authorizationUrl": f"{BASE}/authorize", "tokenUrl": f"{BASE}/token", "keysetUrl": f"{BASE}/keys"}
print(json.dumps({"name": "lti1p3platform", "issuer": BASE, "clientId": "drydock", **urls}), flush=True)
for line in sys.stdin:
    server.is_down = line == "down\n"
    print("done", flush=True)
