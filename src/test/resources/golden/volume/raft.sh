# shellcheck shell=bash
# The contents "raft" and "raft-cluster" for the script make: every type in raft namespaces, together and spread.
# Keys with "rows" in their name are in RocksDB, and changed again in the log. Keys with "log" are only in the log.
settings=raft.conf
prefixes=("" spread: later:)
cli() { redis-cli -p "$(port single n0)" "$@"; }

# Returns the size of a collection and a hash of all its elements. It is asked for by its SHA, so it must be stored.
digest_script="local key, all = KEYS[1], {}
local kind = redis.call('type', key).ok
if kind == 'list' then all = redis.call('lrange', key, 0, -1) end
if kind == 'hash' then all = redis.call('hgetall', key) end
if kind == 'zset' then all = redis.call('zrange', key, 0, -1, 'withscores') end
if kind == 'set' then all = redis.call('smembers', key) table.sort(all) end
if kind == 'stream' then
  for i, entry in ipairs(redis.call('xrange', key, '-', '+')) do all[i] = entry[1] .. '=' .. table.concat(entry[2], ',') end
end
return {kind, #all, redis.sha1hex(table.concat(all, ' '))}"
digest=$(printf %s "$digest_script" | sha1sum | cut -d ' ' -f 1)

# Sends the commands on its input over one connection, and fails if one of them does.
send() {
  local replies
  replies=$(cli --no-raw)
  if grep '(error)' <<<"$replies" >&2; then
    exit 1
  fi
}
plan() {
  "$program" plan "$@" --address "127.0.0.1:$(port http n0)"
  "$program" plan commit --address "127.0.0.1:$(port http n0)"
}

# small_values PREFIX
small_values() {
  cat <<COMMANDS
SET $1string "a value"
SET $1empty ""
SET $1bytes "\\x00\\xff\\x01"
INCRBY $1count 42
SETRANGE $1long 20000 end
SETBIT $1bits 77 1
RPUSH $1list a b c
HSET $1hash name Ada city London
SADD $1set x y z
SADD $1numbers 3 1 2
ZADD $1scores 1 one 2.5 half -7 minus
PFADD $1seen $(seq -s ' ' -f visitor-%g 40)
GEOADD $1places 13.361389 38.115556 Palermo 15.087269 37.502669 Catania
SET $1ends later EXAT 4102444800
RPUSH $1list-ends a
EXPIREAT $1list-ends 4102444801
SET $1ended soon PX 1
SET $1deleted x
DEL $1deleted
SELECT 1
SET $1string "in database 1"
SELECT 15
RPUSH $1list in database 15
SELECT 0
COMMANDS
}
# large_values PREFIX ELEMENTS: collections with pages below their root.
large_values() {
  local entry
  echo "RPUSH $1long-list $(seq -s ' ' -f element-%g "$2")"
  echo "RPUSH $1dropped $(seq -s ' ' -f element-%g "$2")"
  echo "HSET $1long-hash $(seq "$2" | sed 's/.*/field-& value-&/' | xargs)"
  echo "SADD $1long-set $(seq -s ' ' -f member-%g "$2")"
  echo "ZADD $1long-scores $(seq "$2" | sed 's/.*/& player-&/' | xargs)"
  echo MULTI
  for ((entry = 1; entry <= 150; entry++)); do
    echo "XADD $1stream $entry-1 job number-$entry"
  done
  echo EXEC
  echo "XGROUP CREATE $1stream workers 0"
  echo "XGROUP CREATE $1stream idle 100-1"
  echo "XREADGROUP GROUP workers ada COUNT 5 STREAMS $1stream >"
  echo "XREADGROUP GROUP workers bob COUNT 3 STREAMS $1stream >"
  echo "XACK $1stream workers 2-1"
  echo "XDEL $1stream 50-1"
}
# changes PREFIX: entries of the log that change rows and pages in RocksDB.
changes() {
  cat <<COMMANDS
APPEND $1string ", changed"
INCR $1count
DEL $1bits
DEL $1dropped
PERSIST $1list-ends
LSET $1long-list 300 changed
LTRIM $1long-list 100 -1
HDEL $1long-hash field-200
SREM $1long-set member-200
ZINCRBY $1long-scores 10000 player-200
XACK $1stream workers 6-1
XCLAIM $1stream workers bob 0 1-1
XADD $1stream 151-1 job last
COMMANDS
}

tables() { find "$work/data/$1/partitions" -name '*.sst' | sort; }
has_other_tables() { [ "$(tables "$1")" != "$2" ]; }
# A node flushes its rows once a minute. After that there is a minute for entries that are only in the log.
await_flush() {
  local node
  local -A before=()
  sleep 5
  for node in "${nodes[@]}"; do
    before[$node]=$(tables "$node")
  done
  echo "SET flushed yes" | send
  for node in "${nodes[@]}"; do
    await 150 has_other_tables "$node" "${before[$node]}"
  done
}

write_and_kill() {
  local prefix flushed
  start "${nodes[@]}"
  plan namespace later protocol=raft together=off
  cli SCRIPT LOAD "$digest_script"
  for prefix in "${prefixes[@]}"; do
    { small_values "${prefix}rows-" && large_values "${prefix}rows-" 600; } | send
  done
  # Three levels of pages.
  echo "RPUSH deep-list $(seq -s ' ' -f element-%g 20000)" | send
  ((${#nodes[@]} == 1)) || plan replicas 3
  echo "SET active:key leaderless" | send
  await_flush
  flushed=$(tables n0)
  for prefix in "${prefixes[@]}"; do
    { changes "${prefix}rows-" && small_values "${prefix}log-"; } | send
  done
  cli SCRIPT LOAD "return 'only in the log'"
  # One replica of the cluster lacks the end of each log, and its groups have elected other leaders.
  if ((${#nodes[@]} > 1)); then
    kill_hard n2
    sleep 5
  fi
  for prefix in "${prefixes[@]}"; do
    { large_values "${prefix}log-" 300 && echo "SET ${prefix}ends-while-down x PX 3000"; } | send
  done
  kill_hard "${!pids[@]}"
  if has_other_tables n0 "$flushed"; then
    echo "n0 has flushed the entries that were meant to be only in its log" >&2
    exit 1
  fi
  sleep 3
}

# questions_of PREFIX
questions_of() {
  local key
  for key in string empty bytes count ends ended deleted; do
    echo "GET $1$key"
  done
  for key in list hash set numbers scores places long-list long-hash long-set long-scores stream dropped; do
    echo "EVALSHA $digest 1 $1$key"
  done
  cat <<QUESTIONS
GETRANGE $1long 20000 -1
BITPOS $1bits 1
PFCOUNT $1seen
EXPIRETIME $1ends
EXPIRETIME $1list-ends
-n 1 GET $1string
-n 15 LRANGE $1list 0 -1
LINDEX $1long-list 200
HGET $1long-hash field-299
SISMEMBER $1long-set member-200
ZRANK $1long-scores player-200
XPENDING $1stream workers
XREADGROUP GROUP workers ada COUNT 1 STREAMS $1stream >
XREADGROUP GROUP idle eve COUNT 1 STREAMS $1stream >
INCR $1count
LINSERT $1long-list BEFORE element-250 inserted
EVALSHA $digest 1 $1long-list
QUESTIONS
}
all_questions() {
  local prefix
  for prefix in "${prefixes[@]}"; do
    questions_of "${prefix}rows-"
    questions_of "${prefix}log-"
    echo "GET ${prefix}ends-while-down"
    echo "EVALSHA $(printf %s "return 'only in the log'" | sha1sum | cut -d ' ' -f 1) 1 ${prefix}key"
  done
  # New pages must get numbers that no stored page has.
  echo "COPY deep-list deep-copy"
  echo "EVALSHA $digest 1 deep-copy"
  echo "EVALSHA $digest 1 deep-list"
  echo "EVALSHA $digest 1 rows-long-hash"
  echo "GET active:key"
}
