#!/usr/bin/env bash
# Makes the archive and the Debian package from what Bundle.java has written. Maven runs it:
# package.sh VERSION TIMESTAMP. The same commit and the same JDK give the same files.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

version=$1
SOURCE_DATE_EPOCH=$(date -d "$2" +%s)
export SOURCE_DATE_EPOCH
umask 022
name="evenkeel-$version"
directory="target/$name"

rm -rf "$directory" target/debian target/*.deb
mv target/bundle "$directory"
install -m 755 ../../evenkeel "$directory/evenkeel"
install -m 644 ../../LICENSE ../../CHANGELOG.md ../../README.md evenkeel.yaml "$directory/"
cp -r ../../docs "$directory/"
mkdir -p "$directory/systemd"
install -m 644 systemd/*.service "$directory/systemd/"

tar -C target --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner --mode=u+rw,go+r,go-w \
  -I 'gzip -9n' -cf "target/$name.tar.gz" "$name"

# Debian sorts 0.1.0~SNAPSHOT before 0.1.0.
deb_version=${version/-/\~}
if command -v dpkg-deb >/dev/null; then
  arch=$(dpkg --print-architecture)
  root=target/debian
  mkdir -p "$root"/{DEBIAN,etc/default,etc/evenkeel,lib/systemd/system,usr/bin,usr/lib,usr/share/doc/evenkeel}
  cp -r "$directory" "$root/usr/lib/evenkeel"
  rm -r "$root"/usr/lib/evenkeel/{systemd,LICENSE,CHANGELOG.md,README.md,evenkeel.yaml,docs}
  install -m 644 systemd/*.service "$root/lib/systemd/system/"
  install -m 755 debian/evenkeel "$root/usr/bin/evenkeel"
  install -m 644 debian/default "$root/etc/default/evenkeel"
  install -m 644 evenkeel.yaml ../../CHANGELOG.md "$root/usr/share/doc/evenkeel/"
  cp -r ../../docs "$root/usr/share/doc/evenkeel/"
  install -m 644 ../../LICENSE "$root/usr/share/doc/evenkeel/copyright"
  install -m 755 debian/{postinst,prerm,postrm} "$root/DEBIAN/"
  echo /etc/default/evenkeel >"$root/DEBIAN/conffiles"
  sed "s/@VERSION@/$deb_version/; s/@ARCH@/$arch/; s/@SIZE@/$(du -sk --apparent-size "$root/usr" | cut -f1)/" \
    debian/control >"$root/DEBIAN/control"
  dpkg-deb --root-owner-group -Zxz -z1 --build "$root" "target/evenkeel_${deb_version}_$arch.deb" >/dev/null
  rm -rf "$root"
else
  echo 'no Debian package: dpkg-deb is not installed' >&2
fi

cp target/bom.json "target/$name.cdx.json"
