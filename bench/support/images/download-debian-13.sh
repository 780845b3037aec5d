# Unpacks the Debian 13 package $1 into ./root. It uses this machine's mirror, with separate package lists.
set -eu
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -n 1)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages] $mirror trixie main" > sources.list
mkdir -p lists/partial
apt() {
  apt-get -o Dir::Etc::SourceList="$PWD/sources.list" -o Dir::Etc::SourceParts=- \
    -o Dir::State::Lists="$PWD/lists" -o Dir::Cache="$PWD" "$@"
}
apt update
apt download "$1"
dpkg-deb --extract ./*.deb root
