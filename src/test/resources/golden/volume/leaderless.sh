# shellcheck shell=bash
# The contents "leaderless" for the script make: one node with active and passive namespaces, and users.
settings=node.conf
nodes=(n0)
replicas=1
cli() { redis-cli -p "$(port redis n0)" "$@"; }
context() { cli KV.GET "$1" | sed -n '/^context$/{n;p;}'; }

fill() {
  local round key before
  for round in 1 2 3; do
    for ((key = 0; key < 60; key++)); do
      cli SET "key-$key" "value $key of round $round"
    done
  done
  cli DEL key-7 key-8 key-59
  cli SET key-8 "written after its delete"
  cli SET empty ""
  cli SET $'bytes \x01\xff' $'\xf0\x00\x9f'
  head -c 200000 /dev/zero | tr '\0' 'x' | cli -x SET large
  for key in last:a last:b kernel:a kernel:b; do
    cli SET "$key" "first of $key"
    cli SET "$key" "second of $key"
  done
  cli SET siblings "known to both"
  before=$(context siblings)
  cli KV.SET siblings "one" CONTEXT "$before"
  cli KV.SET siblings "two" CONTEXT "$before"
  cli KV.DEL siblings CONTEXT "$before"
  cli SET last:siblings "known to both"
  before=$(context last:siblings)
  cli KV.SET last:siblings "one" CONTEXT "$before"
  cli KV.SET last:siblings "two" CONTEXT "$before"
  cli KV.SET repeated "by its first try" ID 000000000000002a0000000000000007
}
# What is no string, twice: as it was left by the first process, and changed by the second.
fill_types() {
  local element
  cli SET count 40
  cli INCRBY count 2
  cli INCR fresh-count
  cli DEL old-count
  cli INCRBY old-count 5
  cli SADD set a b c
  cli SREM set b
  cli SADD set d
  cli HSET hash name Ada city London
  cli HINCRBY hash visits 3
  cli HDEL hash city
  cli ZADD scores 1 one 2.5 half -7 minus
  cli ZINCRBY scores 4 one
  cli ZREM scores minus
  for ((element = 0; element < 40; element++)); do
    cli PFADD seen "visitor-$element"
    cli SADD many "member-$element"
  done
  cli SET ends "in the year 2100" EXAT 4102444800
  cli SADD set-ends x y
  cli EXPIREAT set-ends 4102444800
  cli SET ended "at once" PX 1
  cli SET last:count 1
  cli INCR last:count
  cli SADD gone a
  cli DEL gone
  cli SET was-set x
  cli DEL was-set
  cli SADD was-set y
}
# With a password of each form. Nobody locks out "default", which asks the questions.
fill_users() {
  cli ACL SETUSER reader on '>reader-password' '%R~key-*' +@read
  cli ACL SETUSER writer on '>first' '>second' '~shop:*' '+@all' '-@dangerous' '+config|get'
  cli ACL SETUSER sleeping off nopass '~*' +get
  cli ACL SETUSER gone on nopass
  cli ACL DELUSER gone
  cli SET pulled:a "first of pulled:a"
  cli SET pulled:a "second of pulled:a"
}
questions_of_users() {
  echo "ACL LIST"
  echo "ACL DRYRUN reader GET key-1"
  echo "ACL DRYRUN reader SET key-1 x"
  echo "ACL DRYRUN writer SET shop:1 x"
  echo "AUTH writer second"
  echo "AUTH reader wrong"
  echo "AUTH gone x"
  echo "GET pulled:a"
}
questions_of_types() {
  local key
  for key in count fresh-count old-count ends ended last:count set gone; do
    echo "GET $key"
  done
  for key in count set hash scores seen ends was-set gone; do
    echo "TYPE $key"
  done
  for key in set many set-ends was-set gone; do
    echo "SMEMBERS $key"
  done
  echo "HGETALL hash"
  echo "ZRANGE scores 0 -1 WITHSCORES"
  echo "PFCOUNT seen"
  for key in ends set-ends count never; do
    echo "EXPIRETIME $key"
  done
  echo "KV.GET count"
  echo "INCR count"
  echo "HINCRBY hash visits 1"
  echo "ZINCRBY scores 1 one"
  echo "SADD set a e"
  echo "PFADD seen visitor-7"
}
# Not DBSIZE: a value that has ended counts until it is purged. Not the context of a deleted key: it goes with the key.
questions() {
  local key
  for ((key = 0; key < 60; key++)); do
    echo "GET key-$key"
  done
  for key in key-0 key-8 empty siblings last:siblings last:a kernel:b repeated never; do
    echo "KV.GET $key"
  done
  echo "STRLEN large"
  echo "KV.SET repeated again ID 000000000000002a0000000000000007"
  echo "GET repeated"
}

all_questions() {
  questions_of_users
  questions_of_types
  questions
}

# Twice, so that it has been through a crash, and has tables as well as a log.
write_and_kill() {
  for _ in 1 2; do
    start n0
    fill
    fill_types
    fill_users
    kill_hard n0
  done
}
