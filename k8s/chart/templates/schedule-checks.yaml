{{- /*
Creates no object. Refuses a schedule or time zone of the backups that Kubernetes would refuse in the middle of an
upgrade, and a schedule that it would accept but never start, or start more often than it says.
*/ -}}
{{- $backup := .Values.backup -}}
{{- range $key, $schedule := dict "schedule" $backup.schedule "rehearsal.schedule" $backup.rehearsal.schedule -}}
{{- $problem := printf "backup.%s is %q, but" $key $schedule -}}
{{- $texts := regexFindAll "\\S+" (lower $schedule) -1 -}}
{{- $shorthands := "^@(hourly|daily|midnight|weekly|monthly|yearly|annually|every ([0-9.]+[hms])+)$" -}}
{{- $fields := list
  (dict "name" "minute" "min" 0 "max" 59)
  (dict "name" "hour" "min" 0 "max" 23)
  (dict "name" "day of the month" "min" 1 "max" 31)
  (dict "name" "month" "min" 1 "max" 12 "words" (splitList " " "jan feb mar apr may jun jul aug sep oct nov dec"))
  (dict "name" "day of the week" "min" 0 "max" 6 "words" (splitList " " "sun mon tue wed thu fri sat")) -}}

{{- if contains "TZ=" (upper $schedule) -}}
  {{- include "murmur.refuse" (list (printf "%s cannot have a time zone. Set backup.timeZone." $problem)) -}}
{{- else if and (hasPrefix "@every" $schedule) (not (regexMatch $shorthands $schedule)) -}}
  {{- include "murmur.refuse" (list
    (printf "%s @every needs a time with the unit h, m or s, as in \"@every 24h\"." $problem)) -}}
{{- else if eq (len $texts) (len $fields) -}}
  {{- range $position, $field := $fields -}}
    {{- $text := index $texts $position -}}
    {{- range $offset, $word := $field.words -}}
      {{- $text = regexReplaceAll (printf "\\b%s\\b" $word) $text (add $field.min $offset | toString) -}}
    {{- end -}}
    {{- $_ := set $field "numbers" list -}}
    {{- range splitList "," $text -}}
      {{- $parts := splitList "/" . -}}
      {{- $ends := regexFindAll "[0-9]+" (first $parts) -1 | default (list $field.min $field.max) -}}
      {{- $from := first $ends | toString | atoi -}}
      {{- $to := last $ends | toString | atoi -}}
      {{- $isWellFormed := regexMatch "^([*?]|[0-9]+(-[0-9]+)?)(/0*[1-9][0-9]{0,8})?$" . -}}
      {{- if not (and $isWellFormed (le $field.min (min $from $to)) (le (max $from $to) $field.max)) -}}
        {{- include "murmur.refuse" (list
          (printf "%s its %s must be from %d to %d." $problem $field.name $field.min $field.max)
          "A field can also be *, a list such as 1,3, a range such as 1-3, or have a step such as */2.") -}}
      {{- else if gt $from $to -}}
        {{- include "murmur.refuse" (list
          (printf "%s the range of its %s runs backward." $problem $field.name)
          "Split it into a list, such as 22-23,0-4 for hours or SAT,SUN for days. The week starts on Sunday.") -}}
      {{- end -}}
      {{- $step := rest $parts | first | default "1" | atoi -}}
      {{- $count := sub $field.max $field.min | add1 -}}
      {{- if gt $step $count -}}
        {{- include "murmur.refuse" (list
          (printf "%s the step of its %s must be at most %d." $problem $field.name $count)
          "A step counts only within its field. For a longer interval, use a schedule such as \"@every 90m\".") -}}
      {{- end -}}
      {{- /* 5/10 means 5, 15, 25 and so on. */ -}}
      {{- if and (rest $parts) (eq (len $ends) 1) }}{{ $to = $field.max }}{{ end -}}
      {{- $_ := set $field "numbers" (concat $field.numbers (untilStep $from (add1 $to | int) $step)) -}}
    {{- end -}}
  {{- end -}}
  {{- $lastDay := 0 -}}
  {{- range (index $fields 3).numbers -}}
    {{- $lastDay = index (list 31 29 31 30 31 30 31 31 30 31 30 31) (sub . 1) | max $lastDay -}}
  {{- end -}}
  {{- $firstDay := 31 -}}
  {{- range (index $fields 2).numbers }}{{ $firstDay = min $firstDay . }}{{ end -}}
  {{- /* If both kinds of day are given, a job starts on either of them. */ -}}
  {{- if and (gt $firstDay $lastDay) (has (last $texts) (list "*" "?")) -}}
    {{- include "murmur.refuse" (list
      (printf "%s that day never comes. To stop the jobs, set backup.suspend." $problem)) -}}
  {{- end -}}
{{- else if not (regexMatch $shorthands $schedule) -}}
  {{- include "murmur.refuse" (list
    (printf "%s needs five fields: minute, hour, day of the month, month and day of the week." $problem)
    "For example, \"17 2 * * *\" is every night at 02:17. @hourly, @daily and \"@every 6h\" also work.") -}}
{{- end -}}
{{- end -}}

{{- /* Helm treats an unknown zone as UTC. On a machine without the database of time zones, it knows none at all. */ -}}
{{- with .Values.backup.timeZone -}}
  {{- $hasDatabase := ne (dateInZone "MST" now "Europe/Berlin") "UTC" -}}
  {{- $isKnown := or (ne (dateInZone "MST" now .) "UTC") (regexMatch "^(Etc/)?(UTC|UCT|Universal|Zulu)$" .) -}}
  {{- if or (eq . "Local") (and $hasDatabase (not $isKnown)) -}}
    {{- include "murmur.refuse" (list
      (printf "backup.timeZone is %q, but must be a name from the tz database, such as Europe/Berlin or UTC." .)) -}}
  {{- end -}}
{{- end -}}
