-- Returns the type, expiry time and content of those of KEYS that exist in databases 0 and 1, and deletes them.
-- If ARGV[2] is 'leaderless', it uses only the selected database.
local call, found, selects = redis.call, {}, ARGV[2] ~= 'leaderless'
for database = 0, selects and 1 or 0 do
  if selects then call('SELECT', database) end
  local left = call('EXISTS', unpack(KEYS))
  for _, key in ipairs(KEYS) do
    if left == 0 then break end
    local kind, content = call('TYPE', key).ok
    if kind == 'string' then
      content = call('GET', key)
      -- Bytes 9 to 16 of a HyperLogLog are a cache.
      if content:sub(1, 4) == 'HYLL' then content = content:sub(1, 8) .. content:sub(17) end
    elseif kind == 'list' then
      content = call('LRANGE', key, 0, -1)
    elseif kind == 'set' then
      content = call('SMEMBERS', key)
      table.sort(content)
    elseif kind == 'zset' then
      content = call('ZRANGE', key, 0, -1, 'WITHSCORES')
    elseif kind == 'hash' then
      local fields = call('HKEYS', key)
      table.sort(fields)
      local times = call('HPEXPIRETIME', key, 'FIELDS', #fields, unpack(fields))
      content = {fields, call('HMGET', key, unpack(fields)), times}
    elseif kind == 'stream' then
      content = call('XINFO', 'STREAM', key, 'FULL')
    end
    if content then
      found[#found + 1] = {database, key, kind, call('PEXPIRETIME', key), content}
      call('DEL', key)
      left = left - 1
    end
  end
end
return found
