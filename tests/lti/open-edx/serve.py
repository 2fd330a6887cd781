"""Serves the views and models of Open edX's lti-consumer-xblock, with one LTI component in one course.

The package reaches the rest of Open edX through its `compat` module. Those functions are supplied here.
"""

import json
import sys
from threading import Thread
from types import SimpleNamespace
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, make_server

import django
from django.conf import settings

TOOL = sys.argv[1] + "lti/"
GRADE_MODE = sys.argv[2]
COURSE = "course-v1:Example+Docker+2027"
BLOCK = "block-v1:Example+Docker+2027+type@lti_consumer+block@drydock"
ROLES = {"Teacher": "instructor", "Ada": "student", "Ben": "student", "Moderator": "Community TA"}


class QuietHandler(WSGIRequestHandler):
    def log_message(self, *_: Any) -> None:
        pass


server = make_server("127.0.0.1", 0, None, handler_class=QuietHandler)
BASE = f"http://127.0.0.1:{server.server_port}"
settings.configure(
    SECRET_KEY="test",
    ALLOWED_HOSTS=["127.0.0.1"],
    ROOT_URLCONF=__name__,
    INSTALLED_APPS=["django.contrib.auth", "django.contrib.contenttypes", "config_models", "lti_consumer"],
    MIDDLEWARE=[
        "django.contrib.sessions.middleware.SessionMiddleware",
        "django.contrib.auth.middleware.AuthenticationMiddleware",
    ],
    SESSION_ENGINE="django.contrib.sessions.backends.cache",
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}},
    MIGRATION_MODULES={"auth": None, "contenttypes": None, "lti_consumer": None},
    TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}],
    STATIC_URL="/static/",
    LOGGING_CONFIG=None,
    OPENEDX_TELEMETRY=[],
    LMS_ROOT_URL=BASE,
    PLATFORM_NAME="Open edX",
    USAGE_ID_PATTERN=r"(?P<usage_id>[^/]+)",
)
django.setup()

# These imports need the settings.
from django.core.handlers.wsgi import WSGIHandler
from django.core.management import call_command
from django.http import HttpRequest, HttpResponseRedirect, JsonResponse
from django.urls import include, path
from lti_consumer import api
from lti_consumer.data import Lti1p3LaunchData
from lti_consumer.models import LtiConfiguration
from lti_consumer.plugin import compat
from opaque_keys.edx.keys import UsageKey

# What the package publishes to the course's gradebook: the share of the points, by user.
grades: dict[str, float] = {}
location = UsageKey.from_string(BLOCK)
block = SimpleNamespace(
    scope_ids=SimpleNamespace(usage_id=location),
    context_id=COURSE,
    display_name="Drydock",
    lti_1p3_passport_id=None,
    weight=10,
    has_score=True,
    accept_grades_past_due=False,
    is_past_due=lambda: False,
    max_score=lambda: 10,
    set_user_module_score=lambda user, share, *_: grades.update({user: share}),
)
users = dict(enumerate(ROLES))
compat.load_enough_xblock = compat.load_block_as_user = lambda _: block
compat.user_has_studio_write_access = lambda *_: True
compat.get_user_from_external_user_id = lambda user: user
compat.get_course_members = lambda _: {n: {"id": n, "name": user, "roles": [ROLES[user]]} for n, user in users.items()}
compat.batch_get_or_create_externalids = lambda _: {n: SimpleNamespace(external_user_id=u) for n, u in users.items()}

call_command("migrate", run_syncdb=True, verbosity=0)
config = LtiConfiguration.objects.create(
    version=LtiConfiguration.LTI_1P3,
    config_store=LtiConfiguration.CONFIG_ON_DB,
    location=location,
    lti_1p3_oidc_url=TOOL + "login",
    lti_1p3_launch_url=TOOL + "launch",
    lti_advantage_deep_linking_enabled=True,
    lti_advantage_deep_linking_launch_url=TOOL + "launch",
    lti_advantage_enable_nrps=True,
    lti_advantage_ags_mode=GRADE_MODE,
)
config.lti_1p3_passport.lti_1p3_tool_keyset_url = TOOL + "jwks"
config.lti_1p3_passport.save()


def launch_data(user: str) -> Lti1p3LaunchData:
    return Lti1p3LaunchData(
        user, ROLES[user], config.config_id, BLOCK, name=user, context_id=COURSE, context_title="Docker 101"
    )


def start(request: HttpRequest) -> HttpResponseRedirect:
    data = launch_data(request.GET["user"])
    if "link" in request.GET:
        return HttpResponseRedirect(api.get_lti_1p3_content_url(data))
    return HttpResponseRedirect(api.get_lti_1p3_launch_start_url(data, deep_link_launch=True))


urlpatterns = [
    path("api/", include("lti_consumer.plugin.urls")),
    path("start", start),
    path("grades", lambda _: JsonResponse(grades)),
]

info = api.get_lti_1p3_launch_info(launch_data("Teacher"))
registration = {
    "name": "Open edX",
    "issuer": BASE,
    "clientId": info["client_id"],
    "deployments": [info["deployment_id"]],
    "authorizationUrl": info["oidc_callback"],
    "tokenUrl": info["token_url"],
    "keysetUrl": info["keyset_url"],
}
print(json.dumps(registration), flush=True)
server.set_app(WSGIHandler())
Thread(target=lambda: (sys.stdin.read(), server.shutdown()), daemon=True).start()
server.serve_forever()
