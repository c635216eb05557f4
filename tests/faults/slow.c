// Delays the packets of one node, like `tc netem`, which not every kernel has. Each packet that is routed to the tunnel
// `slow` leaves through eth0 after DELAY ± JITTER milliseconds, so packets can be reordered.
#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <netinet/ip.h>
#include <poll.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

enum { HELD_MAX = 8192, PACKET_MAX = 1600 };

static struct {
    int64_t due;
    ssize_t length;
    char bytes[PACKET_MAX];
} held[HELD_MAX];  // A slot with length 0 is free.

static int64_t now_ms(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void take(int tunnel, int delay, int jitter) {
    int i = 0;
    while (i < HELD_MAX && held[i].length) i++;
    char lost[PACKET_MAX];
    const ssize_t length = read(tunnel, i < HELD_MAX ? held[i].bytes : lost, PACKET_MAX);
    if (i == HELD_MAX || length < (ssize_t)sizeof(struct iphdr)) return;
    held[i].length = length;
    held[i].due = now_ms() + delay + (jitter ? rand() % (2 * jitter + 1) - jitter : 0);
}

/// Sends the packets that are due, and returns whether any remain.
static int pass_on(int out) {
    const int64_t now = now_ms();
    int left = 0;
    for (int i = 0; i < HELD_MAX; i++) {
        if (held[i].length && held[i].due <= now) {
            struct sockaddr_in to = { .sin_family = AF_INET };
            memcpy(&to.sin_addr, held[i].bytes + offsetof(struct iphdr, daddr), sizeof to.sin_addr);
            sendto(out, held[i].bytes, held[i].length, 0, (struct sockaddr *)&to, sizeof to);
            held[i].length = 0;
        }
        left |= held[i].length != 0;
    }
    return left;
}

int main(int argc, char **argv) {
    struct ifreq device = { .ifr_name = "slow", .ifr_flags = IFF_TUN | IFF_NO_PI };
    const int tunnel = open("/dev/net/tun", O_RDWR), out = socket(AF_INET, SOCK_RAW, IPPROTO_RAW);
    if (argc != 3 || ioctl(tunnel, TUNSETIFF, &device) || setsockopt(out, SOL_SOCKET, SO_BINDTODEVICE, "eth0", 5)) {
        perror("slow");
        return 1;
    }
    struct pollfd input = { .fd = tunnel, .events = POLLIN };
    for (int left = 0;; left = pass_on(out)) {
        if (poll(&input, 1, left ? 1 : -1) > 0) take(tunnel, atoi(argv[1]), atoi(argv[2]));
    }
}
