-- For haproxy.cfg: asks a Sluice node whether a request may pass. Sets txn.gate to the status, txn.gate_cookie to a new
-- visitor's cookie, txn.gate_refusal if queueing would not help, and txn.gate_unattended if no person waits for the response.
local forwarded = {
  "accept", "accept-language", "authorization", "cookie", "purpose", "sec-fetch-dest", "sec-fetch-mode", "sec-fetch-site",
  "sec-purpose", "user-agent", "x-queue-token", "x-forwarded-for",
}

core.register_action("gate", { "http-req" }, function(txn, url)
  local asked = txn.http:req_get_headers()
  local headers = {}
  for _, name in ipairs(forwarded) do
    local values = asked[name]
    if values and (name == "cookie" or #values[0] <= 4000) then -- a node would refuse a very long header
      headers[name] = values
    end
  end
  local use = txn:get_var("txn.gate_use")
  if use then
    url = url .. "&" .. use .. "=1"
  end
  local answer = core.httpclient():get({ url = url, headers = headers, timeout = 3000 })
  txn:set_var("txn.gate", answer and answer.status or 0)
  for variable, name in pairs({ cookie = "set-cookie", refusal = "x-gate-refusal", unattended = "x-gate-unattended" }) do
    local values = answer and answer.headers and answer.headers[name]
    if values then
      txn:set_var("txn.gate_" .. variable, values[0])
    end
  end
end, 1)
