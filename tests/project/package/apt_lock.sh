#!/bin/bash
# SPDX-License-Identifier: MIT
# The set-up waits while another apt holds a lock, and fails at once on any other error. This apt uses a folder of its own.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
# shellcheck source=tools/packages.sh
. tools/packages.sh
command -v apt-get >/dev/null || { echo "skipped: there is no apt"; exit 77; }

box=$(mktemp -d)
trap 'rm -rf "$box"' EXIT
mkdir -p "$box"/{var/lib/apt/lists/partial,var/cache/apt,etc/apt/{sources.list,preferences,apt.conf}.d}
echo "Dir \"$box\";" >"$box/apt.conf"
apt=(env LC_ALL=C "APT_CONFIG=$box/apt.conf" apt-get -qq)

# The holder releases the lock when it reads the announcement.
coproc holder {
  python3 -c 'import fcntl, sys; f = open(sys.argv[1], "w"); fcntl.lockf(f, fcntl.LOCK_EX); print(flush=True); input()' \
    "$box/var/lib/apt/lists/lock"
}
read -r -u "${holder[0]}"
exec 3>&"${holder[1]}"
wait_for_apt "${apt[@]}" update | tee "$box/output" >&3
grep -q '^Waiting for another apt' "$box/output"

if wait_for_apt "${apt[@]}" no-such-operation 2>"$box/errors"; then exit 1; fi
grep -q 'Invalid operation' "$box/errors"
