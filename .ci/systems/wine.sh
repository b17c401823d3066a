# shellcheck shell=bash
# Where Wine, the Windows build of OpenJDK and a Maven for it are, and how they get there.
# shellcheck source=.ci/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"

systems=$(realpath "$(dirname "${BASH_SOURCE[0]}")")
windows_java=$tools/jdk/Library/lib/jvm/bin/java.exe
windows_maven_version=3.9.11
windows_maven=$tools/apache-maven-$windows_maven_version
export WINEPREFIX=$tools/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;netstat.exe=n' WINEARCH=win64 LC_ALL=C.UTF-8

install_windows() {
  mkdir -p "$tools"
  need wine wine64 wine
  [ -e "$windows_java" ] || from_conda "$tools/jdk" --platform win-64 openjdk=17
  # Debian's Maven lacks the native libraries for Windows.
  [ -d "$windows_maven" ] || (cd "$tools" && mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:unpack \
    "-Dartifact=org.apache.maven:apache-maven:$windows_maven_version:zip:bin" -DoutputDirectory=. -Dmdep.overWriteReleases)
  [ -d "$WINEPREFIX/drive_c" ] || wine wineboot -i
  need x86_64-w64-mingw32-gcc gcc-mingw-w64-x86-64-win32
  x86_64-w64-mingw32-gcc -Wall -Werror -o "$WINEPREFIX/drive_c/windows/system32/netstat.exe" "$systems/netstat.c" -liphlpapi -lws2_32 -lntdll
} >&2
