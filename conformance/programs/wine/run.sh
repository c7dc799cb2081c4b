#!/bin/sh
# Runs a Windows program in the current directory, which must be inside PREFIX.
#
#   run.sh DEBIAN_ROOT PREFIX PROGRAM [ARGUMENT...]
#
# The script becomes PID 1 of new namespaces, so that no process, mount or port outlives it.
set -eu
[ $$ -eq 1 ] || exec unshare --mount --net --uts --pid --kill-child "$0" "$@"

root=$1 prefix=$2
shift 2
ip link set lo up
hostname localhost
printf '::1 localhost\n127.0.0.1 localhost\n' >"$root/etc/hosts"
mount -t proc proc "$root/proc"
mount -t tmpfs tmpfs "$root/tmp"
mount --bind "$prefix" "$root/mnt"

# Windows programs cannot write to a Unix pipe. wineserver saves the registry when it is stopped.
exec chroot "$root" env --ignore-environment --chdir="/mnt${PWD#"$prefix"}" \
  PATH=/usr/bin HOME=/tmp LC_ALL=C.UTF-8 WINEPREFIX=/mnt WINEPATH='C:\nodejs' WINEDEBUG=-all \
  WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe,winedbg.exe=' NODE_OPTIONS="${NODE_OPTIONS:-}" \
  sh -c 'wine "$@" </dev/null >/tmp/out 2>&1; code=$?; wineserver -k; cat /tmp/out; exit $code' sh "$@"
