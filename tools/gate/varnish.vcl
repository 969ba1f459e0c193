vcl 4.1;
# Varnish 7 or later in front of the gate at 127.0.0.1:8000.

backend gate {
  .host = "127.0.0.1";
  .port = "8000";
}

# Long polls need their If-None-Match, and WebSockets a connection of their own.
sub vcl_recv {
  if (req.http.Upgrade ~ "(?i)websocket") {
    return (pipe);
  }
  if (req.http.X-Queue-Token) {
    return (pass);
  }
}

sub vcl_pipe {
  if (req.http.Upgrade) {
    set bereq.http.Upgrade = req.http.Upgrade;
    set bereq.http.Connection = req.http.Connection;
  }
}

# The built-in rules bypass the cache for any cookie, so admitted visitors would get no cached static files. Sluice's own
# cookies need no bypass. Do not remove them: the gate needs them.
sub vcl_req_cookie {
  if (req.http.Cookie ~ "^(__Host-sluice[^;]*(; *|$))+$") {
    return;
  }
}
