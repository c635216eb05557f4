// An in-memory object store for tests, with fault injection.
#pragma once

#include <tools/archive/error_codes.hpp>
#include <tools/archive/object_store.hpp>

#include <functional>
#include <map>
#include <string>

namespace otento::archive::testing {

class MemoryStore final : public ObjectStore {
  public:
    [[nodiscard]] const std::string& name() const noexcept override { return name_; }

    [[nodiscard]] ToolResult<std::optional<Bytes>> read(const std::string& file) override {
        TRY_VOID(begin("read " + file));
        const auto found = files.find(file);
        return found == files.end() ? std::optional<Bytes>() : std::optional(found->second);
    }
    [[nodiscard]] ToolResult<bool> create(const std::string& file, BytesView content) override {
        TRY_VOID(begin("create " + file));
        bytes_written += content.size();
        return files.try_emplace(file, to_bytes(content)).second;
    }
    [[nodiscard]] ToolResult<void> replace(const std::string& file, BytesView content) override {
        TRY_VOID(begin("replace " + file));
        bytes_written += content.size();
        files[file] = to_bytes(content);
        return {};
    }
    [[nodiscard]] ToolResult<std::vector<StoredFile>> list(const std::string& folder) override {
        TRY_VOID(begin("list " + folder));
        std::vector<StoredFile> out;
        for (const auto& [file, content] : files) {
            if (file.starts_with(folder + "/")) {
                out.push_back({.name = file, .bytes = content.size()});
            }
        }
        return out;
    }
    [[nodiscard]] ToolResult<void> remove(const std::string& file) override {
        TRY_VOID(begin("remove " + file));
        files.erase(file);
        return {};
    }

    std::map<std::string, Bytes> files;
    uint64_t bytes_written = 0;
    uint64_t operations = 0;
    /// Called before each operation with a text such as "read manifest.json". If it returns true,
    /// the operation fails without any effect.
    std::function<bool(const std::string& operation)> fails;

  private:
    ToolResult<void> begin(const std::string& operation) {
        ++operations;
        if (fails && fails(operation)) {
            return Err(ToolError{.code = ARCHIVE_UNAVAILABLE,
                                 .text = "injected failure: " + operation,
                                 .temporary = true});
        }
        return {};
    }

    const std::string name_ = "memory";
};

}  // namespace otento::archive::testing
