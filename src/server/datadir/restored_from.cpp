#include <server/datadir/restored_from.hpp>

#include <filesystem>
#include <fstream>

namespace otento::datadir {

std::string print_restored_from(ArchiveLocation archive) {
    if (!archive.location.starts_with("s3://")) {
        std::error_code error;
        const auto absolute = std::filesystem::absolute(archive.location, error);
        archive.location = error ? archive.location : absolute.string();
    }
    return archive.location + "\n" + archive.endpoint + "\n" + archive.region + "\n";
}

std::optional<ArchiveLocation> read_restored_from(const config::Datadir& datadir) {
    std::ifstream file(datadir.restored_from());
    ArchiveLocation out;
    if (!std::getline(file, out.location) || out.location.empty()) {
        return std::nullopt;
    }
    std::getline(file, out.endpoint);
    std::getline(file, out.region);
    return out;
}

}  // namespace otento::datadir
