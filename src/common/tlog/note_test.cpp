#include <common/tlog/note.hpp>

#include <common/tlog/testing/go_vectors.hpp>
#include <common/tlog/testing/signers.hpp>

#include <gtest/gtest.h>

namespace otento::tlog {
namespace {

std::string go_note() {
    return std::string(testing::GO_PROOF.substr(testing::GO_PROOF.find("\n\n") + 2));
}

TEST(Note, signatures_equal_those_of_go) {
    const Note note = parse_note(go_note()).value();
    ASSERT_EQ(note.signatures.size(), 2U);
    const Checkpoint checkpoint = parse_checkpoint(note.text).value();
    const SignerKey log("example.com/log", KeyType::log, testing::filled(1));
    const SignerKey witness("example.com/witness", KeyType::cosigner, testing::filled(2));
    const uint64_t time_s = cosignature_time_s(note.signatures[1]).value();
    EXPECT_EQ(format_note({note.text,
                           {sign_checkpoint(log, checkpoint),
                            cosign_checkpoint(witness, checkpoint, time_s)}}),
              go_note());
}

TEST(Note, a_cosignature_covers_text_and_time) {
    const SignerKey key = testing::Signers::auditor();
    const Checkpoint checkpoint{"log", {1, Hash{}}};
    const std::string text = format_checkpoint(checkpoint);
    Signature signature = cosign_checkpoint(key, checkpoint, 5);
    EXPECT_TRUE(verify_signature(key.verifier(), text, signature));
    EXPECT_FALSE(verify_signature(key.verifier(), "x" + text, signature));
    signature.value[7] = 6;
    EXPECT_EQ(cosignature_time_s(signature), 6U);
    EXPECT_FALSE(verify_signature(key.verifier(), text, signature));
    signature.value.resize(3);
    EXPECT_FALSE(verify_signature(key.verifier(), text, signature));
}

TEST(Note, rejects_malformed_and_oversized_input) {
    const std::string line = format_signature({"key", 1, {2}});
    EXPECT_EQ(parse_note("a\n\nb\n\n" + line).value().text, "a\n\nb\n");
    std::string many = "text\n\n";
    for (size_t i = 0; i < NOTE_SIGNATURES_MAX; ++i) {
        many += line;
    }
    EXPECT_TRUE(parse_note(many));
    for (const std::string& wrong :
         {many + line, "text\n" + line, "text\r\n\n" + line, "\xff\n\n" + line,
          "text\n\n" + line + "\n", "text\n\n" + line.substr(0, line.size() - 1),
          "text\n\n" + format_signature({"key", 1, {}}), std::string("text\n\n- key AAAAAQI=\n"),
          std::string(NOTE_BYTES_MAX, 'a') + "\n\n" + line}) {
        EXPECT_FALSE(parse_note(wrong)) << wrong.substr(0, 40);
    }
}

}  // namespace
}  // namespace otento::tlog
