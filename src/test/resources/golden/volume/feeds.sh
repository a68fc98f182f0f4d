# shellcheck shell=bash
# The contents "feeds" for the script make: two linked regions with one node each. n0 is east, and n1 is west. East has
# change feeds with consumer groups, and is backed up continuously. The script also writes these files:
#
#   NAME-backups.zip        the target, with two backups and the changes since the first
#   NAME-at-MILLIS.txt      the replies at that time. The target ends before the last of these times.
#   NAME-before-flush.txt   the replies just before the only FLUSHALL
#   NAME-linked.txt         the replies of both regions, once they have exchanged the writes of their cut
source "$golden/raft.sh"
settings=feeds.conf
nodes=(n0 n1)
replicas=1
prefixes=("" spread:)
leaderless=(active: passive:)
via=n0
# The fields of a large HSET can have another order after a replay. So this digest sorts them.
digest_script=${digest_script/"redis.call('hgetall', key) end"/"redis.call('hkeys', key) table.sort(all)
  for i, field in ipairs(all) do all[i] = field .. '=' .. redis.call('hget', key, field) end
end"}
digest=$(printf %s "$digest_script" | sha1sum | cut -d ' ' -f 1)
cli() { LD_PRELOAD='' redis-cli -p "$(port single "$via")" "$@"; }
members_of() { echo "$1"; }
at() { "$program" "${@:2}" --address "127.0.0.1:$(port http "$1")"; }

# A feed is trimmed by age. So the clocks start at a fixed time, which the test sets again.
export LD_PRELOAD=/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1
export FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
FAKETIME=$(printf %+d $(($(date -d 2026-06-01T12:00:00Z +%s) - $(date +%s))))
export FAKETIME

# A data directory stores the address of its link. These names resolve only here, so no test connects to these ports.
export MURMUR_JVM_OPTS="-XX:+UseSerialGC -XX:+UseCompactObjectHeaders -XX:TieredStopAtLevel=1"
MURMUR_JVM_OPTS+=" -Djdk.net.hosts.file=$work/hosts"
resolve() { echo "127.0.0.1 localhost $(hostname) $*" >"$work/hosts"; }
# link NODE REGION OTHER-NODE
link() {
  at "$1" plan link "$2" "redis://$2.invalid:$(port single "$3")"
  at "$1" plan commit
}
await_equal_regions() { await 120 at n0 verify; }
follow() { at n0 backup follow "$work/backups/plain" --once; }

# for_each FUNCTION SUFFIX [ARGUMENT]: calls the function with the key prefix of each namespace that is asked.
for_each() {
  local prefix
  for prefix in "${prefixes[@]}"; do
    "$1" "$prefix$2" "${@:3}"
  done
}
# all_types PREFIX
all_types() {
  small_values "$1"
  large_values "$1" 320 | grep -v '^XADD .* \([6-9].\|1[1-5].\)-1 '
  echo "HSET $1fields stays 1 ends 2"
  echo "HEXPIREAT $1fields 4102444802 FIELDS 1 ends"
}
# other_effects PREFIX: commands whose effects differ from them, or name two keys.
other_effects() {
  cat <<COMMANDS
KV.LOCK $1lock ada 3000000000000
KV.FENCE 100 SET $1fenced guarded
SPOP $1numbers
LPOP $1list
INCRBYFLOAT $1fraction 0.25
COPY $1hash $1{$1hash}copy
MOVE $1empty 2
SET $1{a}source moved
RENAME $1{a}source $1{a}renamed
EVAL "redis.call('incr', KEYS[1]) redis.call('incr', KEYS[1])" 1 $1count
COMMANDS
}
# transaction PREFIX VALUE: in a spread namespace, these keys are in several groups.
transaction() { printf '%s\n' MULTI "MSET $1a $2 $1b $2 $1c $2" "RPUSH $1history $2" EXEC; }
# read_feeds: each consumer reads entries, and leaves all but its first one pending.
read_feeds() {
  local feed first
  for feed in "${feeds[@]}"; do
    first=$(cli XREADGROUP GROUP indexers "$1" COUNT 3 STREAMS "$feed" '>' | sed -n 2p)
    echo "XACK $feed indexers $first"
  done | send
}
# leaderless_values REGION: what a region writes. Most keys are also written by the other region.
leaderless_values() {
  local prefix
  for prefix in "${leaderless[@]}"; do
    cat <<COMMANDS
SET ${prefix}from-$1 $1 EXAT 4102444800
INCRBY ${prefix}count 10
HSET ${prefix}hash $1 here
SADD ${prefix}large-set $(seq -s ' ' -f "$1-%g" 100)
ZADD ${prefix}best GT ${#1} ada
RPUSH ${prefix}list $1
PFADD ${prefix}seen $1
COMMANDS
  done
}
record() { state_questions | ask >"$golden/$name-$1.txt"; }
record_moment() {
  local seconds micros
  sleep 1
  { read -r seconds && read -r micros; } < <(cli TIME)
  record "at-$((seconds * 1000 + micros / 1000))"
  sleep 1
}

write_target() {
  local feed
  mapfile -t feeds < <({ cli KV.CHANGES default && cli KV.CHANGES spread; } | grep __changes__)
  for feed in "${feeds[@]}"; do
    echo "XGROUP CREATE $feed indexers 0"
  done | send
  { for_each all_types old- && for_each transaction "" 1 && echo "SET active:backed-up yes"; } | send
  follow
  { for_each changes old- && for_each other_effects old- && for_each transaction "" 2; } | send
  record_moment
  for_each transaction "" 3 | send
  follow
  for_each transaction "" 4 | send
  at n0 backup create "$work/backups/plain"
  { for_each all_types new- && for_each transaction "" 5; } | send
  follow
  for_each changes new- | send
  sleep 1
  record before-flush
  cli FLUSHALL
  { for_each all_types old- && for_each transaction "" 6; } | send
  record_moment
  follow
  # This file has no entries.
  follow
  rm -f "$golden/$name-backups.zip"
  (cd "$work/backups" && zip -q -9 -r -X "$golden/$name-backups.zip" .)
}

write_and_kill() {
  local pair flushed
  rm -f "$golden/$name"-at-*.txt
  resolve east.invalid west.invalid
  start "${nodes[@]}"
  link n0 west n1
  link n1 east n0
  await_equal_regions
  cli SCRIPT LOAD "$digest_script"
  write_target
  read_feeds ada
  { leaderless_values east && echo "MSET active:deleted-in-east x active:deleted-in-west x"; } | send
  leaderless_values west | via=n1 send
  await_equal_regions
  nodes=(n0)
  await_flush
  nodes=(n0 n1)
  flushed=$(tables n0)

  # From here on, the regions are cut, and east's changes are only in its logs.
  kill_hard n1
  { for_each changes old- && for_each other_effects old- && for_each transaction "" 7; } | send
  record_moment
  for_each transaction "" 8 | send
  read_feeds bob
  { leaderless_values east-alone && echo "DEL active:deleted-in-east"; } | send
  # Prepared transactions hold entries for the feed.
  for ((pair = 0; pair < 12; pair++)); do
    seq 1000 | sed "s/.*/MSET busy:left-$pair & busy:right-$pair &/" | cli >/dev/null 2>&1 &
  done
  sleep 0.7
  kill_hard n0
  wait
  if has_other_tables n0 "$flushed"; then
    echo "n0 has flushed the entries that were meant to be only in its log" >&2
    exit 1
  fi
  start n1
  { leaderless_values west-on-its-own && echo "DEL active:deleted-in-west"; } | via=n1 send
  kill_hard n1
  resolve
}

# values_of PREFIX
values_of() {
  questions_of "$1" | grep -v '^XREADGROUP\|^INCR\|^LINSERT'
  cat <<QUESTIONS
HEXPIRETIME $1fields FIELDS 2 stays ends
MGET $1lock $1fenced $1fraction $1{a}source $1{a}renamed
HGETALL $1{$1hash}copy
-n 2 EXISTS $1empty
QUESTIONS
}
transactions_of() { printf '%s\n' "MGET $1a $1b $1c" "LRANGE $1history 0 -1"; }
# These change nothing, and ask only the namespaces with a feed.
state_questions() { for_each values_of old- && for_each values_of new- && for_each transactions_of ""; }
leaderless_questions() {
  local prefix region
  for prefix in "${leaderless[@]}"; do
    for region in east west east-alone west-on-its-own; do
      echo "GET ${prefix}from-$region"
      echo "EXPIRETIME ${prefix}from-$region"
    done
    cat <<QUESTIONS
GET ${prefix}count
HGETALL ${prefix}hash
SCARD ${prefix}large-set
ZSCORE ${prefix}best ada
LRANGE ${prefix}list 0 -1
PFCOUNT ${prefix}seen
QUESTIONS
  done
  echo "MGET active:deleted-in-east active:deleted-in-west"
}
# East answers these alone.
all_questions() {
  local feed
  for_each values_of old-
  for_each transactions_of ""
  leaderless_questions
  for feed in "${feeds[@]}"; do
    cat <<QUESTIONS
XRANGE $feed - +
XPENDING $feed indexers
XREADGROUP GROUP indexers ada STREAMS $feed 0
XREADGROUP GROUP indexers eve COUNT 1 STREAMS $feed >
QUESTIONS
  done
}
after_questions() {
  resolve east.invalid west.invalid
  await_equal_regions
  leaderless_questions | ask >"$golden/$name-linked.txt"
  leaderless_questions | via=n1 ask | cmp - "$golden/$name-linked.txt"
}
