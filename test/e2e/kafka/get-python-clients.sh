#!/bin/bash
# Installs current Kafka clients for Python from conda-forge, where test/e2e/kafka looks for them.
# Needs micromamba. Does nothing if they are there already.
set -euo pipefail
packages=(python=3.12.15 librdkafka=2.14.1 python-confluent-kafka=2.14.0 kafka-python=2.3.0)

target="${XDG_CACHE_HOME:-$HOME/.cache}/proglog/kafka-python"
if [ "$(cat "$target/installed" 2>/dev/null)" != "${packages[*]}" ]; then
  rm -rf "$target"
  micromamba create --quiet --yes --prefix "$target" --override-channels --channel conda-forge \
    "${packages[@]}"
  echo "${packages[*]}" >"$target/installed"
fi
