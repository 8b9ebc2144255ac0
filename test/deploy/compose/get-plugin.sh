#!/bin/bash
# Installs the current Compose from conda-forge as a plugin of `docker`, where programs.ts looks for
# it. Needs micromamba. Does nothing if it is there already.
set -euo pipefail
packages=(docker-compose=5.5.1)

target="${XDG_CACHE_HOME:-$HOME/.cache}/proglog/compose"
if [ "$(cat "$target/installed" 2>/dev/null)" != "${packages[*]}" ]; then
  rm -rf "$target"
  micromamba create --quiet --yes --prefix "$target" --override-channels --channel conda-forge \
    "${packages[@]}"
  ln -s bin "$target/cli-plugins"
  echo "${packages[*]}" >"$target/installed"
fi
