#!/bin/bash
# The image's health check: exits with 0 if the container's node or gateway is ready, otherwise
# with 1. It does what healthy.js does, but starting Node.js every few seconds would take more
# processor time than an idle node.
address=${PROGLOG_PROBE_ADDR:-${PROGLOG_HTTP_ADDR:-:5000}}
host=${address%:*}
host=${host//[][]/}
case $host in "" | 0.0.0.0 | ::) host=127.0.0.1 ;; esac

# A server at its connection limit hangs up at once.
trap 'exit 1' PIPE
exec 3<>"/dev/tcp/$host/${address##*:}" || exit 1
# A port that requires TLS still answers /readyz in plain text.
printf 'GET /readyz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' >&3
read -r -t 2.5 _ status _ <&3 || exit 1
[[ $status == 200 ]]
