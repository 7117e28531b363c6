// The parts of slurmctld that the hook relies on. It starts a child, prints its port, and answers each request of 16
// bytes with the call that its argument names. It saves only if the hook shortens its wait.

#include <arpa/inet.h>
#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <sys/uio.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static _Atomic int scheduled;

void schedule_job_save(void) { scheduled = 1; }

void *slurmctld_state_save(void *unused) {
  for (time_t start = time(NULL);; usleep(1000)) {
    if (difftime(time(NULL), start) < 600 || !scheduled) continue;
    scheduled = 0;
    unlink("./job_state");
    link("./slurmctld", "./job_state");
  }
}

int main(int count, char **arguments) {
  pthread_t saver;
  pthread_create(&saver, NULL, slurmctld_state_save, NULL);
  if (fork() == 0) execl("/bin/sh", "sh", "-c", "(env; ls -l /proc/self/fd/) >child", NULL);
  wait(NULL);

  struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  bind(listener, (struct sockaddr *)&address, sizeof address);
  listen(listener, 8);
  getsockname(listener, (struct sockaddr *)&address, &(socklen_t){sizeof address});
  fprintf(stderr, "%d\n", ntohs(address.sin_port));
  for (;;) {
    char message[16];
    int client = accept(listener, NULL, NULL);
    recv(client, message, sizeof message, MSG_WAITALL);
    // Every reply has the type RESPONSE_SLURM_RC, in both layouts of the header.
    memcpy(message + 8, "\x1f\x41\x1f\x41", 4);
    if (!strcmp(arguments[1], "writev")) writev(client, (struct iovec[]){{message, 4}, {message + 4, 12}}, 2);
    else send(client, message, 4, 0), send(client, message + 4, 12, 0);
    shutdown(client, SHUT_WR);
    close(client);
  }
}
