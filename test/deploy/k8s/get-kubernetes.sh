#!/bin/bash
# Installs Helm, kubectl, etcd and the servers of Kubernetes from conda-forge, where test/deploy/k8s looks
# for them. Needs micromamba. Does nothing if they are there already.
set -euo pipefail
packages=(kubernetes-server=1.34.3 kubernetes-client=1.34.3 kubernetes-helm=4.2.0 etcd=3.4.16)

target="${XDG_CACHE_HOME:-$HOME/.cache}/proglog/kubernetes"
if [ "$(cat "$target/installed" 2>/dev/null)" != "${packages[*]}" ]; then
  rm -rf "$target"
  micromamba create --quiet --yes --prefix "$target" --override-channels --channel conda-forge \
    "${packages[@]}"
  echo "${packages[*]}" >"$target/installed"
fi
