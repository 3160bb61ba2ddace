/* Nothing but checks, with the fewest system calls: what no checker gets below.
 *   floor http|tcp PORT BACKENDS INTERVAL_SECONDS      the backends are those of farm.Nginx.addresses */
#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { STEP_MILLIS = 17, MOST_EVENTS = 1024 };

static long millis(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void begin(int epoll, int backend, int port) {
    struct sockaddr_in peer = {.sin_family = AF_INET, .sin_port = htons(port)};
    peer.sin_addr.s_addr = htonl(0x7f010001 + (backend / 250 << 8) + backend % 250);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
    setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
    setsockopt(fd, IPPROTO_TCP, TCP_QUICKACK, &(int){0}, sizeof(int));
    connect(fd, (struct sockaddr *)&peer, sizeof peer);
    epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &(struct epoll_event){EPOLLIN | EPOLLOUT | EPOLLET, {.fd = fd}});
}

int main(int count, char **words) {
    if (count != 5) return 2;
    static const char request[] = "GET / HTTP/1.1\r\nHost: bench\r\nConnection: close\r\n\r\n";
    int http = strcmp(words[1], "http") == 0, port = atoi(words[2]), backends = atoi(words[3]), epoll = epoll_create1(0);
    long interval = 1000L * atoi(words[4]), start = millis(), begun = 0;
    struct epoll_event events[MOST_EVENTS];
    char answer[4096];
    for (;;) {
        long now = millis() - start;
        for (; begun < (now - now % STEP_MILLIS) * backends / interval; begun++) begin(epoll, begun % backends, port);
        int ready = epoll_wait(epoll, events, MOST_EVENTS, STEP_MILLIS - now % STEP_MILLIS);
        for (int i = 0; i < ready; i++) {
            int fd = events[i].data.fd;
            if (http && events[i].events == EPOLLOUT) {
                send(fd, request, sizeof request - 1, MSG_NOSIGNAL);
                continue;
            }
            if (http) recv(fd, answer, sizeof answer, 0);
            close(fd);
        }
    }
}
