// The library that the supervisor preloads into slurmctld (docs/development/slurm-supervisor.md#the-hook).
//
// It gives every outgoing message a ticket and keeps back its last byte, so that the receiver cannot act on it. It also
// makes slurmctld save on request, and reports which tickets that save covers. The supervisor decides everything else.
//
// Invariant: no thread of slurmctld waits here for a save, because some replies are sent with the locks that it needs.
//
// The library is linked without symbol versions, so that one build loads with every glibc. It therefore uses only
// functions that have had a single behaviour, and no condition variables.

#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define NEXT(name) ({ static __typeof__(&name) next; next ? next : (next = dlsym(RTLD_NEXT, #name)); })

// When slurmctld executes itself again, it closes all descriptors but the first three.
enum { CHANNEL = 0, FIRST_CHANNEL = 3 };

// A message starts with its length (4 bytes), the protocol version (2) and flags (2). Its type follows, but before
// Slurm 22.05 only after two more bytes.
enum { LENGTH_BYTES = 4, HEAD_BYTES = 12, PROTOCOL_22_05 = 38, MAX_CONNECTIONS = 65536 };

typedef unsigned long long Ticket;

typedef struct {
  uint64_t cookie;
  bool is_slurm, awaits_request;
  size_t received, sent;
  unsigned char request[HEAD_BYTES], message[HEAD_BYTES];
  Ticket ticket;
} Connection;

typedef struct Held {
  struct Held *next;
  Ticket ticket;
  int fd;
  char last_byte;
  bool shuts_down;
} Held;

extern void schedule_job_save(void) __attribute__((weak));
extern bool ping_nodes_now __attribute__((weak));
extern int __register_atfork(void (*prepare)(void), void (*parent)(void), void (*child)(void), void *library);
extern ssize_t __read_chk(int fd, void *buffer, size_t size, size_t capacity);
extern ssize_t __recv_chk(int fd, void *buffer, size_t size, size_t capacity, int flags);

static bool is_enabled, passes[65536];
static char preload_variable[4096], pass_variable[4096];
static const char *save_loop, *save_loop_end;
static Connection connections[MAX_CONNECTIONS];
static __thread bool is_save_thread;

// The lock guards the variables below it. Nothing that is called with it waits for slurmctld, or can be cancelled.
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static bool is_holding, has_reported_waiting, has_written_jobs;
static Ticket issued, requested, being_saved, saved, released;
static Held *first_held, **end_of_held = &first_held;

static void report(const char *event, Ticket ticket) {
  char line[64];
  int length = snprintf(line, sizeof line, "%s %llu\n", event, ticket);
  while (syscall(SYS_sendto, CHANNEL, line, length, MSG_NOSIGNAL, NULL, 0) < 0 && errno == EINTR) continue;
}

static void report_waiting(void) {
  if (has_reported_waiting || issued <= released) return;
  has_reported_waiting = true;
  report("waiting", issued);
}

static const char *read_number(const char *text, Ticket *number) {
  for (*number = 0; *text >= '0' && *text <= '9'; text++) *number = *number * 10 + (*text - '0');
  return text;
}

// Commands of the supervisor

static void release(Ticket ticket) {
  while (first_held && first_held->ticket <= ticket) {
    Held *held = first_held;
    if (!(first_held = held->next)) end_of_held = &first_held;
    setsockopt(held->fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    // The socket was writable when the byte was held, so this fails only if the peer has given up.
    NEXT(send)(held->fd, &held->last_byte, 1, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (held->shuts_down) NEXT(shutdown)(held->fd, SHUT_WR);
    close(held->fd);
    free(held);
  }
  if (ticket > released) released = ticket;
  has_reported_waiting = false;
  report_waiting();
}

static void obey(const char *command) {
  Ticket ticket;
  bool is_save = !strcmp(command, "save");
  pthread_mutex_lock(&lock);
  if (is_save) requested = issued;
  if (!strncmp(command, "release ", 8) && read_number(command + 8, &ticket)) release(ticket);
  if (!strcmp(command, "hold")) is_holding = true, report("holding", issued);
  if (!strcmp(command, "ping") && &ping_nodes_now) ping_nodes_now = true;
  pthread_mutex_unlock(&lock);
  if (is_save) schedule_job_save();
}

// It reads single bytes, so that further commands stay in the socket if slurmctld executes itself again.
static void *read_commands(void *unused) {
  char line[64];
  for (size_t length = 0; length < sizeof line;) {
    ssize_t count = NEXT(read)(CHANNEL, line + length, 1);
    if (count < 0 && errno == EINTR) continue;
    if (count <= 0) break;
    if (line[length++] != '\n') continue;
    line[length - 1] = '\0';
    obey(line);
    length = 0;
  }
  return unused;
}

// The save thread of slurmctld (state_save.c)

// slurmctld joins its save thread before it exits or executes itself again, which would drop the held bytes.
static void await_last_release(void *unused __attribute__((unused))) {
  for (bool is_waiting = true; is_waiting; usleep(1000)) {
    pthread_mutex_lock(&lock);
    is_waiting = is_holding && released < saved;
    pthread_mutex_unlock(&lock);
  }
}

static void adopt_save_thread(void) {
  static bool is_reading;
  pthread_key_t key;
  pthread_t reader;
  sigset_t all, before;
  is_save_thread = true;
  if (pthread_key_create(&key, await_last_release) || pthread_setspecific(key, &is_reading) || is_reading) return;
  sigfillset(&all);
  pthread_sigmask(SIG_SETMASK, &all, &before);
  is_reading = !pthread_create(&reader, NULL, read_commands, NULL);
  pthread_sigmask(SIG_SETMASK, &before, NULL);
  if (is_reading) report("ready", 0);
}

static bool is_in_save_loop(const char *caller) { return is_enabled && caller >= save_loop && caller < save_loop_end; }

// The save loop reads the clock before and after every save.
time_t time(time_t *now) {
  if (!is_in_save_loop(__builtin_return_address(0))) return NEXT(time)(now);
  if (!is_save_thread) adopt_save_thread();
  pthread_mutex_lock(&lock);
  if (has_written_jobs && being_saved > saved) report("saved", saved = being_saved);
  has_written_jobs = false;
  being_saved = issued;
  pthread_mutex_unlock(&lock);
  return NEXT(time)(now);
}

// The save loop waits until this is five seconds. Some compilers leave the call out where its result is not needed.
double difftime(time_t now, time_t before) {
  if (!is_in_save_loop(__builtin_return_address(0))) return NEXT(difftime)(now, before);
  pthread_mutex_lock(&lock);
  bool is_due = requested > saved;
  pthread_mutex_unlock(&lock);
  return is_due ? 3600 : NEXT(difftime)(now, before);
}

// This is the last step of a save, and slurmctld takes it only if the new file is complete.
int link(const char *from, const char *to) {
  int result = NEXT(link)(from, to);
  const char *name = is_save_thread && result == 0 ? strrchr(to, '/') : NULL;
  if (name && !strcmp(name, "/job_state")) has_written_jobs = true;
  return result;
}

// No slurmctld starts from this directory after a crash. The supervisor syncs the replicas.
int fsync(int fd) { return is_save_thread ? 0 : NEXT(fsync)(fd); }

// Connections

// Descriptors are reused, so a socket is recognized by its cookie.
static Connection *connection_of(int fd) {
  uint64_t cookie;
  int protocol = 0, error = errno;
  if (!is_enabled || getsockopt(fd, SOL_SOCKET, SO_COOKIE, &cookie, &(socklen_t){sizeof cookie})) {
    errno = error;
    return NULL;
  }
  Connection *connection = &connections[fd % MAX_CONNECTIONS];
  if (connection->cookie != cookie) {
    getsockopt(fd, SOL_SOCKET, SO_PROTOCOL, &protocol, &(socklen_t){sizeof protocol});
    *connection = (Connection){.cookie = cookie, .is_slurm = protocol == IPPROTO_TCP};
  }
  return connection;
}

static int note_accepted(int fd) {
  Connection *connection = fd < 0 ? NULL : connection_of(fd);
  if (connection) connection->awaits_request = true;
  return fd;
}

// The replies to `scontrol ping` and to `scancel` have the same type, so the type of the request counts too.
static ssize_t note_received(int fd, const unsigned char *bytes, ssize_t count, int flags) {
  if (count <= 0 || flags & MSG_PEEK) return count;
  Connection *connection = &connections[fd % MAX_CONNECTIONS];
  for (ssize_t index = 0; connection->awaits_request && index < count && connection->received < HEAD_BYTES; index++)
    connection->request[connection->received++] = bytes[index];
  return count;
}

static bool has_passing_type(const unsigned char *head) {
  const unsigned char *type = head + (head[4] >= PROTOCOL_22_05 ? 8 : 10);
  return passes[type[0] << 8 | type[1]];
}

// Returns false, with errno set, if the byte has to be offered again.
static bool hold(int fd, Connection *connection, char last_byte) {
  errno = EAGAIN;
  if (poll(&(struct pollfd){.fd = fd, .events = POLLOUT}, 1, 0) != 1) return false;
  Held *held = malloc(sizeof *held);
  if (held) *held = (Held){.fd = fcntl(fd, F_DUPFD_CLOEXEC, FIRST_CHANNEL), .last_byte = last_byte};
  if (!held || held->fd < 0) return free(held), false;
  pthread_mutex_lock(&lock);
  connection->ticket = held->ticket = ++issued;
  *end_of_held = held;
  end_of_held = &held->next;
  report_waiting();
  pthread_mutex_unlock(&lock);
  return true;
}

// Sends at most `limit` bytes. `following` gets the byte after them, if there is one.
static ssize_t send_part(int fd, const struct iovec *pieces, int count, size_t limit, int flags, char *following) {
  struct iovec part[count];
  int used = 0;
  size_t left = limit;
  for (; used < count && pieces[used].iov_len <= left; left -= pieces[used++].iov_len) part[used] = pieces[used];
  if (used < count) {
    *following = ((char *)pieces[used].iov_base)[left];
    part[used] = (struct iovec){pieces[used].iov_base, left};
    used++;
  }
  return limit == 0 ? 0 : sendmsg(fd, &(struct msghdr){.msg_iov = part, .msg_iovlen = used}, flags);
}

// Slurm offers the rest of a message again after a short write, and after EAGAIN.
static ssize_t transmit(int fd, Connection *connection, const struct iovec *pieces, int count, int flags) {
  unsigned char *head = connection->message;
  size_t end = connection->sent;
  for (int index = 0; index < count; end += pieces[index++].iov_len)
    for (size_t at = 0; at < pieces[index].iov_len && end + at < HEAD_BYTES; at++)
      head[end + at] = ((unsigned char *)pieces[index].iov_base)[at];
  // Plugins use other protocols, and the messages for slurmdbd have no version in this place.
  if (connection->sent == 0 && pieces[0].iov_len != LENGTH_BYTES) connection->is_slurm = false;
  size_t size = LENGTH_BYTES + ((size_t)head[0] << 24 | head[1] << 16 | head[2] << 8 | head[3]);
  if (end >= HEAD_BYTES && (head[4] < 32 || head[5] != 0 || size < HEAD_BYTES)) connection->is_slurm = false;
  bool is_last = connection->is_slurm && end >= HEAD_BYTES && end >= size;
  bool is_query = connection->received == HEAD_BYTES && has_passing_type(connection->request);
  bool needs_save = is_last && !is_query && !has_passing_type(head);

  pthread_mutex_lock(&lock);
  bool is_blocked = connection->ticket > released, holds = needs_save && is_holding;
  if (needs_save && !holds) issued++, report_waiting();
  pthread_mutex_unlock(&lock);
  if (is_blocked) return errno = EAGAIN, -1;

  char last_byte = 0;
  size_t limit = (is_last ? size : end) - connection->sent - holds;
  ssize_t written = send_part(fd, pieces, count, limit, flags, &last_byte);
  if (holds && written == (ssize_t)limit && hold(fd, connection, last_byte)) written++;
  if (written <= 0) return -1;
  connection->sent += written;
  if (is_last && connection->sent == size) connection->sent = connection->received = connection->awaits_request = 0;
  return written;
}

ssize_t send(int fd, const void *bytes, size_t size, int flags) {
  Connection *connection = size > 0 ? connection_of(fd) : NULL;
  if (!connection || !connection->is_slurm) return NEXT(send)(fd, bytes, size, flags);
  return transmit(fd, connection, &(struct iovec){(void *)bytes, size}, 1, flags);
}

ssize_t writev(int fd, const struct iovec *pieces, int count) {
  bool is_empty = true;
  for (int index = 0; index < count; index++) is_empty &= pieces[index].iov_len == 0;
  Connection *connection = is_empty ? NULL : connection_of(fd);
  if (!connection || !connection->is_slurm) return NEXT(writev)(fd, pieces, count);
  return transmit(fd, connection, pieces, count, 0);
}

// slurmctld closes its side immediately after a message that has no reply.
int shutdown(int fd, int how) {
  Connection *connection = how == SHUT_WR ? connection_of(fd) : NULL;
  if (!connection) return NEXT(shutdown)(fd, how);
  pthread_mutex_lock(&lock);
  Held *held = first_held;
  while (held && held->ticket != connection->ticket) held = held->next;
  if (held) held->shuts_down = true;
  pthread_mutex_unlock(&lock);
  return held ? 0 : NEXT(shutdown)(fd, how);
}

int accept(int fd, __SOCKADDR_ARG peer, socklen_t *size) { return note_accepted(NEXT(accept)(fd, peer, size)); }

int accept4(int fd, __SOCKADDR_ARG peer, socklen_t *size, int flags) {
  return note_accepted(NEXT(accept4)(fd, peer, size, flags));
}

ssize_t read(int fd, void *bytes, size_t size) { return note_received(fd, bytes, NEXT(read)(fd, bytes, size), 0); }

ssize_t recv(int fd, void *bytes, size_t size, int flags) {
  return note_received(fd, bytes, NEXT(recv)(fd, bytes, size, flags), flags);
}

ssize_t __read_chk(int fd, void *bytes, size_t size, size_t capacity) {
  return note_received(fd, bytes, NEXT(__read_chk)(fd, bytes, size, capacity), 0);
}

ssize_t __recv_chk(int fd, void *bytes, size_t size, size_t capacity, int flags) {
  return note_received(fd, bytes, NEXT(__recv_chk)(fd, bytes, size, capacity, flags), flags);
}

// The process

// From Slurm 23.11, a reconfiguration executes slurmctld again in the same process.
int execve(const char *path, char *const arguments[], char *const environment[]) {
  if (!is_enabled) return NEXT(execve)(path, arguments, environment);
  size_t count = 0;
  while (environment[count]) count++;
  char *extended[count + 4];
  memcpy(extended, environment, count * sizeof *extended);
  extended[count++] = preload_variable;
  extended[count++] = pass_variable;
  extended[count++] = is_holding ? "HPCHA_HOOK_HOLDS=1" : "HPCHA_HOOK_HOLDS=0";
  extended[count] = NULL;
  return NEXT(execve)(path, arguments, extended);
}

// A child of slurmctld gets neither the hook nor the channel.
static void disable_in_child(void) {
  if (!is_enabled) return;
  is_enabled = is_save_thread = false;
  close(CHANNEL);
  open("/dev/null", O_RDONLY);
}

__attribute__((constructor)) static void start(void) {
  const char *types = getenv("HPCHA_HOOK_PASSES"), *holds = getenv("HPCHA_HOOK_HOLDS");
  if (!types) return;
  snprintf(preload_variable, sizeof preload_variable, "LD_PRELOAD=%s", getenv("LD_PRELOAD"));
  snprintf(pass_variable, sizeof pass_variable, "HPCHA_HOOK_PASSES=%s", types);
  for (Ticket type; *types; types += *types != '\0') types = read_number(types, &type), passes[type & 0xffff] = true;
  is_holding = holds && *holds == '1';
  if (!holds) dup2(FIRST_CHANNEL, CHANNEL), close(FIRST_CHANNEL);
  unsetenv("LD_PRELOAD");
  unsetenv("HPCHA_HOOK_PASSES");
  unsetenv("HPCHA_HOOK_HOLDS");

  Dl_info found;
  ElfW(Sym) *symbol = NULL;
  save_loop = save_loop_end = dlsym(RTLD_DEFAULT, "slurmctld_state_save");
  if (save_loop && schedule_job_save && dladdr1(save_loop, &found, (void **)&symbol, RTLD_DL_SYMENT) && symbol)
    save_loop_end += symbol->st_size;
  // Tickets start at the time in microseconds, so that they go on rising after a reconfiguration.
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  issued = released = now.tv_sec * 1000000ULL + now.tv_nsec / 1000;
  is_enabled = !__register_atfork(NULL, NULL, disable_in_child, NULL);
}
