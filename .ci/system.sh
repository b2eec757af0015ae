# Sourced by the scripts that need packages of Debian or Ubuntu, or root permissions.

as_root() {
  if [ "$EUID" = 0 ]; then
    PATH=$PATH:/usr/sbin "$@"
  elif sudo true; then
    sudo "$@"
  else
    echo "This needs root, and sudo does not work for $(id -un): $*" >&2
    return 1
  fi
}

missing=()
need() { # program, its package
  PATH=$PATH:/usr/sbin command -v "$1" >/dev/null || missing+=("$2")
}

# Ubuntu does not have the keys that sign Debian's packages.
need_debootstrap() {
  need debootstrap debootstrap
  [ -e /usr/share/keyrings/debian-archive-keyring.gpg ] || missing+=(debian-archive-keyring)
}

install_missing() {
  [ "${#missing[@]}" = 0 ] || as_root sh -c "apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -qy ${missing[*]}"
  missing=()
}
