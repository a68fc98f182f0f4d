-- Creates those of KEYS that have a content below. A name that ends in 2 has another content, and expires.
-- If ARGV[1] is 'single', a collection has only one element, so that a random choice has only one result.
-- If ARGV[2] is 'leaderless', a sorted set takes the place of a stream.
local call, single = redis.call, ARGV[1] == 'single'
for _, key in ipairs(KEYS) do
  local name = key:match('[^}]*$')
  local second = name:sub(-1) == '2'
  local kind = second and name:sub(1, -2) or name
  if ARGV[2] == 'leaderless' and kind == 'stream' then
    call('ZADD', key, 1, 3)
    if not single then call('ZADD', key, 2, 1, 3, 2) end
  elseif kind == 'string' then
    call('SET', key, second and 'hello there' or 'hello world')
  elseif kind == 'number' then
    call('SET', key, second and '-7' or '10')
  elseif name:sub(1, 6) == 'weight' then
    call('SET', key, 9 - name:sub(7))
  elseif kind == 'numbers' then
    call('RPUSH', key, 3, 1, 2)
  elseif kind == 'list' then
    call('RPUSH', key, 'a', 'b', 'c', 'a', second and 'a' or 'd')
  elseif kind == 'set' then
    call('SADD', key, 'b')
    if not single then call('SADD', key, 'c', second and 'd' or 'a') end
  elseif kind == 'hash' then
    call('HSET', key, 'a', 1)
    if not single then call('HSET', key, 'b', 2, 'c', 'text') end
    if second then call('HPEXPIREAT', key, '30000000000000', 'FIELDS', 1, 'a') end
  elseif kind == 'zset' then
    call('ZADD', key, second and 1.5 or 2, 'b')
    if not single then call('ZADD', key, 3, 'c', second and 4 or 1, second and 'd' or 'a') end
  elseif kind == 'wide' then
    call('ZADD', key, 0.1, ('a'):rep(100))
  elseif kind == 'hll' then
    call('PFADD', key, 'b', 'c', second and 'd' or 'e')
  elseif kind == 'places' then
    call('GEOADD', key, 13, 38, 'a', 13.001, 38.001, 'b', second and 13.01 or 15, 38, 'c')
  elseif kind == 'stream' then
    for i = 1, 4 do call('XADD', key, i .. '-1', 'a', i) end
    call('XGROUP', 'CREATE', key, 'group', 0)
    call('XREADGROUP', 'GROUP', 'group', 'reader', 'COUNT', 2, 'STREAMS', key, '>')
    if second then call('XDEL', key, '1-1') end
  end
  if second then call('PEXPIREAT', key, '40000000000000') end
end
