#!/usr/bin/env bash
# Gradescope runs this once, as root, to build the image. It requires Ubuntu or Debian on x86-64.
set -euo pipefail
umask 022

version=v26.13.1
sha256=5c063e46bab0fbc1c17cc445d7ff129cbdcd0471be6ed83b6ab864f8143bc864

if [ "$(uname -m)" != x86_64 ]; then
  echo "This autograder requires an x86-64 image, not $(uname -m)." >&2
  exit 2
fi

export DEBIAN_FRONTEND=noninteractive
apt-get update
apt-get install -y --no-install-recommends bubblewrap ca-certificates curl libatomic1 util-linux xz-utils

archive=$(mktemp)
trap 'rm -f "$archive"' EXIT
curl --fail --silent --show-error --location --retry 3 --output "$archive" \
  "https://nodejs.org/dist/$version/node-$version-linux-x64.tar.xz"
if ! echo "$sha256  $archive" | sha256sum --check --status; then
  echo "The download of Node $version has a wrong checksum. Upload the autograder again." >&2
  exit 2
fi
# The jail can read /usr.
mkdir -p /usr/local/ds-labs
tar -xJf "$archive" -C /usr/local/ds-labs --strip-components=1 --no-same-owner

PATH="/usr/local/ds-labs/bin:$PATH" bash /autograder/source/install.sh
