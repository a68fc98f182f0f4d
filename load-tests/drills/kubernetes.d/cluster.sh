# shellcheck shell=bash
# Inspects the Murmur cluster in the Kubernetes namespace "prod", and reports steps and failures.

k() { kubectl -n prod "$@"; }
murmur() { timeout --foreground 5m kubectl -n prod exec murmur-0 -c murmur -- murmur "$@"; }
step() { printf '\n== %s (after %d s)\n' "$*" $SECONDS; }
pod_names() { seq -f 'murmur-%g' 0 $(($1 - 1)); }
ready() { k wait --for=condition=ready --timeout=0 "${@/#/pod/}"; }
unready() { ! ready "$1"; }
pod_ids() { k get pods -l app.kubernetes.io/name=murmur -o 'jsonpath={.items[*].metadata.uid}'; }
secret() { k get secret "$1" -o "go-template={{index .data \"$2\" | base64decode}}"; }
fingerprint_of_secrets() { k get secrets "$@" -o 'jsonpath={.items[*].data}' | sha256sum; }
volumes() { k get pvc -o 'jsonpath={.items[*].spec.volumeName}'; }
volume_of() { k get pvc "data-$1" -o 'jsonpath={.spec.volumeName}'; }
log_contains() { k logs "$1" | grep -F "$2"; }

fail() {
  {
    echo "FAILED: $*"
    k get pods,jobs,pvc -o wide
    k get events --field-selector type=Warning | tail
    for pod in $(k get pods -o name); do
      k logs --prefix --all-containers "$pod" | grep -v SlowLog | tail -n 20
    done
    tail write-errors
  } >&2 || true
  exit 1
}

# Fails unless two texts are equal: expect WHAT EXPECTED ACTUAL
expect() {
  [ "$2" = "$3" ] || fail "$1: expected '$2', but found '$3'"
}

# Retries a command for up to four minutes. Its output is kept in the file "awaited".
await() {
  local until=$((SECONDS + 240))
  until "$@" >awaited 2>&1; do
    [ $SECONDS -lt $until ] || fail "$*: $(cat awaited)"
    sleep 2
  done
}

# Succeeds if no plan is running and exactly COUNT nodes hold replicas: settled COUNT
settled() {
  murmur plan >layout || return
  cat layout
  if ! grep -q 'Nothing is planned' layout; then
    # Watching costs much less CPU time than starting a JVM for each retry.
    murmur plan watch
    return 1
  fi
  [ "$(grep -c '^murmur-' layout)" = "$1" ] &&
    [ "$(grep -cE '^murmur-.* active(, steward)? +[1-9][0-9]*$' layout)" = "$1" ]
}

# Fails unless COUNT pods become ready and hold equal replicas with all acknowledged writes: check COUNT
check() {
  local -a pods
  mapfile -t pods < <(pod_names "$1")
  await ready "${pods[@]}"
  await settled "$1"
  grep '^murmur-' layout
  check_writes "${pods[@]}"
  await murmur verify
  [ -z "$(k get pods "${pods[@]}" -o 'jsonpath={..restartCount}' | tr -d '0 ')" ] || fail 'a container was restarted'
}

# Fails unless the first COUNT pods run an image: expect_image COUNT IMAGE
expect_image() {
  local pod
  for pod in $(pod_names "$1"); do
    expect "the image of $pod" "$2" "$(k get pod "$pod" -o 'jsonpath={.spec.containers[0].image}')"
  done
}
