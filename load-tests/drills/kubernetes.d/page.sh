# shellcheck shell=bash
# Takes commands and files from the code blocks of k8s/README.md, so that the drill fails if the page is wrong.

# Prints a code block, with some texts replaced: block HEADING NUMBER [OLD NEW]...
# NUMBER counts the blocks below the heading, from 1. The replacements are recorded in the file "substitutions".
block() {
  local heading=$1 text
  text=$(awk -v heading="$1" -v number="$2" '
    /^ *```/ { inside = !inside; count += inside; next }
    !inside && /^#+ / { sub(/^#+ /, ""); below = $0 == heading; count = 0 }
    inside && below && count == number' k8s/README.md)
  [ -n "$text" ] || fail "the page has no code block $2 below '$heading'"
  shift 2
  while [ $# -gt 0 ]; do
    [[ $text = *"$1"* ]] || fail "the code block below '$heading' lacks '$1'"
    text=${text//"$1"/"$2"}
    echo "- $heading: '$2' for '$1'" >>substitutions
    shift 2
  done
  echo "$text"
}

# Shows and runs commands, as a user who stops at the first error. Their output is also kept in the file "output".
# Commands in the background are ended afterwards.
try_commands() {
  echo "\$ ${1//$'\n'/$'\n'\$ }"
  timeout --foreground 10m bash -e -o pipefail -c "trap 'jobs -p | xargs -r kill' EXIT; $1" </dev/null 2>&1 | tee output
}

# Runs the commands of a code block, which must succeed: follow HEADING NUMBER [OLD NEW]...
follow() {
  local commands
  commands=$(block "$@")
  try_commands "$commands" || fail "a command below '$1' failed"
}

# Runs the commands of a code block, which must fail: follow_and_fail HEADING NUMBER [OLD NEW]...
follow_and_fail() {
  local commands
  commands=$(block "$@")
  ! try_commands "$commands" || fail "the commands below '$1' were not refused"
}

# Fails unless the output of the last commands contains a text.
expect_output() {
  grep -qF -- "$1" output || fail "the output lacks '$1'"
}
