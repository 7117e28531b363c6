# Links redis-server, redis-sentinel and redis-cli to the Valkey programs.
for each in server sentinel cli; do ln -sfn valkey-$each /usr/bin/redis-$each || exit; done
