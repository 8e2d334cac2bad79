-- SPDX-License-Identifier: Apache-2.0
-- Chooses the active cluster for each "listen" section of haproxy.cfg, from the results of HAProxy's health checks.
--
-- A lost cluster that returns still reports itself as active. So the script keeps a time for each cluster, saves it,
-- exchanges it with other instances, and chooses the cluster with the greater one. A time is a table of:
--   since  when the cluster became active, in epoch milliseconds, or STANDBY, MIXED or SOURCE
--   seen   when a daemon last reported it, in epoch seconds; 0 if it was inferred

local STANDBY = -2
local MIXED = -1 -- mirrors at most half of the topics, as a standby with many retired topics does
local SOURCE = 0 -- can accept writes, but is not known to have been made active
local INFERRED = { none = SOURCE, closed = SOURCE, mixed = MIXED } -- by role, while nothing else is known
local PEER = "peer"
local POLL_MS = 100
local FIRST_CHECKS_MS = 10000 -- longer than the interval and the timeouts of a check
local SAVE_INTERVAL_S = 60
local MAX_CLUSTER_NAME = 24 -- HAProxy keeps 127 characters of a check's message, which must hold both times

local state_dir = assert(os.getenv("KMIRRORD_STATE_DIR"), "KMIRRORD_STATE_DIR is not set; set it before lua-load")
local cluster_names = os.getenv("KMIRRORD_CLUSTERS") or ""
local clusters = { cluster_names:match("^%s*([%w._-]+)%s+([%w._-]+)%s*$") }
local first, second = clusters[1], clusters[2]
assert(
    first ~= second and first ~= PEER and second ~= PEER and math.max(#first, #second) <= MAX_CLUSTER_NAME,
    ("KMIRRORD_CLUSTERS = '%s'; accepted: two backend names of at most %d characters, such as 'west east'")
        :format(cluster_names, MAX_CLUSTER_NAME))
local other = { [first] = second, [second] = first }

local addresses = {} -- by topic

local function encode(times)
    local text = ""
    for _, cluster in ipairs(clusters) do
        if times[cluster] then
            text = text .. ("%s=%d@%d;"):format(cluster, times[cluster].since, times[cluster].seen)
        end
    end
    return text
end

-- Adopts the encoded times that were seen more recently. A truncated entry lacks its semicolon, and is ignored.
local function merge(times, text)
    for cluster, since, seen in text:gmatch("([%w._-]+)=(%-?%d+)@(%d+);") do
        local time = { since = math.tointeger(tonumber(since)), seen = math.tointeger(tonumber(seen)) }
        if other[cluster] and time.since and time.seen and (not times[cluster] or time.seen > times[cluster].seen) then
            times[cluster] = time
        end
    end
end

local function restore(address)
    local file = io.open(address.path)
    if file then
        merge(address.times, file:read("a") or "")
        file:close()
    end
end

-- Replaces a file atomically. Returns the error, if any.
local function replace(path, text)
    local temporary = path .. ".tmp"
    local file, open_error = io.open(temporary, "w")
    if not file then
        return open_error
    end
    local _, write_error = file:write(text)
    local _, close_error = file:close()
    return write_error or close_error or select(2, os.rename(temporary, path))
end

-- File access blocks HAProxy, so unchanged times are saved rarely.
local function save(address, now)
    local text = encode(address.times)
    local values = text:gsub("@%d+", "")
    if values ~= address.saved or math.abs(now - address.saved_at) >= SAVE_INTERVAL_S then
        address.save_error = replace(address.path, text .. "\n")
        address.saved, address.saved_at = values, now
    end
end

-- Returns the cluster of a daemon, or PEER.
local function owner(server_name)
    return server_name:match("^(.+)%-%d+$")
end

-- Returns the responses to the latest checks by owner, and whether a server still awaits its first check.
local function responses(address)
    local found, pending = { [first] = {}, [second] = {}, [PEER] = {} }, false
    for name, server in pairs(address.servers) do
        local stats = server:get_stats()
        -- A server in maintenance, such as one whose name does not resolve, is not checked.
        local check = not stats.status:find("^MAINT") and stats.check_status or ""
        pending = pending or check:find("INI") ~= nil
        -- While a check is in flight, HAProxy marks the status with an asterisk and clears the message.
        if not check:find("^%*") then
            address.messages[name] = check == "L7OK" and stats.last_chk or nil
        end
        local role, value = (address.messages[name] or ""):match("^kmirrord (%l+) ?(.*)$")
        if role then
            table.insert(found[owner(name)], { role = role, value = value })
        end
    end
    return found, pending
end

-- Returns a cluster's time after its daemons' responses; nil if it is still unknown.
local function observe(known, reports, now)
    local since
    for _, report in ipairs(reports) do
        local reported = report.value:find("^%d+$") and math.tointeger(tonumber(report.value))
        if reported then
            since = math.max(since or STANDBY, reported == 0 and STANDBY or reported)
        elseif INFERRED[report.role] then
            known = known or { since = INFERRED[report.role], seen = 0 }
        end
    end
    if not since then
        return known
    end
    -- A change must supersede the time of a peer whose clock is ahead.
    local least = known and known.seen + (known.since == since and 0 or 1) or 0
    return { since = since, seen = math.max(now, least) }
end

local function role_of(reports)
    return reports[1] and reports[1].role or "none"
end

-- Returns the active cluster, or nil and the reason.
local function choose(times, found)
    for _, cluster in ipairs(clusters) do
        if not times[cluster] then
            return nil, cluster .. " may be the active cluster, and has reported no time"
        end
    end
    if times[first].since == times[second].since then
        -- A cluster that is the standby now mirrors the other one, whose saved role is therefore outdated.
        for cluster, opposite in pairs(other) do
            if role_of(found[opposite]) == "standby" and #found[cluster] == 0 then
                return cluster
            end
        end
        return nil, "neither cluster is known to be active"
    end
    return times[first].since > times[second].since and first or second
end

-- Returns the reasons why the address might not follow the next move.
local function problems(address, found)
    local list = {}
    for _, cluster in ipairs(clusters) do
        local report = found[cluster][1]
        if address.has_daemons[cluster] and not report then
            table.insert(list, "no daemon of " .. cluster .. " reports its role; check the daemons and their http.listen")
        elseif report and report.role == "mixed" and report.value == "" then
            table.insert(list, cluster .. " has stopped only some of the mirror's topics; after a partial move, pin the address")
        elseif report and report.role == "none" and role_of(found[other[cluster]]) == "active" then
            table.insert(list, cluster .. " does not mirror the topic, so the address cannot move to it")
        end
    end
    if #list == 0 and role_of(found[first]) == "none" and role_of(found[second]) == "none" then
        table.insert(list, "no mirror has the topic " .. address.topic .. "; name the listen section after a mirrored topic")
    end
    if address.save_error then
        table.insert(list, "cannot save the times: " .. address.save_error .. "; make KMIRRORD_STATE_DIR writable")
    end
    return list
end

local function publish(address, found)
    local cluster, reason = choose(address.times, found)
    local lines = problems(address, found)
    address.cluster, address.healthy = cluster, cluster ~= nil and #lines == 0
    table.insert(lines, 1, cluster and "clients go to " .. cluster or "clients are rejected: " .. reason)
    local status = table.concat(lines, "\n")
    if status ~= address.status then
        address.status = status
        core.log(address.healthy and core.notice or core.warning, address.topic .. ": " .. table.concat(lines, ". "))
    end
end

local function update(address, overdue)
    local found, pending = responses(address)
    local times, now = address.times, core.now().sec
    for _, peer in ipairs(found[PEER]) do
        merge(times, peer.value)
    end
    for _, cluster in ipairs(clusters) do
        times[cluster] = observe(times[cluster], found[cluster], now)
    end
    for cluster, opposite in pairs(other) do
        local is_followed = times[opposite] and times[opposite].since == STANDBY
        if not times[cluster] and (is_followed or not address.has_daemons[cluster]) then
            times[cluster] = { since = SOURCE, seen = 0 }
        end
    end
    save(address, now)
    -- The saved times can predate a move, so the first choice waits for the first check of every server.
    if address.status or overdue or not pending then
        publish(address, found)
    end
end

-- Returns nil for a section that checks no daemon.
local function address_of(topic, servers)
    local has_daemons, misnamed = {}, nil
    for name in pairs(servers) do
        if other[owner(name)] then
            has_daemons[owner(name)] = true
        elseif owner(name) ~= PEER then
            misnamed = name
        end
    end
    if not next(has_daemons) then
        return nil
    end
    assert(not misnamed, ("server '%s' in listen %s; accepted names: %s-NUMBER, %s-NUMBER and peer-NUMBER")
        :format(misnamed, topic, first, second))
    local path = state_dir .. "/kmirrord-" .. topic .. ".times"
    return { topic = topic, servers = servers, has_daemons = has_daemons, path = path, times = {}, messages = {} }
end

core.register_init(function()
    for _, cluster in ipairs(clusters) do
        assert(core.backends[cluster], "KMIRRORD_CLUSTERS names '" .. cluster .. "'; add a backend of that name")
    end
    for name, proxy in pairs(core.frontends) do
        addresses[name] = address_of(name, proxy.servers)
    end
end)

core.register_task(function()
    -- Not during initialization, which precedes a chroot.
    for _, address in pairs(addresses) do
        restore(address)
    end
    local elapsed_ms = 0
    -- After a reload, the old process no longer checks, and must not overwrite the new one's files.
    while core.get_info().Stopping == 0 do
        for topic, address in pairs(addresses) do
            local ok, failure = pcall(update, address, elapsed_ms >= FIRST_CHECKS_MS)
            if not ok then
                address.cluster, address.healthy = nil, false
                address.status = "clients are rejected: kmirrord.lua failed: " .. tostring(failure)
                core.Alert(topic .. ": " .. address.status)
            end
        end
        core.msleep(POLL_MS)
        elapsed_ms = elapsed_ms + POLL_MS
    end
end)

-- Sets txn.cluster to the backend of the active cluster, if it is known.
core.register_action("kmirrord-route", { "tcp-req" }, function(txn)
    local topic = txn.f:fe_name()
    local address = assert(addresses[topic], "listen " .. topic .. " has no daemon; add servers named CLUSTER-NUMBER")
    while not address.status do
        core.msleep(POLL_MS)
    end
    if address.cluster then
        txn:set_var("txn.cluster", address.cluster)
    end
end)

core.register_service("kmirrord-status", "http", function(applet)
    local address = addresses[applet.path:match("^/active%-topic/(.+)$")]
    local status, body = 404, "not found; available paths: /active-topic/TOPIC for each listen section"
    if address then
        status, body = address.healthy and 200 or 503, address.status or "clients wait for the first checks"
        applet:add_header("kmirrord-role", PEER)
        applet:add_header("kmirrord-times", encode(address.times))
    end
    applet:set_status(status)
    applet:add_header("content-type", "text/plain")
    applet:add_header("content-length", #body + 1)
    applet:start_response()
    applet:send(body .. "\n")
end)
