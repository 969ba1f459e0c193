"""Django's admin as it runs in production behind a proxy, plus a few plain views. Runs with the Python that has Django:

    django_site.py FOLDER PORT TLS_PORT

FOLDER has site.crt and site.key, and gets the database and the uploads. Proxies call PORT, and direct visitors TLS_PORT."""
import hashlib
import pathlib
import ssl
import sys
import threading

import django
from django.conf import settings

FOLDER = pathlib.Path(sys.argv[1])
settings.configure(
    SECRET_KEY="for tests", ALLOWED_HOSTS=["127.0.0.1"], ROOT_URLCONF=__name__, STATIC_URL="/static/", MEDIA_ROOT=FOLDER / "media",
    SECURE_PROXY_SSL_HEADER=("HTTP_X_FORWARDED_PROTO", "https"), SECURE_SSL_REDIRECT=True, SESSION_COOKIE_SECURE=True, CSRF_COOKIE_SECURE=True,
    PASSWORD_HASHERS=["django.contrib.auth.hashers.MD5PasswordHasher"], DEFAULT_AUTO_FIELD="django.db.models.AutoField",
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": FOLDER / "db.sqlite3"}},
    INSTALLED_APPS=[f"django.contrib.{app}" for app in ("admin", "auth", "contenttypes", "sessions", "messages", "staticfiles")],
    MIDDLEWARE=["django.middleware.security.SecurityMiddleware", "django.middleware.gzip.GZipMiddleware",
                "django.contrib.sessions.middleware.SessionMiddleware", "django.middleware.common.CommonMiddleware",
                "django.middleware.csrf.CsrfViewMiddleware", "django.contrib.auth.middleware.AuthenticationMiddleware",
                "django.contrib.messages.middleware.MessageMiddleware"],
    TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True, "OPTIONS": {"context_processors": [
        "django.template.context_processors.request", "django.contrib.auth.context_processors.auth",
        "django.contrib.messages.context_processors.messages"]}}])
django.setup()

from django import apps, db, http, urls  # noqa: E402
from django.contrib import admin, auth  # noqa: E402
from django.contrib.staticfiles.views import serve as serve_static  # noqa: E402
from django.core.servers.basehttp import ThreadedWSGIServer, WSGIRequestHandler  # noqa: E402
from django.core.wsgi import get_wsgi_application  # noqa: E402
from django.views.decorators.csrf import csrf_exempt  # noqa: E402


class Poster(db.models.Model):
    title = db.models.CharField(max_length=100)
    picture = db.models.FileField()

    class Meta:
        app_label = "auth"  # a model must belong to an installed app


@csrf_exempt
def echo(request):
    """What the application sees of a request."""
    with open(FOLDER / "echoed", "a") as log:
        print(request.method, request.get_full_path(), file=log)
    shown = ("Authorization", "Content-Encoding", "Content-Type", "Accept-Encoding", "Origin", "Range", "X-Custom")
    return http.JsonResponse({"method": request.method, "url": request.build_absolute_uri(), "body": hashlib.sha256(request.read()).hexdigest(),
                              "cookies": {name: len(value) for name, value in sorted(request.COOKIES.items()) if "sluice" not in name},
                              "headers": {name: request.headers.get(name) for name in shown}})


def reply(request):
    """Responds with the status and the header fields that the query names."""
    fields = request.GET.dict()
    status = int(fields.pop("status"))
    response = http.HttpResponse(b"" if status == 204 else b"from the site", status=status)
    for name, value in fields.items():
        response[name] = value
    return response


def cookies(_):
    response = http.HttpResponse("set")
    for n in range(4):
        response.set_cookie(f"large{n}", str(n) * 3000)
    return response


admin.site.register(Poster)
urlpatterns = [urls.path("admin/", admin.site.urls), urls.re_path("^echo", echo), urls.path("gate", echo), urls.path("reply", reply),
               urls.path("cookies", cookies), urls.path("stream", lambda _: http.StreamingHttpResponse(b"%d\n" % n for n in range(1000))),
               urls.path("picture", lambda _: http.FileResponse(Poster.objects.get().picture.open())),
               urls.path("static/<path:path>", serve_static, {"insecure": True})]


def server(port, **environ):
    made = ThreadedWSGIServer(("127.0.0.1", int(port)), WSGIRequestHandler)
    made.base_environ.update(environ)
    made.set_app(get_wsgi_application())
    return made


with db.connection.schema_editor() as editor:
    for model in apps.apps.get_models():
        editor.create_model(model)
auth.get_user_model().objects.create_superuser("ann", password="secret")
apps.apps.get_model("contenttypes.ContentType").objects.get_for_model(Poster)  # cached, so it must be in every copy of the database
db.connection.close()
plain, secure = server(sys.argv[2]), server(sys.argv[3], HTTPS="on")
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain(FOLDER / "site.crt", FOLDER / "site.key")
secure.socket = tls.wrap_socket(secure.socket, server_side=True)
threading.Thread(target=secure.serve_forever, daemon=True).start()
print("ready", flush=True)
plain.serve_forever()
