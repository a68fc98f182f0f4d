# shellcheck shell=bash
# The steps that several parts run on a release of the chart.

# Logs in with the secrets that the chart has generated: log_in_to_release [FILE_FOR_THE_AUTHORITY]
# shellcheck disable=SC2120
log_in_to_release() {
  secret murmur-tls ca.crt >"${1:-authority.pem}"
  log_in "$(secret murmur-users password)" "${1:-authority.pem}"
}

# Upgrades the release with the page's command for adding nodes, but with other values: upgrade_with VALUES
upgrade_with() {
  follow 'Add nodes' 1 nodes=4 "$1"
}

# Deletes murmur-1 with its volume, and then only watches: lose_volume_and_wait COUNT
lose_volume_and_wait() {
  local lost started=$SECONDS
  lost=$(volume_of murmur-1)
  follow Self-repair 1
  await ready murmur-1
  echo "murmur-1 was ready after $((SECONDS - started)) s."
  [ "$(volume_of murmur-1)" != "$lost" ] || fail 'murmur-1 still has its old volume'
  check "$1"
  await reports_repair_of murmur-1
  cat awaited
}

reports_repair_of() {
  murmur status --json | python3 -c '
import json, sys
repair = json.load(sys.stdin)["selfRepair"]
print("Self-repair:", repair)
sys.exit(repair["state"] != "idle" or sys.argv[1] not in str(repair["last"]))' "$1"
}

# Fails unless the running cluster has a namespace with a protocol: expect_protocol NAMESPACE PROTOCOL
expect_protocol() {
  [[ $(redis kv.topology | xargs) = *"name $1 protocol $2 "* ]] || fail "the namespace $1 does not use $2"
}

# Upgrades COUNT nodes with common labels, a sidecar, the page's network policy and more values: add_extras COUNT VALUES
# The API server validates the policy, but the network of with-kubernetes does not enforce it.
add_extras() {
  block 'Network policy' 1 >extras.yaml
  echo 'commonLabels: {team: storage}' >>extras.yaml
  echo 'sidecars: [{name: idle, image: "pause:drill"}]' >>extras.yaml
  upgrade_with "$2 -f extras.yaml"
  k get networkpolicy murmur
  expect 'the objects without the label' '' \
    "$(k get statefulset,service,networkpolicy,pod -l 'app.kubernetes.io/name=murmur,team!=storage' -o name)"
  expect 'the number of running sidecars' "$1" \
    "$(k get pods -o 'jsonpath={..containerStatuses[?(@.name=="idle")].state.running.startedAt}' | wc -w)"
  follow Connect 2
  try_commands "$(block Install 1 | tail -n 1)" || fail 'the test failed'
}
