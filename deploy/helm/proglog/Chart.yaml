apiVersion: v2
name: proglog
description: A replicated commit log, kept identical on every node by Raft.
type: application
# The version of the chart. appVersion is the version of the package, and the default image tag.
version: 0.14.0
appVersion: "0.14.0"
annotations:
  # The oldest release whose nodes can be in one cluster with those of appVersion.
  proglog/rolling-upgrade-from: "0.13.0"
kubeVersion: ">=1.27.0-0"
keywords: [raft, commit-log, replicated-log]
