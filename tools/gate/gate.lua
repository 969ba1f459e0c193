-- For haproxy.cfg: asks a Sluice node whether a request may pass. Sets txn.gate to the status, txn.gate_cookie to a new
-- visitor's cookie, and txn.gate_refusal if queueing would not help.
local forwarded = {
  "accept", "accept-language", "authorization", "cookie", "sec-fetch-mode", "sec-fetch-site", "user-agent", "x-queue-token",
  "x-forwarded-for",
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
  local answer = core.httpclient():get({ url = url, headers = headers, timeout = 3000 })
  txn:set_var("txn.gate", answer and answer.status or 0)
  local cookie = answer and answer.headers and answer.headers["set-cookie"]
  if cookie then
    txn:set_var("txn.gate_cookie", cookie[0])
  end
  local refusal = answer and answer.headers and answer.headers["x-gate-refusal"]
  if refusal then
    txn:set_var("txn.gate_refusal", refusal[0])
  end
end, 1)
