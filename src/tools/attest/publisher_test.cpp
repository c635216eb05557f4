// Runs the publisher against fake members and a fake witness that follows c2sp.org/tlog-witness.
// tests/e2e/attest/tampering.mjs uses real ones.
#include <tools/attest/publisher.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/tlog/lines.hpp>
#include <tools/attest/checkpoint_source.hpp>
#include <tools/attest/error_codes.hpp>
#include <tools/attest/testing/parties.hpp>

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <array>
#include <utility>

namespace otento::attest {
namespace {

struct StepClock final : Clock {
    uint64_t now_ns = 0;
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_ns; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override {
        return testing::NOW_S * NS_PER_SECOND + now_ns;
    }
};

struct FakeMember {
    tlog::SignerKey key;
    tlog::MemoryTree tree;
    bool down = false;
    std::string delivered = {};
    std::optional<uint64_t> halted_after = {};  ///< The head of a halted member.
};

class MemberTransport final : public client::Transport {
  public:
    explicit MemberTransport(FakeMember& member) : member_(member) {}

    Result<std::string, client::TransportFailure> exchange(std::string_view text) override {
        if (member_.down) {
            return Err(client::TransportFailure{.detail = endpoint() + " is down"});
        }
        if (member_.halted_after) {
            return text.contains("otento_status")
                       ? fmt::format(R"({{"result":{{"code":"HALTED","number":{}}}}})",
                                     *member_.halted_after)
                       : std::string(R"({"error":{"data":{"code":"COSIGNING_REFUSED"}}})");
        }
        const auto request = jsonrpc::parse(std::string(text));
        const auto params = jsonrpc::elements_of(request->root(), "params");
        jsonrpc::Writer out;
        out.begin_object().key("result").begin_object();
        if (params.size() == 1) {
            member_.delivered = params[0].text();
        } else {
            const tlog::Checkpoint checkpoint{
                std::string(params[1].text()),
                testing::head_of(member_.tree, *tlog::parse_decimal(params[0].text()))};
            out.key("checkpoint").string(format_checkpoint(checkpoint));
            out.key("verifierKey").string(format_verifier_key(member_.key.verifier()));
            out.key("cosignature")
                .string(format_signature(
                    cosign_checkpoint(member_.key, checkpoint, testing::NOW_S + 99)));
        }
        return out.end_object().end_object().take();
    }
    [[nodiscard]] const std::string& endpoint() const noexcept override {
        return member_.key.verifier().name;
    }

  private:
    FakeMember& member_;
};

class PublisherTest : public ::testing::Test, public testing::Parties {
  protected:
    PublisherTest() { archive::testing::fill(store, blocks, {{0, 9}}); }

    /// Returns a publisher whose policy names the first `pinned` members.
    Publisher make_publisher(uint8_t pinned = 3) {
        std::vector<NodeClient> nodes;
        for (FakeMember& one : members) {
            nodes.emplace_back(std::make_unique<MemberTransport>(one));
        }
        return {
            store,
            std::move(nodes),
            clock,
            {.policy = policy(pinned),
             .key = log,
             .post = [this](const std::string&, const std::string& body) { return submit(body); },
             .for_each =
                 [](size_t count, const std::function<void(size_t)>& task) {
                     for (size_t i = 0; i < count; ++i) {
                         task(i);
                     }
                 }}};
    }

    WitnessResponse submit(std::string_view body) {
        if (const auto hook = std::exchange(before_submit, nullptr)) {
            hook();
        }
        ++submissions;
        if (witness_down) {
            return Err(std::string("connection refused"));
        }
        const auto old_size = tlog::parse_decimal(tlog::take_line(body)->substr(4));
        tlog::Path path;
        while (const auto hash = tlog::parse_hash(*tlog::take_line(body))) {
            path.push_back(*hash);
        }
        const auto checkpoint = signed_by(log.verifier(), body);
        if (old_size != witnessed.size) {
            return net::HttpClientResponse{.status = 409,
                                           .body = fmt::format("{}\n", witnessed.size)};
        }
        if (witnessed.size != 0 && !verify_consistency(witnessed, path, checkpoint->tree)) {
            return net::HttpClientResponse{.status = 422};
        }
        witnessed = checkpoint->tree;
        return net::HttpClientResponse{.status = 200,
                                       .body = format_signature(cosign_checkpoint(
                                           witness, *checkpoint, clock.unix_ns() / NS_PER_SECOND))};
    }

    void grow(uint64_t first, uint64_t last) {
        archive::testing::write_segment(store, blocks, first, last);
    }
    /// Replaces the archive, including its checkpoints, and the chains of all members.
    void rewrite(const std::vector<Bytes>& chain, uint64_t last) {
        store.files.clear();
        archive::testing::fill(store, chain, {{0, last}});
        for (FakeMember& one : members) {
            one.tree = testing::tree_of(chain);
        }
    }
    /// Returns the size of the archive's checkpoint if it satisfies the policy, or else 0.
    uint64_t stored_size(uint8_t pinned = 3) {
        const auto accepted = proof::accept_checkpoint(
            policy(pinned), read_archive_checkpoint(store)->value_or(""), testing::NOW_S);
        return accepted ? accepted->checkpoint.tree.size : 0;
    }
    static std::string_view code_of(const PublisherStatus& status) {
        return status.error ? status.error->code.name : "";
    }

    archive::testing::MemoryStore store;
    StepClock clock;
    std::array<FakeMember, 3> members{{{member(1), testing::tree_of(blocks)},
                                       {member(2), testing::tree_of(blocks)},
                                       {member(3), testing::tree_of(blocks)}}};
    tlog::TreeHead witnessed;
    bool witness_down = false;
    int submissions = 0;
    std::function<void()> before_submit;
};

TEST_F(PublisherTest, publishes_new_blocks_and_refreshes_an_idle_chain) {
    Publisher publisher = make_publisher();
    EXPECT_EQ(code_of(publisher.step()), "");
    EXPECT_EQ(stored_size(), 10U);
    members[2].delivered.clear();
    publisher.step();
    EXPECT_EQ(submissions, 1);
    EXPECT_EQ(members[2].delivered, as_text(store.files.at("checkpoints/10")));
    clock.now_ns += 60 * NS_PER_SECOND;
    EXPECT_EQ(publisher.step().attested_time_s, testing::NOW_S + 60);
    grow(10, 14);
    EXPECT_EQ(make_publisher().step().attested_size, 15U);  // It learns the witness's size.
}

TEST_F(PublisherTest, signs_nothing_until_enough_members_agree) {
    members[0].down = members[1].down = true;
    Publisher publisher = make_publisher();
    EXPECT_EQ(code_of(publisher.step()), "ATTEST_TOO_FEW_MEMBERS");
    members[1].down = false;
    members[1].tree = testing::tree_of(forked);
    EXPECT_EQ(code_of(publisher.step()), "ATTEST_MEMBER_CONFLICT");
    EXPECT_EQ(code_of(make_publisher(0).step()), "ATTEST_MEMBER_CONFLICT");
    EXPECT_EQ(submissions, 0);

    members[0].down = false;
    const PublisherStatus& status = publisher.step();
    EXPECT_EQ(stored_size(), 10U);
    EXPECT_TRUE(status_json(status).contains(R"("state":"conflict")"));
    EXPECT_TRUE(status_metrics(status).contains(
        fmt::format("otento_publisher_member_conflict{{member=\"{}/member/2\"}} 1\n", origin)));
}

TEST_F(PublisherTest, members_that_halted_at_a_block_count_against_it) {
    members[1].halted_after = members[2].halted_after = 8;
    EXPECT_EQ(code_of(make_publisher(0).step()), "ATTEST_MEMBER_CONFLICT");
    EXPECT_EQ(submissions, 0);
    members[1].halted_after = members[2].halted_after = 9;  // The archive ends at block 9.
    EXPECT_EQ(code_of(make_publisher(0).step()), "");
}

TEST_F(PublisherTest, a_policy_without_members_survives_their_replacement) {
    for (uint8_t i = 0; i < 3; ++i) {
        members[i].key = member(static_cast<uint8_t>(i + 4));
    }
    EXPECT_EQ(code_of(make_publisher().step()), "ATTEST_TOO_FEW_MEMBERS");
    EXPECT_EQ(code_of(make_publisher(0).step()), "");
    EXPECT_EQ(stored_size(0), 10U);
}

TEST_F(PublisherTest, keeps_the_last_checkpoint_while_the_witness_is_down) {
    ASSERT_EQ(code_of(make_publisher().step()), "");
    witness_down = true;
    members[0].delivered.clear();
    grow(10, 14);
    Publisher publisher = make_publisher();
    const PublisherStatus& status = publisher.step();
    EXPECT_EQ(code_of(status), "ATTEST_WITNESS_UNAVAILABLE");
    EXPECT_TRUE(status_metrics(status).contains("witness_up{witness=\"witness1\"} 0\n"));
    EXPECT_EQ(stored_size(), 10U);
    EXPECT_FALSE(members[0].delivered.empty());
    witness_down = false;
    EXPECT_EQ(publisher.step().attested_size, 15U);
}

TEST_F(PublisherTest, reports_a_witness_with_another_or_a_longer_history) {
    ASSERT_EQ(code_of(make_publisher().step()), "");
    for (const uint64_t last : {7U, 9U, 14U}) {
        rewrite(last == 7 ? blocks : forked, last);
        Publisher publisher = make_publisher();
        EXPECT_EQ(code_of(publisher.step()), "ATTEST_WITNESS_CONFLICT") << last;
        witness_down = true;
        EXPECT_TRUE(publisher.step().witnesses[0].conflict);
        witness_down = false;
        EXPECT_EQ(stored_size(), 0U);
    }
}

TEST_F(PublisherTest, does_not_sign_an_archive_that_contradicts_its_checkpoint) {
    ASSERT_EQ(code_of(make_publisher().step()), "");
    const Bytes kept = store.files.at(CHECKPOINT_FILE);
    rewrite(forked, 14);
    store.files[CHECKPOINT_FILE] = kept;
    Publisher publisher = make_publisher();
    EXPECT_EQ(code_of(publisher.step()), "ATTEST_HISTORY_REWRITTEN");
    EXPECT_TRUE(publisher.step().archive_conflict);
    EXPECT_EQ(submissions, 1);
}

TEST_F(PublisherTest, being_overtaken_by_another_publisher_is_no_alarm) {
    before_submit = [this] {
        grow(10, 14);
        EXPECT_EQ(make_publisher().step().attested_size, 15U);
    };
    Publisher publisher = make_publisher();
    const PublisherStatus& status = publisher.step();
    EXPECT_TRUE(status.problems().empty());
    EXPECT_EQ(status.attested_size, 15U);
    EXPECT_EQ(stored_size(), 15U);
}

}  // namespace
}  // namespace otento::attest
