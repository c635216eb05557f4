// Runs an etcd server for a test, on loopback and with an empty database.
#pragma once

#include <cluster/etcd/order.hpp>
#include <common/base/random.hpp>

#include <gtest/gtest.h>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <string>
#include <thread>

namespace otento::etcd::testing {

class Server {
  public:
    Server() {
        std::string pattern = std::filesystem::temp_directory_path() / "otento-etcd-XXXXXX";
        folder_ = mkdtemp(pattern.data());
        const std::string clients = "http://127.0.0.1:" + std::to_string(free_port());
        const std::string peers = "http://127.0.0.1:" + std::to_string(free_port());
        pid_ = fork();
        if (pid_ == 0) {
            (void)!freopen((folder_ + "/log").c_str(), "w", stderr);
            execlp("etcd", "etcd", "--data-dir", (folder_ + "/data").c_str(),
                   "--listen-client-urls", clients.c_str(), "--advertise-client-urls",
                   clients.c_str(), "--listen-peer-urls", peers.c_str(),
                   "--initial-advertise-peer-urls", peers.c_str(), "--initial-cluster",
                   ("default=" + peers).c_str(), "--unsafe-no-fsync", nullptr);
            _exit(127);
        }
        order = {.access = {.endpoints = {clients}}, .prefix = "/test"};
    }
    Server(const Server&) = delete;
    Server& operator=(const Server&) = delete;
    ~Server() {
        kill(pid_, SIGKILL);
        waitpid(pid_, nullptr, 0);
        std::filesystem::remove_all(folder_);
    }

    Order order;

  private:
    /// Returns a free port below the range used for outgoing connections.
    static uint16_t free_port() {
        static Random random(random_seed());
        for (;;) {
            const auto port = static_cast<uint16_t>(random.between(12'000, 15'999));
            const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
            sockaddr_in address{};
            address.sin_family = AF_INET;
            address.sin_port = htons(port);
            address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
            const int bound = bind(socket, reinterpret_cast<sockaddr*>(&address), sizeof address);
            close(socket);
            if (bound == 0) {
                return port;
            }
        }
    }

    std::string folder_;
    pid_t pid_ = 0;
};

}  // namespace otento::etcd::testing
