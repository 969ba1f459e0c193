vcl 4.1;
# Varnish 7 or later in front of the gate at 127.0.0.1:8000.

backend gate {
  .host = "127.0.0.1";
  .port = "8000";
  .first_byte_timeout = 670s; # the gate holds a request with Prefer: wait
}

# Requests that wait must not hold up others for the same URL, and WebSockets need a connection of their own.
sub vcl_recv {
  if (req.http.Upgrade ~ "(?i)websocket") {
    return (pipe);
  }
  if (req.http.X-Queue-Token || req.http.Prefer) {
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
