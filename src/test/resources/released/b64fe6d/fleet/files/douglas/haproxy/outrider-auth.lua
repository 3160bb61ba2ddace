-- Written by Outrider, for forward_auth in services.yaml. It asks as Traefik's forwardAuth does, so that one server suits both.

local OF_ONE_HOP = {
  ["connection"] = true, ["content-length"] = true, ["expect"] = true, ["host"] = true, ["keep-alive"] = true,
  ["te"] = true, ["trailer"] = true, ["transfer-encoding"] = true, ["upgrade"] = true,
}

-- HAProxy numbers the values of a header from 0, and takes them from 1.
local function passed_on(headers)
  local all = {}
  for name, values in pairs(headers or {}) do
    if not OF_ONE_HOP[name] then
      all[name] = table.move(values, 0, #values, 1, {})
    end
  end
  return all
end

-- What the server decides by is ours to say, whatever the visitor has sent.
local function question(txn)
  local headers = passed_on(txn.http:req_get_headers())
  for name in pairs(headers) do
    if name == "forwarded" or name:find("^x%Wforwarded%W") or name:find("^x%Woriginal%W") or name:find("^x%Wreal%Wip$") then
      headers[name] = nil
    end
  end
  headers["x-forwarded-for"] = {txn.sf:src()}
  headers["x-real-ip"] = {txn.sf:src()}
  headers["x-forwarded-host"] = {txn.sf:req_fhdr("host")}
  headers["x-forwarded-method"] = {txn.sf:method()}
  headers["x-forwarded-proto"] = {txn.sf:req_fhdr("x-forwarded-proto")}
  headers["x-forwarded-uri"] = {txn.sf:pathq()}
  return headers
end

core.register_action("outrider-auth", {"http-req"}, function(txn, url, wanted)
  local answer = core.httpclient():get{url = url, headers = question(txn), timeout = 10000}
  if not answer or not answer.status or answer.status < 200 then
    return
  end
  local headers = passed_on(answer.headers)
  if answer.status >= 300 then
    txn:set_priv({status = answer.status, headers = headers, body = answer.body or ""})
    txn:set_var("txn.refused", true)
    return
  end
  for name in wanted:gmatch("[^,]+") do
    for _, value in ipairs(headers[name:lower()] or {}) do
      txn.http:req_add_header(name, value)
    end
  end
  txn:set_var("txn.admitted", true)
end, 2)

-- Sends the server's refusal, such as its sign-in page. An action's own reply would have to fit into one buffer.
core.register_service("outrider-refusal", "http", function(applet)
  local refusal = applet:get_priv()
  applet:set_status(refusal.status)
  for name, values in pairs(refusal.headers) do
    for _, value in ipairs(values) do
      applet:add_header(name, value)
    end
  end
  applet:add_header("content-length", #refusal.body)
  applet:start_response()
  applet:send(refusal.body)
end)
