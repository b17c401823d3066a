# shellcheck shell=bash
# Where Wine, the Windows build of OpenJDK and a Maven for it are, and how they get there.
# shellcheck source=.ci/lib.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib.sh"

systems=$(realpath "$(dirname "${BASH_SOURCE[0]}")")
windows_java=$tools/windows-jdk-25/Library/lib/jvm/bin/java.exe
# The Maven of a Linux distribution may lack the native libraries for Windows.
# shellcheck disable=SC2034
windows_maven=$("$systems/../maven")
export WINEPREFIX=$tools/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;netstat.exe=n' WINEARCH=win64 LC_ALL=C.UTF-8

install_windows() {
  mkdir -p "$tools"
  need wine wine64 wine
  [ -e "$windows_java" ] || from_conda "$tools/windows-jdk-25" --platform win-64 openjdk=25 || {
    # micromamba would refuse the folder of a failed attempt.
    rm -rf "$tools/windows-jdk-25"
    lacks "the Windows build of OpenJDK 25 from conda-forge"
  }
  [ -d "$WINEPREFIX/drive_c" ] || wine wineboot -i
  grep -q GetAnycastIpAddressTable "$WINEPREFIX/drive_c/windows/system32/iphlpapi.dll" ||
    lacks "a Wine with GetAnycastIpAddressTable, without which Java crashes"
  need x86_64-w64-mingw32-gcc gcc-mingw-w64-x86-64-win32
  x86_64-w64-mingw32-gcc -Wall -Werror -o "$WINEPREFIX/drive_c/windows/system32/netstat.exe" "$systems/netstat.c" -liphlpapi -lws2_32 -lntdll
} >&2
