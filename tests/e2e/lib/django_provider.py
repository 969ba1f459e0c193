"""An OpenID Connect provider by Debian's Django OAuth Toolkit, with the users of `outside/oidc_provider.mjs`.

    /usr/bin/python3 django_provider.py FOLDER PORT SECRET REDIRECT-URI..."""
import subprocess
import sys

import django
from django.conf import settings

folder, port, secret, *uris = sys.argv[1:]
settings.configure(
    SECRET_KEY=secret, ALLOWED_HOSTS=["localhost"], ROOT_URLCONF=__name__, LOGIN_URL="/login/", USE_TZ=True,
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": f"{folder}/provider.sqlite3"}},
    INSTALLED_APPS=["django.contrib.auth", "django.contrib.contenttypes", "django.contrib.sessions", "oauth2_provider"],
    MIDDLEWARE=["django.contrib.sessions.middleware.SessionMiddleware", "django.middleware.common.CommonMiddleware",
                "django.contrib.auth.middleware.AuthenticationMiddleware"],
    OAUTH2_PROVIDER={"OIDC_ENABLED": True, "PKCE_REQUIRED": True, "OAUTH2_VALIDATOR_CLASS": f"{__name__}.Validator",
                     "SCOPES": {"openid": "", "profile": "", "email": ""},
                     "OIDC_RSA_PRIVATE_KEY": subprocess.check_output(["openssl", "genrsa", "2048"], text=True)})
django.setup()

from django.contrib import auth  # noqa: E402
from django.core.management import call_command  # noqa: E402
from django.http import HttpResponse, HttpResponseRedirect  # noqa: E402
from django.urls import include, path  # noqa: E402
from oauth2_provider.models import Application  # noqa: E402
from oauth2_provider.oauth2_validators import OAuth2Validator  # noqa: E402


class Validator(OAuth2Validator):
    def get_additional_claims(self, request):
        name = request.user.username
        return {"sub": name, "name": f"{name} Lee", "email": f"{name}@example.edu",
                "groups": ["box-office" if name.startswith("clerk") else "students"]}


def login(request):
    if request.method == "GET":
        return HttpResponse('<form method="post"><input name="username"><input name="password"><button>Sign in</button></form>')
    auth.login(request, auth.get_user_model().objects.get_or_create(username=request.POST["username"])[0])
    return HttpResponseRedirect(request.GET["next"])


urlpatterns = [path("login/", login)]
urlpatterns.append(path("o/", include("oauth2_provider.urls", namespace="oauth2_provider")))
call_command("migrate", verbosity=0)
Application.objects.update_or_create(client_id="sluice", defaults={
    "client_secret": secret, "redirect_uris": " ".join(uris), "client_type": "confidential", "authorization_grant_type": "authorization-code",
    "algorithm": "RS256", "skip_authorization": True})
call_command("runserver", f"127.0.0.1:{port}", "--noreload")
