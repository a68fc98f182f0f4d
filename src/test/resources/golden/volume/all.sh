# shellcheck shell=bash
# The contents "all" for the script make: three nodes with every protocol, killed during transactions.
# It also writes NAME-backups.zip, with a plain and an encrypted target, and NAME-backups.txt.
source "$golden/raft.sh"
settings=all.conf
nodes=(n0 n1 n2)
replicas=3
prefixes=("" two: three: paxos:)
leaderless=(active: passive:)
pairs=12

# The replies of KV.ONCE expire after an hour. So the clocks start at a fixed time, which the test sets again.
export LD_PRELOAD=/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1
export FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
FAKETIME=$(printf %+d $(($(date -d 2026-01-01T00:00:00Z +%s) - $(date +%s))))
export FAKETIME
cli() { LD_PRELOAD='' redis-cli -p "$(port single n0)" "$@"; }

# consensus_values PREFIX
consensus_values() {
  small_values "$1"
  cat <<COMMANDS
HSET $1fields stays 1 ends 2 ended 3
HEXPIREAT $1fields 4102444802 FIELDS 1 ends
HPEXPIRE $1fields 1 FIELDS 1 ended
SETRANGE $1large 0 start
SETRANGE $1large 300000 end
KV.LOCK $1lock ada 3000000000000
KV.FENCE 100 SET $1fenced guarded
KV.FENCE 200 SET $1fenced-deleted x
DEL $1fenced-deleted
KV.ONCE $1id INCRBY $1once 5
KV.ONCE $1sequence SEQ 7 INCRBY $1once 10
COMMANDS
}
backup() {
  "$program" backup --to "$work/backups/plain" --address "127.0.0.1:$(port http n0)"
  "$program" backup --to "$work/backups/encrypted" --address "127.0.0.1:$(port http n0)" --key-file "$work/backups/key"
}
# write_pairs NODE PREFIX: clients that each give two keys the same value, until the node dies.
write_pairs() {
  local pair
  for ((pair = 0; pair < pairs; pair++)); do
    seq 1000 | sed "s/.*/MSET $2left-$pair & $2right-$pair &/" | cli -p "$(port single "$1")" >/dev/null 2>&1 &
  done
  sleep 1
}
is_blocked() { curl -s --noproxy '*' "http://127.0.0.1:$(port http n0)/metrics" | grep '^murmur_transactions_blocked.* [1-9]'; }

write_and_kill() {
  local prefix
  mkdir "$work/backups"
  install -m 600 "$golden/../online-backup/key.txt" "$work/backups/key"
  start "${nodes[@]}"
  cli SCRIPT LOAD "$digest_script"
  send <<COMMANDS
ACL SETUSER reader on >reader-password %R~rows-* +@read
ACL SETUSER gone on nopass
ACL DELUSER gone
COMMANDS
  for prefix in "${prefixes[@]}"; do
    {
      consensus_values "${prefix}rows-"
      large_values "${prefix}rows-" 600 | grep -vx 'MULTI\|EXEC'
      echo "HEXPIREAT ${prefix}rows-long-hash 4102444803 FIELDS 2 field-1 field-599"
    } | send
  done
  for prefix in "${leaderless[@]}"; do
    small_values "$prefix" | grep -v '^RPUSH\|^SETRANGE\|^SETBIT\|^GEOADD' | send
  done
  backup
  await_flush
  for prefix in "${prefixes[@]}"; do
    { changes "${prefix}rows-" && consensus_values "${prefix}log-"; } | send
  done
  for prefix in two: three:; do
    echo "KV.ONCE across MSETNX ${prefix}a 1 ${prefix}b 2 ${prefix}c 3" | send
  done
  # The second backup of each target holds changes and deletions.
  backup
  rm -f "$golden/$name-backups.zip" "$work/backups/key"
  (cd "$work/backups" && zip -q -9 -r -X "$golden/$name-backups.zip" .)
  backup_questions | ask >"$golden/$name-backups.txt"
  write_pairs n2 two:
  kill_hard n2
  await 30 is_blocked
  is_blocked >&2
  write_pairs n1 three:
  kill_hard n0 n1
  wait
}

# These change nothing, and ask only for data that a backup holds.
backup_questions() {
  local prefix key
  echo "ACL LIST"
  for prefix in "${prefixes[@]}"; do
    questions_of "${prefix}rows-" | grep -v '^XREADGROUP\|^INCR\|^LINSERT'
    echo "HEXPIRETIME ${prefix}rows-long-hash FIELDS 3 field-1 field-2 field-599"
    for key in "${prefix}rows-" "${prefix}log-"; do
      cat <<QUESTIONS
HEXPIRETIME ${key}fields FIELDS 3 stays ends ended
GETRANGE ${key}large 300000 -1
BITCOUNT ${key}large
GET ${key}lock
PEXPIRETIME ${key}lock
GET ${key}fenced
QUESTIONS
    done
  done
  for prefix in "${leaderless[@]}"; do
    for key in string bytes count ended deleted; do
      echo "GET $prefix$key"
    done
    cat <<QUESTIONS
EXPIRETIME ${prefix}ends
HGETALL ${prefix}hash
SMEMBERS ${prefix}set
ZRANGE ${prefix}scores 0 -1 WITHSCORES
PFCOUNT ${prefix}seen
-n 1 GET ${prefix}string
QUESTIONS
  done
  echo "MGET two:a two:b two:c"
  echo "MGET three:a three:b three:c"
}
pair_questions() {
  local prefix pair
  for prefix in two: three:; do
    for ((pair = 0; pair < pairs; pair++)); do
      echo "EVAL return(redis.call('get',KEYS[1])==redis.call('get',KEYS[2])) 2 ${prefix}left-$pair ${prefix}right-$pair"
    done
  done
}
all_questions() {
  local prefix key
  backup_questions
  for prefix in "${prefixes[@]}"; do
    for key in "${prefix}rows-" "${prefix}log-"; do
      cat <<QUESTIONS
KV.LOCK ${key}lock bob 1000
KV.UNFENCE ${key}fenced
KV.UNFENCE ${key}fenced-deleted
KV.ONCE ${key}id INCRBY ${key}once 5
KV.ONCE ${key}sequence SEQ 7 INCRBY ${key}once 10
INCR ${key}once
QUESTIONS
    done
  done
  for prefix in two: three:; do
    echo "KV.ONCE across MSETNX ${prefix}a 1 ${prefix}b 2 ${prefix}c 3"
  done
  # Open transactions keep their keys locked for some seconds.
  sleep 20
  pair_questions
}
