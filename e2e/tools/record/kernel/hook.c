// hook CGROUP N COMMAND...: runs COMMAND in CGROUP, with a connect4 hook that translates N Services of three backends each.
// The hook is attached by a link that only COMMAND holds, so it ends with it. Addresses are those of latency.py.
#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/bpf.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>
// Keys and values have the sizes of Cilium's.
struct frontend { __u32 ip; __u16 port, slot; __u32 protocol; };
struct slot { __u32 backend; __u16 count, service; __u32 flags; };
struct backend { __u32 ip; __u16 port, unused[3]; };
static char verifier[1 << 16];
static int must(int result, char *what) { if (result < 0) { perror(what); fputs(verifier, stderr); exit(1); } return result; }
static int bpf(int command, union bpf_attr a) { return must(syscall(SYS_bpf, command, &a, sizeof a), "bpf"); }
static int map(int type, int key, int value, int entries) {
  int flags = type == BPF_MAP_TYPE_HASH ? BPF_F_NO_PREALLOC : 0;
  return bpf(BPF_MAP_CREATE, (union bpf_attr){.map_type = type, .key_size = key, .value_size = value, .max_entries = entries < 65536 ? 65536 : entries, .map_flags = flags});
}
static void put(int map, void *key, void *value) { bpf(BPF_MAP_UPDATE_ELEM, (union bpf_attr){.map_fd = map, .key = (long)key, .value = (long)value}); }

enum { R0, R1, R2, R3, R4, CONTEXT = 6, SERVICE, BACKEND, STACK = 10 };
enum { FRONTEND_AT = -16, ID_AT = -24, SOCKET_AT = -40, ASKED_AT = -48 };
#define SET(to, number) {BPF_ALU64 | BPF_MOV | BPF_K, to, 0, 0, number}
#define COPY(to, from) {BPF_ALU64 | BPF_MOV | BPF_X, to, from}
#define ADD(to, number) {BPF_ALU64 | BPF_ADD | BPF_K, to, 0, 0, number}
#define LOAD(size, to, from, at) {BPF_LDX | BPF_MEM | size, to, from, at}
#define STORE(size, to, at, from) {BPF_STX | BPF_MEM | size, to, from, at}
#define MOVE(size, to, toAt, from, fromAt) LOAD(size, R1, from, fromAt), STORE(size, to, toAt, R1)
#define CALL(helper) {BPF_JMP | BPF_CALL, 0, 0, 0, BPF_FUNC_##helper}
#define RETURN(verdict) SET(R0, verdict), {BPF_JMP | BPF_EXIT}
#define RETURN_IF_ZERO(r, verdict) {BPF_JMP | BPF_JNE | BPF_K, r, 0, 2, 0}, RETURN(verdict)
#define MAP_AND_KEY(map, at) {BPF_LD | BPF_DW | BPF_IMM, R1, BPF_PSEUDO_MAP_FD, 0, map}, {0}, COPY(R2, STACK), ADD(R2, at)
#define LOOK_UP(map, at) MAP_AND_KEY(map, at), CALL(map_lookup_elem)
#define ASKED(field) offsetof(struct bpf_sock_addr, field)

static int program(int services, int backends, int reverse) {
  struct bpf_insn code[] = {
    COPY(CONTEXT, R1),
    // Slot 0 has the number of backends. Another address passes unchanged.
    MOVE(BPF_W, STACK, FRONTEND_AT, CONTEXT, ASKED(user_ip4)), MOVE(BPF_W, STACK, FRONTEND_AT + 4, CONTEXT, ASKED(user_port)),
    MOVE(BPF_W, STACK, FRONTEND_AT + 8, CONTEXT, ASKED(protocol)),
    LOOK_UP(services, FRONTEND_AT), RETURN_IF_ZERO(R0, 1), COPY(SERVICE, R0),
    // A random slot has a backend's ID.
    CALL(get_prandom_u32), LOAD(BPF_H, R1, SERVICE, offsetof(struct slot, count)), RETURN_IF_ZERO(R1, 0),
    {BPF_ALU | BPF_MOD | BPF_X, R0, R1}, ADD(R0, 1), STORE(BPF_H, STACK, FRONTEND_AT + 6, R0),
    LOOK_UP(services, FRONTEND_AT), RETURN_IF_ZERO(R0, 0), MOVE(BPF_W, STACK, ID_AT, R0, 0),
    LOOK_UP(backends, ID_AT), RETURN_IF_ZERO(R0, 0), COPY(BACKEND, R0),
    // The reverse entry leads from the socket and its backend to the Service. Like Cilium, look for it first.
    COPY(R1, CONTEXT), CALL(get_socket_cookie), STORE(BPF_DW, STACK, SOCKET_AT, R0), MOVE(BPF_DW, STACK, SOCKET_AT + 8, BACKEND, 0),
    MOVE(BPF_DW, STACK, ASKED_AT, STACK, FRONTEND_AT), MOVE(BPF_H, STACK, ASKED_AT + 6, SERVICE, offsetof(struct slot, service)),
    LOOK_UP(reverse, SOCKET_AT),
    MAP_AND_KEY(reverse, SOCKET_AT), COPY(R3, STACK), ADD(R3, ASKED_AT), SET(R4, BPF_ANY), CALL(map_update_elem),
    {BPF_JMP | BPF_JEQ | BPF_K, R0, 0, 2, 0}, RETURN(0),
    MOVE(BPF_W, CONTEXT, ASKED(user_ip4), BACKEND, 0),
    LOAD(BPF_H, R1, BACKEND, offsetof(struct backend, port)), STORE(BPF_W, CONTEXT, ASKED(user_port), R1),
    RETURN(1),
  };
  return bpf(BPF_PROG_LOAD, (union bpf_attr){.prog_type = BPF_PROG_TYPE_CGROUP_SOCK_ADDR, .expected_attach_type = BPF_CGROUP_INET4_CONNECT,
    .insns = (long)code, .insn_cnt = sizeof code / sizeof *code, .license = (long)"", .log_level = 1, .log_buf = (long)verifier, .log_size = sizeof verifier});
}

int main(int c, char **v) {
  int n = atoi(v[2]), cgroup = must(open(v[1], O_DIRECTORY), v[1]), members = must(openat(cgroup, "cgroup.procs", O_RDWR), "cgroup.procs");
  if (read(members, verifier, 1)) return fputs("the cgroup must be empty\n", stderr), 1;
  int services = map(BPF_MAP_TYPE_HASH, sizeof(struct frontend), sizeof(struct slot), 4 * n);
  int backends = map(BPF_MAP_TYPE_HASH, 4, sizeof(struct backend), 3 * n);
  for (int i = 0; i < n; i++) for (int s = 0; s <= 3; s++) {
    __u32 id = s ? 3 * i + s : 0;
    put(services, &(struct frontend){htonl(ntohl(inet_addr("10.97.0.0")) + i), htons(80), s, IPPROTO_TCP}, &(struct slot){id, s ? 0 : 3, i + 1});
    if (s) put(backends, &id, &(struct backend){htonl(ntohl(inet_addr("10.160.0.0")) + id - 1), htons(8080)});
  }
  int hook = program(services, backends, map(BPF_MAP_TYPE_LRU_HASH, 16, 8, 0));
  int link = bpf(BPF_LINK_CREATE, (union bpf_attr){.link_create = {.prog_fd = hook, .target_fd = cgroup, .attach_type = BPF_CGROUP_INET4_CONNECT}});
  must(fcntl(link, F_SETFD, 0), "fcntl"); must(write(members, "0", 1), "joining the cgroup");
  must(execvp(v[3], v + 3), v[3]);
}
