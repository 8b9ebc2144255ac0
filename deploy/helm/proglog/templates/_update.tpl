{{/*
What an upgrade does with the set that is running. `lookup` finds nothing in `helm template`, so
there these templates only repeat the values.
*/}}

{{/*
The number of pods. If the set was scaled by hand and `replicas` hasn't changed since, the set keeps
its size. Otherwise the upgrade would delete members or, with Helm 4, fail on a conflict.
*/}}
{{- define "proglog.replicas" -}}
{{- $name := include "proglog.fullname" . -}}
{{- $replicas := int .Values.replicas -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $before := dig "metadata" "annotations" "proglog/replicas" $replicas . -}}
{{- if eq (int $before) $replicas }}{{ $replicas = int .spec.replicas }}{{ end -}}
{{- end -}}
{{- $replicas -}}
{{- end -}}

{{/* The number of nodes, even while the set is scaled to 0. */}}
{{- define "proglog.nodeCount" -}}
{{- include "proglog.replicas" . | int | default (int .Values.replicas) -}}
{{- end -}}

{{/*
Since when the pod with this name has been ready, in Unix seconds. Empty if it isn't ready, or is
stopping. Takes (list root name).
*/}}
{{- define "proglog.readySince" -}}
{{- $pod := lookup "v1" "Pod" (index . 0).Release.Namespace (index . 1) -}}
{{- if not (dig "metadata" "deletionTimestamp" "" $pod) -}}
{{- range dig "status" "conditions" list $pod -}}
{{- if and (eq .type "Ready") (eq .status "True") -}}
{{- toDate "2006-01-02T15:04:05Z07:00" (toString .lastTransitionTime) | unixEpoch -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Fails if the running nodes are too old to be in one cluster with the new ones. The first new pod
would never become ready, so a rolling update would hang.
*/}}
{{- define "proglog.checkVersion" -}}
{{- $name := include "proglog.fullname" . -}}
{{- $oldest := index .Chart.Annotations "proglog/rolling-upgrade-from" -}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
{{- $running := dig "metadata" "labels" "app.kubernetes.io/version" "" . | regexFind `^\d+\.\d+\.\d+` -}}
{{- if and .spec.replicas $running (semverCompare (printf "<%s-0" $oldest) $running) -}}
{{- $set := printf "statefulset/%s --namespace %s" $name $.Release.Namespace -}}
{{- $steps := printf "Stop all nodes (kubectl scale %s --replicas=0), wait until their pods are gone, upgrade, and scale back to %d" $set (int .spec.replicas) -}}
{{- if eq (dig "spec" "persistentVolumeClaimRetentionPolicy" "whenScaled" "" .) "Delete" -}}
{{- $steps = "All nodes must stop first, but scaling to 0 would delete every volume, because persistence.retention.whenScaled is Delete. Set it to Retain with the installed chart, and try again" -}}
{{- end -}}
{{- fail (printf "a rolling upgrade needs %s or later, but the installed chart has %s. %s (docs/reference/releases.md)" $oldest $running $steps) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/*
Fails if the upgrade would stop pods that the quorum needs. Takes (list root rollout), where rollout
is the checksum of everything that makes the controller replace pods, or empty if it replaces none.

The controller replaces pods in one of two ways:

- It goes from the highest pod to the lowest. It waits for each pod that it has replaced, but
  doesn't look at lower ones. So pods that are down below a ready pod are a danger.
- From 1.37, it first deletes all unavailable pods at once. A pod is unavailable until it has been
  ready for minReadySeconds, so these pods may be the quorum. If no pod is ready, there is no quorum
  to lose.

Turning off the feature gate MaxUnavailableStatefulSet brings back the first way. A chart can't see
the gate, so from 1.37 an update must be safe in both.
*/}}
{{- define "proglog.checkQuorum" -}}
{{- $root := index . 0 -}}
{{- $rollout := index . 1 -}}
{{- $name := include "proglog.fullname" $root -}}
{{- with lookup "apps/v1" "StatefulSet" $root.Release.Namespace $name -}}
{{- $wanted := include "proglog.replicas" $root | int -}}
{{- $staying := list }}{{ $leaving := list }}{{ $down := list }}{{ $downBelow := list -}}
{{- $unavailable := list -}}
{{- $availableBefore := sub (now | unixEpoch) $root.Values.minReadySeconds -}}
{{- range $ordinal := until (int .spec.replicas) -}}
{{- $pod := printf "%s-%d" $name $ordinal -}}
{{- $since := include "proglog.readySince" (list $root $pod) -}}
{{- if and (lt $ordinal $wanted) (or (not $since) (gt (int64 $since) $availableBefore)) -}}
{{- $unavailable = append $unavailable $pod -}}
{{- end -}}
{{- if not $since }}{{ $down = append $down $pod -}}
{{- else if ge $ordinal $wanted }}{{ $leaving = append $leaving $pod -}}
{{- else }}{{ $staying = append $staying $pod }}{{ $downBelow = $down -}}
{{- end -}}
{{- end -}}
{{- if and $leaving (le (mul 2 (len $staying)) (add $wanted (len $leaving))) -}}
{{- fail (printf "replicas: %d would leave no quorum; remove the members %s first, and wait until their pods aren't ready" $wanted (join ", " $leaving)) -}}
{{- end -}}
{{- $tolerated := include "proglog.tolerated" (list $root (min $wanted .spec.replicas)) | int -}}
{{- $isReplacing := and $rollout (ne $rollout (dig "metadata" "annotations" "proglog/rollout" "" .)) -}}
{{- if and $isReplacing (gt $tolerated 0) $staying -}}
{{- $advice := "If they need the new values for that, add --set updateStrategy=OnDelete and delete them (docs/operate/kubernetes.md#if-a-pod-is-down)" -}}
{{- if ge (len $downBelow) $tolerated -}}
{{- fail (printf "replacing a pod could leave no quorum, because these pods aren't ready: %s. Try again when they are. %s" (join ", " $downBelow) $advice) -}}
{{- end -}}
{{- if and (semverCompare ">=1.37.0-0" $root.Capabilities.KubeVersion.Version) (gt (len $unavailable) $tolerated) -}}
{{- fail (printf "Kubernetes would replace these pods at once and leave no quorum, because they haven't been ready for %d s (minReadySeconds): %s. Try again when they have. %s" (int $root.Values.minReadySeconds) (join ", " $unavailable) $advice) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
