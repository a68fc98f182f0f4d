# shellcheck shell=bash
# Keeps writing through the service while a part runs, and checks the acknowledged writes.

SERVICE=murmur.prod.svc:6379
writers=()
checked_until=0
trap 'kill "${writers[@]}" 2>/dev/null || true' EXIT

ledger() { python3 "${drill:?}/ledger.py" "$@"; }
redis() { timeout 20 redis-cli --tls --cacert "$AUTHORITIES" -h ${SERVICE%:*} -p ${SERVICE#*:} "$@"; }

# Sets the password and the certificate authority for all later connections: log_in PASSWORD AUTHORITIES
# If AUTHORITIES is empty, the writers and their checks do not use TLS.
log_in() {
  export REDISCLI_AUTH=$1 AUTHORITIES=$2
}

# Starts a writer for each namespace, and waits for its first acknowledged write.
start_writers() {
  local namespace
  for namespace in "$@"; do
    python3 "$drill/ledger.py" write "$namespace.ledger" "$namespace:" $SERVICE 2>>write-errors &
    writers+=($!)
    await test -s "$namespace.ledger"
  done
}

stop_writers() {
  kill "${writers[@]}"
  wait "${writers[@]}" || true
  writers=()
}

# Succeeds if a ledger has a write that was acknowledged after a time: written_after FILE TIME
written_after() {
  tail -n 1 "$1" | awk -v time="$2" '{ exit !($3 > time) }'
}

# Fails unless every writer still succeeds, and the given pods have all acknowledged writes between them.
check_writes() {
  local file now=$EPOCHSECONDS
  local -a addresses=("${@/%/.murmur-headless.prod.svc:7378}")
  for file in *.ledger; do
    await written_after "$file" "$now"
    awk -v since=$checked_until -v name="${file%.ledger}" '
      $3 > since { count++; if (last && $3 - last > longest) longest = $3 - last }
      { last = $3 }
      END { printf "%s: %d new writes, at most %.1f s apart. ", name, count, longest }' "$file"
    ledger check "$file" "${addresses[@]}" || fail 'the acknowledged writes could not be read'
  done
  checked_until=$now
}
