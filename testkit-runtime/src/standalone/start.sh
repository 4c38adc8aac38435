#!/bin/sh
# This file is a program and a jar at once: the shell reads up to exec, and Java reads only what follows.
#
# Java starts in half the time when its classes lie in an archive. The first start makes one as it ends, for this jar and this Java,
# and the next one that begins after that takes it.
jar=$(cd "$(dirname "$0")" && pwd -P)/${0##*/}
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
[ -d /System/Library ] && usual=Library/Caches || usual=.cache # macOS has this folder
cache=${XDG_CACHE_HOME:-${HOME:+$HOME/$usual}}
folder=$cache/embedded-cluster-testkit
archive=$folder/$( (echo "$jar" && ls -lL "$(command -v "$java")") 2>/dev/null | cksum | tr ' ' -).jsa
for made in "$archive".*; do # by the process that it is named after, unless that still writes
  kill -0 "${made##*.}" 2>/dev/null || mv -f "$made" "$archive" 2>/dev/null
done
if [ "$archive" -nt "$jar" ]; then
  classes=-XX:SharedArchiveFile=$archive
elif [ -n "$cache" ] && mkdir -p "$folder" 2>/dev/null; then
  classes=-XX:ArchiveClassesAtExit=$archive.$$
fi
exec "$java" ${classes:+"$classes"} -Xlog:disable -Xlog:all=error:stderr -XX:-UsePerfData -XX:+UseSerialGC \
  -XX:TieredStopAtLevel=1 -jar "$jar" "$@"
