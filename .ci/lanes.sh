# shellcheck shell=bash
# shellcheck disable=SC2154 # steps.sh, which comes first, has the variables
# Runs steps side by side, because a test with a cluster mostly waits. The output of a step is printed when it has ended.

lanes=2
lane_names=()
lane_starts=()
# Each step writes its number and the time here when it ends.
mkfifo "$work/ended"
exec {ended}<> "$work/ended"

# in_lane NAME COMMAND...   Starts a step as soon as a lane is free.
in_lane() {
  await_free_lane
  local number=${#lane_names[@]}
  lane_names+=("$1")
  lane_starts+=("$SECONDS")
  spawn announcing_end "$number" "${@:2}" > "$work/lane-$number.log" 2>&1
  beside[number]=$!
}

announcing_end() {
  local status=0
  "${@:2}" &
  wait $! || status=$?
  echo "$1 $SECONDS" >&"$ended"
  return "$status"
}

await_lane() {
  local number end
  read -r -u "$ended" number end
  printf '\n=== %(%T)T %s\n' -1 "${lane_names[number]}"
  cat "$work/lane-$number.log"
  await "${lane_names[number]} (in a lane)" "${beside[number]}" $((lane_starts[number] + SECONDS - end))
  unset 'beside[number]'
}

await_free_lane() {
  [ ${#beside[@]} -lt "$lanes" ] || await_lane
}

await_lanes() {
  while [ ${#beside[@]} -gt 0 ]; do await_lane; done
}

# From here on, Maven compiles only the sources that are newer than their classes. By default it compiles a whole module again in
# another folder, or when a dependency is a jar instead of a folder.
reuse_classes() {
  export MAVEN_OPTS="${MAVEN_OPTS:-} -Dmaven.compiler.useIncrementalCompilation=false"
}
