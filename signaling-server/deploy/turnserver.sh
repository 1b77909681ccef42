#!/bin/sh
# Starts coturn in its container. Traffic is relayed within the container's own address, so no relay ports need publishing.
set -eu
umask 077
address=$(hostname -I | cut -d ' ' -f 1)
# Write the secret to a file, because a container's arguments are visible to all users of the machine.
cat /etc/quorate/turnserver.conf - > /tmp/turnserver.conf <<END
listening-ip=$address
relay-ip=$address
allowed-peer-ip=$address
cert=/run/secrets/site.pem
pkey=/run/secrets/site.pem
static-auth-secret=$QUORATE_TURN_SECRET
END
exec turnserver -c /tmp/turnserver.conf --pidfile= --log-file=stdout
