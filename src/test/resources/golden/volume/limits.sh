# shellcheck shell=bash
# The contents "limits" for the script make: three nodes with functions, size limits, log patches, delayed rows, and
# large leaderless collections. It also writes NAME-backups.zip, with a plain target, and NAME-backups.txt.
#
# Keys with "merged" in their name had concurrent writes, and all replicas have merged them. The replicas of keys with
# "split" still differ in the data directories.
source "$golden/raft.sh"
settings=limits.conf
nodes=(n0 n1 n2)
replicas=3
writable_alone=(alone: last: passive:)
caches=(raft-cache: paxos-cache: active-cache:)
elements=3000
via=n0
cli() { redis-cli -p "$(port single "$via")" "$@"; }
await_equal_replicas() { await 240 "$program" verify --address "127.0.0.1:$(port http n0)"; }

# each FORMAT FIRST [STEP] LAST: prints the format for each number, which replaces every &.
each() { seq "${@:2}" | sed "s/.*/$1/" | tr '\n' ' '; }

# collections PREFIX
collections() {
  cat <<COMMANDS
SADD $1set $(each 'member-&' 1 $elements)
SREM $1set $(each 'member-&' 7 7 $elements)
SADD $1set member-14
HSET $1hash $(each 'field-& &' 1 $elements)
HDEL $1hash $(each 'field-&' 7 7 $elements)
HINCRBY $1hash field-1 10
HINCRBY $1hash field-7 70
ZADD $1scores $(each '&.5 player-&' 1 $elements)
ZREM $1scores $(each 'player-&' 7 7 $elements)
ZINCRBY $1scores 5000 player-1
EXPIREAT $1scores 4102444800
SADD $1deleted $(each 'member-&' 1 1000)
SADD $1ended $(each 'member-&' 1 1000)
PEXPIRE $1ended 1
PFADD $1seen $(each 'visitor-&' 1 500)
INCRBY $1count 40
COMMANDS
}
# first_side PREFIX and second_side PREFIX change the same keys, and mostly the same elements.
first_side() {
  cat <<COMMANDS
SADD $1set member-2 $(each 'first-&' 1 200)
SREM $1set $(each 'member-&' 100 300)
HSET $1hash field-2 first field-3 100 field-4 kept
HINCRBY $1hash field-1 100
ZADD $1scores -1 player-2 -2 player-4
ZINCRBY $1scores 100 player-1
EXPIREAT $1hash 4102444801
PERSIST $1scores
DEL $1deleted
PFADD $1seen $(each 'first-&' 1 100)
INCRBY $1count 1
SET $1string first
SET $1mixed first
COMMANDS
}
second_side() {
  cat <<COMMANDS
SREM $1set member-2 $(each 'member-&' 200 400)
SADD $1set member-100 $(each 'second-&' 1 200)
HSET $1hash field-2 second
HINCRBY $1hash field-1 1000
HINCRBY $1hash field-3 1
HDEL $1hash field-4 field-5
ZADD $1scores -3 player-2
ZREM $1scores player-4 player-5
ZINCRBY $1scores 1000 player-1
EXPIREAT $1hash 4102444802
EXPIREAT $1scores 4102444803
SADD $1deleted survivor
PFADD $1seen $(each 'second-&' 1 100)
DECRBY $1count 10
SET $1string second
SADD $1mixed second
COMMANDS
}
# write_concurrently NAME: writes at n0 alone, and then at the two others without n0. These two keep running.
write_concurrently() {
  local prefix
  kill_hard n1 n2
  sleep 5
  for prefix in "${writable_alone[@]}"; do
    first_side "$prefix$1" | send
  done
  kill_hard n0
  start n1 n2
  for prefix in "${writable_alone[@]}"; do
    second_side "$prefix$1" | via=n1 send
  done
}

# library NAME RESULT
library() {
  echo "FUNCTION LOAD REPLACE \"#!lua name=$1\\n" \
    "redis.register_function('$1_add', function(keys, args) return redis.call('incrby', keys[1], args[1]) end)" \
    "redis.register_function{function_name='$1_version', callback=function() return '$2' end, flags={'no-writes'}}\""
}
# kilobytes PREFIX: writes a hundred values of 1,000 bytes.
kilobytes() { seq 100 | sed "s/.*/SET $1& $(printf %01000d 0) EXAT 4102444800/"; }
# Small changes of the same pages, which the leader logs as patches.
patches() {
  seq 60 | sed "s/.*/ZINCRBY rows-long-scores 1 player-&\nHSET rows-long-hash field-& $1-&\nRPUSH rows-long-list $1-&/"
}

write_and_kill() {
  local prefix
  start "${nodes[@]}"
  cli SCRIPT LOAD "$digest_script"
  { library kept first && library replaced first && library gone first && library replaced second; } | send
  { echo "FUNCTION DELETE gone" && small_values rows- && large_values rows- 600; } | send
  { collections active:merged- && first_side active:merged- && echo "DEL active:merged-mixed"; } | send
  for prefix in "${writable_alone[@]}"; do
    { collections "${prefix}merged-" && collections "${prefix}split-"; } | send
  done
  for prefix in "${caches[@]}" raft-full: active-full:; do
    kilobytes "$prefix" | send
  done
  await_equal_replicas
  write_concurrently merged-
  start n0
  await_equal_replicas

  "$program" backup --to "$work/backups/plain" --address "127.0.0.1:$(port http n0)"
  rm -f "$golden/$name-backups.zip"
  (cd "$work/backups" && zip -q -9 -r -X "$golden/$name-backups.zip" .)
  backup_questions | ask >"$golden/$name-backups.txt"

  # Only the stored epoch has these limits, and the data exceeds them.
  { echo "SELECT 2" && kilobytes key-; } | send
  plan database 2 size-max=64KiB
  plan namespace raft-full size-max=64KiB
  plan namespace active-full size-max=64KiB
  await_equal_replicas
  patches early | send
  write_concurrently split-
  # These reach only n1 and n2. The small leaderless rows are still in the row journal at the kill.
  { library late first && patches late && seq 100 | sed 's/.*/SET active:delayed-& value-&/'; } | via=n1 send
  kill_hard n1 n2
}

# collection_questions PREFIX
collection_questions() {
  cat <<QUESTIONS
SMEMBERS $1set
SMISMEMBER $1set member-2 member-7 member-14 member-100 member-101 member-400 first-1 second-1
HGETALL $1hash
HMGET $1hash field-1 field-2 field-3 field-4 field-5 field-7
ZRANGE $1scores 0 -1 WITHSCORES
ZMSCORE $1scores player-1 player-2 player-4 player-5
EXPIRETIME $1hash
EXPIRETIME $1scores
SMEMBERS $1deleted
EXISTS $1ended
PFCOUNT $1seen
GET $1count
GET $1string
TYPE $1mixed
QUESTIONS
}
# These change nothing, and ask only for data that a backup holds.
backup_questions() {
  local prefix key
  for prefix in active: "${writable_alone[@]}"; do
    collection_questions "${prefix}merged-"
  done
  for key in long-list long-hash long-scores; do
    echo "EVALSHA $digest 1 rows-$key"
  done
  echo "FUNCTION LIST WITHCODE"
  echo "FCALL_RO replaced_version 1 key"
  echo "FCALL_RO kept_version 1 paxos:key"
  echo "FCALL_RO gone_version 1 key"
  for prefix in raft-full: active-full:; do
    echo "EXISTS $(each "$prefix&" 1 100)"
  done
}
all_questions() {
  local prefix
  await_equal_replicas
  backup_questions
  for prefix in "${writable_alone[@]}"; do
    collection_questions "${prefix}split-"
  done
  for prefix in "${caches[@]}"; do
    echo "EXISTS $(each "$prefix&" 1 100)"
  done
  cat <<QUESTIONS
KV.GET alone:merged-string
KV.GET alone:split-string
MGET $(each 'active:delayed-&' 1 100)
SET raft-full:more value
SET active-full:more value
-n 2 SET more value
FCALL late_add 1 rows-count 8
FCALL kept_add 1 paxos:count 3
QUESTIONS
  # Each changes a key once, because with W = 1 the next node need not have seen the change.
  for prefix in "${writable_alone[@]}"; do
    cat <<QUESTIONS
SREM ${prefix}split-set member-2 member-7 first-1 second-1
HINCRBY ${prefix}split-hash field-1 1
ZINCRBY ${prefix}split-scores 1 player-1
INCR ${prefix}split-count
QUESTIONS
  done
  second_side active:merged- | grep -v '^EXPIREAT'
  collection_questions active:merged-
}
