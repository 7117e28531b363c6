# Gives Valkey's programs the names of Redis'.
for each in server sentinel cli; do ln -sfn valkey-$each /usr/bin/redis-$each || exit; done
