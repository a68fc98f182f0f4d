# shellcheck shell=bash
# The contents "expiry" for the script make: two nodes with leaderless keys of every type and with many histories of
# expiry times, and with buffered raft pages. It also writes NAME-backups.zip and NAME-backups.txt.
#
# A leaderless key is named NAMESPACE:TYPE-HISTORY. In "merged", both nodes wrote alone and have merged their writes.
# In "split", the data directories still differ.
source "$golden/raft.sh"
settings=expiry.conf
nodes=(n0 n1)
replicas=2
via=n0
cli() { LD_PRELOAD='' redis-cli -p "$(port single "$via")" "$@"; }
await_equal_replicas() { await 240 "$program" verify --address "127.0.0.1:$(port http n0)"; }

# The data is written with clocks that are set back, and read with the real time. The time "soon" lies in between.
written=$(date -d 2025-10-01T00:00:00Z +%s)
soon=$((written + 86400))
far=4102444800
farther=4102444900
set_clocks_back() {
  export LD_PRELOAD=/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1
  export FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
  FAKETIME=$(printf %+d $((written - $(date +%s))))
  export FAKETIME
}

# each FORMAT FIRST [STEP] LAST: prints the format for each number, which replaces every &.
each() { seq "${@:2}" | sed "s/.*/$1/" | tr '\n' ' ' | sed 's/ $//'; }

types=(counter fraction hash set scores list seen large-hash large-set)
# add TYPE KEY NUMBER: each number adds something else. A large collection gets rows with its second addition.
add() {
  case $1 in
    counter) echo "INCRBY $2 $((10 ** $3))" ;;
    fraction) echo "INCRBYFLOAT $2 $((10 ** $3)).25" ;;
    hash) echo "HSET $2 field-$3 $3" && echo "HINCRBY $2 count $((10 ** $3))" ;;
    set) echo "SADD $2 member-$3" ;;
    scores) echo "ZINCRBY $2 $3.5 player-$(($3 % 2))" ;;
    list) echo "RPUSH $2 entry-$3" ;;
    seen) echo "PFADD $2 $(each "$3-&" 1 $((2 ** $3)))" ;;
    large-hash) echo "HSET $2 $(each "$3-& &" 1 40)" && echo "HINCRBYFLOAT $2 count $((10 ** $3)).25" ;;
    large-set) echo "SADD $2 $(each "$3-&" 1 40)" ;;
    large-scores) echo "ZADD $2 $(each "& $3-&" 1 40)" ;;
  esac
}
# show TYPE KEY
show() {
  case $1 in
    counter | fraction | string) echo "GET $2" ;;
    hash) echo "HGETALL $2" ;;
    set) echo "SMEMBERS $2" ;;
    scores) echo "ZRANGE $2 0 -1 WITHSCORES" ;;
    list) echo "LRANGE $2 0 -1" ;;
    seen) echo "PFCOUNT $2" ;;
    large-*) echo "EVALSHA $digest 1 $2" ;;
  esac
  echo "PEXPIRETIME $2"
}

# A history is a name, and steps that are separated by semicolons. A step is a number for "add", or a command in which
# @ stands for the key. A bar separates the phases. The histories of one client have two, with a pause in between.
any_type="\
plain 1; 2
added 1; 2; EXPIREAT @ $far; 3
renewed 1; EXPIREAT @ $soon; 2; EXPIREAT @ $far; 3
shortened 1; EXPIREAT @ $farther; 2; EXPIREAT @ $far; 3
persisted 1; EXPIREAT @ $soon; 2; PERSIST @; 3
ended 1; EXPIREAT @ $far; 2; EXPIREAT @ $soon; 3
recreated 1; 2; PEXPIRE @ 500 | 3
expiring-again 1; 2; PEXPIRE @ 500 | 3; EXPIREAT @ $far; 4
deleted 1; 2; EXPIREAT @ $soon; DEL @; 3
copied 1; 2; RENAME @ @-source; EXPIREAT @-source $far; COPY @-source @; 3
renamed 1; 2; EXPIREAT @ $far; RENAME @ @-source; 3; EXPIREAT @ $soon; RENAME @-source @; 4"
strings="\
set-ex SET @ 5 EX 2000000000; INCR @; INCRBY @ 10
set-ex-fraction SET @ 5 EXAT $far; INCRBYFLOAT @ 0.25
set-ex-ended SET @ 5 EXAT $soon; INCR @
set-ex-renewed SET @ 5 EXAT $soon; INCR @; EXPIREAT @ $far; INCR @
set-ex-shortened SET @ 5 EXAT $farther; INCR @; EXPIREAT @ $far; INCR @
set-ex-persisted SET @ 5 EXAT $soon; INCR @; PERSIST @; INCR @
set-ex-recreated SET @ 5 PX 500; INCR @ | INCRBY @ 100
set-ex-overwritten SET @ 5 EXAT $soon; INCR @; SET @ 50; INCR @
counted-then-set INCRBY @ 7; EXPIREAT @ $soon; SET @ 50 EXAT $far; INCR @
kept SET @ 5 EXAT $far; INCR @; SET @ 50 KEEPTTL; INCR @
kept-ended SET @ 5; EXPIREAT @ $soon; SET @ 50 KEEPTTL
kept-event SET @ 5; EXPIREAT @ $far; SET @ 50 KEEPTTL; INCR @
appended SET @ 5 EXAT $far; APPEND @ 0
getex SET @ 5 EXAT $soon; GETEX @ EXAT $far
was-hash HSET @ field 1; EXPIREAT @ $soon; SET @ 5"
collections="\
fields 1; 2; 3; HEXPIREAT @ $far FIELDS 2 field-1 count; HEXPIREAT @ $soon FIELDS 1 field-2; 4
fields-renewed 1; 2; HEXPIREAT @ $soon FIELDS 3 field-1 field-2 count; HEXPIREAT @ $far FIELDS 1 field-1; \
HPERSIST @ FIELDS 1 count; HSET @ field-2 again; EXPIREAT @ $farther
fields-ended 1; HEXPIREAT @ $soon FIELDS 2 field-1 count; EXPIREAT @ $far
fields-recreated 1; EXPIREAT @ $far; HPEXPIRE @ 500 FIELDS 2 field-1 count | 2
emptied 1; EXPIREAT @ $soon; HDEL @ field-1 count; 2"
large_collections="\
fields 1; 2; 3; HEXPIREAT @ $far FIELDS 3 1-1 3-1 count; HEXPIREAT @ $soon FIELDS 2 1-2 3-2; HDEL @ 1-3 3-3; 4"
fields="FIELDS 3 field-1 field-2 count"
large_fields="FIELDS 6 1-1 1-2 3-1 3-2 3-4 count"

# These have three phases: both nodes together, n0 alone, and n1 alone.
concurrent_types=(counter hash list large-set)
concurrent="\
later-wins 1; 2 | EXPIREAT @ $farther | EXPIREAT @ $far
renewal-wins 1; 2 | EXPIREAT @ $far | EXPIREAT @ $soon
persist-wins 1; 2; EXPIREAT @ $soon | PERSIST @ | EXPIREAT @ $far
both-added 1; 2; EXPIREAT @ $far | 3 | 4
both-ended 1; 2; EXPIREAT @ $soon | 3 | 4"
concurrent_strings="\
both-set | SET @ 5 EXAT $far | SET @ 6 EXAT $farther
one-ended | SET @ 5 EXAT $far | SET @ 6 EXAT $soon
set-keeps-time SET @ 5 | SET @ 6 EXAT $far | EXPIREAT @ $soon
both-counted SET @ 5 EXAT $far | INCR @ | INCRBY @ 10"
concurrent_fields="\
fields 1; 2 | HEXPIREAT @ $farther FIELDS 1 field-1; HEXPIREAT @ $soon FIELDS 1 field-2 | HEXPIREAT @ $far $fields"

# table PREFIX TYPE HISTORIES: prints a line for each key, with its type, its name and its steps.
table() { sed "s/^/$2 $1$2-/" <<<"$3"; }
sequential_keys() {
  local type
  for type in "${types[@]}"; do
    table active: "$type" "$any_type"
  done
  table active: large-scores "$(grep -E "^(added|ended|expiring-again) " <<<"$any_type")"
  table active: string "$strings"
  table active: hash "$collections"
  table active: large-hash "$large_collections"
}
# concurrent_keys PREFIX
concurrent_keys() {
  local type
  for type in "${concurrent_types[@]}"; do
    table "$1" "$type" "$concurrent"
  done
  table "$1" string "$concurrent_strings"
  table "$1" hash "$concurrent_fields"
}
# phase NUMBER: prints the commands of that phase for the keys on its input.
phase() {
  local type key steps step
  while read -r type key steps; do
    cut -d '|' -f "$1" <<<"$steps||" | tr ';' '\n' | while read -r step; do
      case $step in
        '') ;;
        [0-9]) add "$type" "$key" "$step" ;;
        *) echo "${step//@/$key}" ;;
      esac
    done
  done
}
# Prints the questions for the keys on its input.
show_all() {
  local type key steps
  while read -r type key steps; do
    show "$type" "$key"
    case $key in
      *large-hash-fields) echo "HPEXPIRETIME $key $large_fields" ;;
      *hash-fields*) echo "HPEXPIRETIME $key $fields" ;;
    esac
  done
}
# Adds to each key on its input. Every third key then gets another expiry time, or loses its time.
change_all() {
  local type key steps count=0
  while read -r type key steps; do
    add "${type/string/counter}" "$key" 5
    case $((count++ % 9)) in
      0) echo "EXPIREAT $key $((far - 100))" ;;
      3) echo "PERSIST $key" ;;
      6) echo "EXPIREAT $key $((farther + 100))" ;;
    esac
  done
}

# bulk_load FIRST: a tree with three levels buffers the elements that are scattered over its leaves.
bulk_load() {
  echo "HSET bulk-hash $(each 'field-& &' "$1" 4 2400)"
  echo "SADD bulk-set $(each 'member-&' "$1" 4 2400)"
  echo "ZADD bulk-scores $(each '& player-&' "$1" 4 2400)"
}
# write_concurrently PREFIX: writes at n0 alone, and then at n1 alone, which keeps running.
write_concurrently() {
  kill_hard n1
  sleep 5
  concurrent_keys "$1" | phase 2 | send
  kill_hard n0
  start n1
  concurrent_keys "$1" | phase 3 | via=n1 send
}

write_and_kill() {
  set_clocks_back
  start "${nodes[@]}"
  cli SCRIPT LOAD "$digest_script"
  { bulk_load 1 && bulk_load 2 && bulk_load 3; } | send
  sequential_keys | phase 1 | send
  sleep 1
  sequential_keys | phase 2 | send
  { echo "KV.SESSION BEGIN" && { concurrent_keys merged: && concurrent_keys split:; } | phase 1; } | send
  await_equal_replicas
  write_concurrently merged:
  start n0
  await_equal_replicas
  # The questions change these keys through both nodes, and must see each change.
  plan namespace merged write-quorum=2 read-quorum=2
  await_flush
  # These pages are only in the log.
  bulk_load 4 | send

  "$program" backup --to "$work/backups/plain" --address "127.0.0.1:$(port http n0)"
  rm -f "$golden/$name-backups.zip"
  (cd "$work/backups" && zip -q -9 -r -X "$golden/$name-backups.zip" .)

  write_concurrently split:
  kill_hard n1
  unset LD_PRELOAD
}

changed_keys() { sequential_keys && concurrent_keys merged:; }
bulk_questions() {
  local key
  for key in bulk-hash bulk-set bulk-scores; do
    echo "EVALSHA $digest 1 $key"
  done
  echo "HMGET bulk-hash field-1 field-502 field-1003 field-2004"
  echo "ZRANK bulk-scores player-2004"
}
# These change nothing, and ask only for data that the backup holds.
backup_questions() {
  changed_keys | show_all
  bulk_questions
}
all_questions() {
  await_equal_replicas
  # A restore gives all siblings the expiry time of the newest, as data-loss.md says.
  backup_questions | grep -v one-ended | ask >"$golden/$name-backups.txt"
  backup_questions
  concurrent_keys split: | show_all
  changed_keys | change_all
  changed_keys | show_all
  echo "HDEL bulk-hash $(each 'field-&' 1 77 2400)"
  echo "SADD bulk-set $(each 'member-&-new' 1 77 2400)"
  echo "ZREMRANGEBYRANK bulk-scores 500 1000"
  bulk_questions
}
